package dev.bookpost.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.domain.outbox.store.OperatorRepository.DeadFilter;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.persistence.studio.Database;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.jdbc.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class EmailSelectionTest {

    @Test
    void emails_that_die_while_the_operator_is_asked_are_not_selected() {
        Sql sql = Sql.sampleDatabase();
        String addDeadEmail = """
                insert into email_outbox (kind, version, reference, recipient, locale, payload, dead, reason)
                values ('test', 1, gen_random_uuid(), 'ann@mail.example', 'en', '{}', true, 'REFUSED')""";
        try (HikariDataSource pool = TestDatabase.pool(sql.url())) {
            Transactions transactions = new Database(pool, null).transactions(() -> {});
            sql.execute(addDeadEmail);
            DeadFilter confirmed = transactions.call(tx -> new EmailSelection().filter(tx.emails()));

            sql.execute(addDeadEmail);

            assertThat(transactions
                            .call(tx -> tx.emails().findDead(confirmed, 0, 10))
                            .size())
                    .isOne();
        }
    }
}
