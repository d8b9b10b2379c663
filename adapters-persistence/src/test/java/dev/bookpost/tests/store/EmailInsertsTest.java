package dev.bookpost.tests.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.outbox.contents.VersionedContents;
import dev.bookpost.persistence.outbox.postgres.JooqOutbox;
import dev.bookpost.tests.jdbc.Sql;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.Test;

class EmailInsertsTest {

    record Contents(String text) {}

    record NewerContents(String text) implements VersionedContents {
        @Override
        public int version() {
            return NewMail.VERSION;
        }
    }

    @Test
    void a_batch_is_stored_like_single_emails_and_in_order() {
        Sql database = Sql.outboxDatabase();
        Instant later = Instant.parse("2100-01-01T00:00:00.123456Z");
        EmailAddress ann = new EmailAddress("o'ann@mail.example");
        List<NewMail> mails = List.of(
                new NewMail(
                        "test",
                        UUID.randomUUID(),
                        "NULL",
                        ann,
                        Locale.KOREAN,
                        new Contents("한\"\\{,}"),
                        later,
                        later,
                        true),
                new NewMail("test", UUID.randomUUID(), null, ann, Locale.ENGLISH, new NewerContents(""), null, null));
        try (var db = DSL.using(database.url())) {
            db.transaction(tx -> {
                JooqOutbox outbox = new JooqOutbox(tx.dsl(), new AtomicBoolean());
                mails.forEach(outbox::add);
                outbox.addAll(mails);
                outbox.addAll(List.of());
            });
        }

        List<String> rows = database.column("select (to_jsonb(e) - 'id' - 'seq' - 'tracking_id')::text"
                + " from email_outbox e where kind = 'test' order by seq");

        assertThat(rows.subList(2, rows.size())).isEqualTo(rows.subList(0, 2));
        assertThat(rows.get(0)).contains("\"version\": 2");
        assertThat(rows.get(1)).contains("\"version\": " + NewMail.VERSION);
    }
}
