package dev.bookpost.tests.store;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

@Tag("full")
@Tag("mysql")
class MySqlTest {

    /** This release must keep sending beside a later one that has no generated columns. */
    @Nested
    @OnDatabases(Dbms.MYSQL)
    class ClaimsWithPlainColumns extends ClaimContract {
        @Override
        String createDatabase() {
            String url = dbms.server().createDatabase();
            try (HikariDataSource pool = Jdbc.pool(url, 4)) {
                MailOutbox.builder(pool).build().close();
            }
            dbms.server().query("""
                    alter table %s.bookpost_email
                        modify lane varchar(10) default (case
                            when state in ('PENDING', 'PUBLISHED') then case when bulk then 'BULK' else 'URGENT' end
                            when state in ('SENDING', 'DEAD') then state else 'FINISHED' end),
                        modify holds_group boolean default (group_key is not null and state in ('PENDING', 'PUBLISHED', 'SENDING'))
                    """.formatted(url.replaceFirst("\\?.*", "").replaceFirst(".*/", "")));
            return url;
        }
    }
}
