package dev.bookpost.tests.schema;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.db.schema.MigrationFolder;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;

/** A start skips Flyway only if its history has exactly the migrations of this release. */
@OnDatabases
class MigrationHistoryContract {

    /** Backticks stand for the database's own quotes. */
    private static final List<String> CHANGES = List.of(
            "delete from %s where `version` = '5'",
            "update %s set `checksum` = 1 where `version` = '2'",
            "update %s set `success` = false where `version` = '5'",
            "update %s set `type` = 'DELETE' where `version` = '5'",
            "update %s set `script` = 'V99__newer.sql' where `version` = '5'");

    @Parameter
    Dbms dbms;

    private MigrationFolder folder() {
        return switch (dbms) {
            case POSTGRESQL -> MigrationFolder.POSTGRESQL;
            case H2 -> MigrationFolder.H2;
            case MARIADB, MYSQL -> MigrationFolder.MYSQL;
        };
    }

    /** It fails if a migration is added and {@link MigrationFolder} does not count it. */
    @Test
    void only_a_complete_and_unchanged_history_matches() throws SQLException {
        String table = folder() == MigrationFolder.POSTGRESQL ? "bookpost.flyway_outbox" : "bookpost_flyway";
        try (HikariDataSource pool = Jdbc.pool(dbms.createDatabase(), 3)) {
            MailOutbox.builder(pool).build().close();
            try (Connection connection = Jdbc.begin(pool);
                    Statement statement = connection.createStatement()) {
                assertThat(folder().matchesHistory(connection, table)).isTrue();

                String quote = connection.getMetaData().getIdentifierQuoteString();
                for (String change : CHANGES) {
                    statement.execute(change.formatted(table).replace("`", quote));
                    assertThat(folder().matchesHistory(connection, table))
                            .as(change)
                            .isFalse();
                    connection.rollback();
                }
            }
        }
    }
}
