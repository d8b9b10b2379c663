package dev.bookpost.tests.resend;

import dev.bookpost.tests.jdbc.MysqlServer;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class ResendingOnMariaDbTest extends ResendingOnMysqlServers {

    @Override
    MysqlServer server() {
        return MysqlServer.shared(MysqlServer.Product.MARIADB);
    }
}
