package dev.bookpost.tests.databases;

import org.junit.jupiter.api.Tag;

@Tag("slow")
class MariaDbTest extends MysqlContracts {

    @Override
    MysqlServer server() {
        return MysqlServer.shared(MysqlServer.Product.MARIADB);
    }
}
