package dev.bookpost.tests.store;

import dev.bookpost.tests.jdbc.MysqlServer;
import org.junit.jupiter.api.Tag;

@Tag("full")
@Tag("mysql")
class MySqlTest extends MysqlContracts {

    @Override
    MysqlServer server() {
        return MysqlServer.shared(MysqlServer.Product.MYSQL);
    }
}
