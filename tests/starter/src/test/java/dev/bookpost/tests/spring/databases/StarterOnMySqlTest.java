package dev.bookpost.tests.spring.databases;

import dev.bookpost.tests.jdbc.MysqlServer;
import org.junit.jupiter.api.Tag;

@Tag("full")
@Tag("mysql")
class StarterOnMySqlTest extends StarterOnMysqlServers {

    @Override
    MysqlServer.Product product() {
        return MysqlServer.Product.MYSQL;
    }
}
