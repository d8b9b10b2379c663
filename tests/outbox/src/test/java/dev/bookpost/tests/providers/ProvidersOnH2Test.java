package dev.bookpost.tests.providers;

import dev.bookpost.tests.jdbc.H2Database;

class ProvidersOnH2Test extends ProviderContract {

    @Override
    protected String createDatabase() {
        return H2Database.inMemory();
    }
}
