package dev.bookpost.tests.operations;

import dev.bookpost.tests.jdbc.MysqlServer;
import org.junit.jupiter.api.Tag;

@Tag("full")
@Tag("mysql")
class OperationsOnMySqlTest extends OperationsOnMysqlServers {

    @Override
    MysqlServer server() {
        return MysqlServer.shared(MysqlServer.Product.MYSQL);
    }
}
