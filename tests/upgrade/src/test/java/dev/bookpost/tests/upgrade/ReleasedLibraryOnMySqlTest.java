package dev.bookpost.tests.upgrade;

import dev.bookpost.tests.jdbc.MysqlServer;
import org.junit.jupiter.api.Tag;

@Tag("full")
@Tag("mysql")
class ReleasedLibraryOnMySqlTest extends ReleasedLibraryOnMysqlServers {

    @Override
    MysqlServer server() {
        return MysqlServer.shared(MysqlServer.Product.MYSQL);
    }
}
