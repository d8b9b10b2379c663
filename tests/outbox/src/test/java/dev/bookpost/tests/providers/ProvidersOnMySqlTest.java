package dev.bookpost.tests.providers;

import dev.bookpost.tests.jdbc.MysqlServer;
import org.junit.jupiter.api.Tag;

@Tag("full")
@Tag("mysql")
class ProvidersOnMySqlTest extends ProviderContract {

    @Override
    protected String createDatabase() {
        return MysqlServer.shared(MysqlServer.Product.MYSQL).createDatabase();
    }
}
