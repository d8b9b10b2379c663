package dev.bookpost.tests.store;

import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import org.junit.jupiter.api.Tag;

/** Either driver works with either server. These settings change how values are sent and rows are counted. */
@Tag("full")
@Tag("databases")
@OnDatabases({Dbms.MARIADB, Dbms.MYSQL})
class UnusualDriverSettingsContract extends LibraryContract {

    @Override
    protected String createDatabase() {
        return dbms.createDatabase()
                        .replace("jdbc:mariadb:", "jdbc:mysql:")
                        .replace("sslMode=disable&", "sslMode=DISABLED&")
                + "&characterEncoding=ISO-8859-1&useAffectedRows=true&useServerPrepStmts=true"
                + "&connectionTimeZone=America/New_York";
    }
}
