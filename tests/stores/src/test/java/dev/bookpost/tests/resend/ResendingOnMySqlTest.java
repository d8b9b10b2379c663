package dev.bookpost.tests.resend;

import dev.bookpost.tests.jdbc.MysqlServer;
import org.junit.jupiter.api.Tag;

@Tag("full")
@Tag("mysql")
class ResendingOnMySqlTest extends ResendingOnMysqlServers {

    @Override
    MysqlServer server() {
        return MysqlServer.shared(MysqlServer.Product.MYSQL);
    }
}
