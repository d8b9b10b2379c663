package dev.bookpost.tests.providers;

import dev.bookpost.tests.jdbc.MysqlServer;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class ProvidersOnMariaDbTest extends ProviderContract {

    @Override
    protected String createDatabase() {
        return MysqlServer.shared(MysqlServer.Product.MARIADB).createDatabase();
    }
}
