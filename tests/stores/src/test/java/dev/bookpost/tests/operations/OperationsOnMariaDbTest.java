package dev.bookpost.tests.operations;

import dev.bookpost.tests.jdbc.MysqlServer;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class OperationsOnMariaDbTest extends OperationsOnMysqlServers {

    @Override
    MysqlServer server() {
        return MysqlServer.shared(MysqlServer.Product.MARIADB);
    }
}
