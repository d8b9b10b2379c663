package dev.bookpost.tests.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Cli;
import dev.bookpost.domain.outbox.origins.SenderSetup;
import dev.bookpost.domain.outbox.origins.WayOut;
import dev.bookpost.tests.jdbc.Sql;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Commands on a schema that only the library has migrated, so that it has no account tables. */
@Tag("slow")
class OutboxSchemaCommandsTest {

    private final Sql database = Sql.emptyDatabase();

    private Cli run(String... arguments) {
        return Cli.run(Map.of("BOOKPOST_DB_URL", database.url(), "BOOKPOST_OUTBOX_SCHEMA", "bookpost"), arguments);
    }

    @Test
    void an_email_can_be_shown_requeued_and_discarded() {
        run("migrate").succeeded();
        String id = database.value("""
                insert into bookpost.email_outbox (kind, version, reference, recipient, locale, payload, dead, reason)
                values ('test', 1, gen_random_uuid(), 'ann@mail.example', 'en', '{}', true, 'REFUSED') returning id""");

        assertThat(run("outbox", "show", id).succeeded()).contains("DEAD");
        assertThat(run("outbox", "requeue", id).succeeded()).contains("PENDING");
        assertThat(run("outbox", "discard", id).succeeded()).contains("DISCARDED");
        assertThat(run("outbox", "lift", "ann@mail.example").failed(1)).contains("is not suppressed");
    }

    @Test
    void resend_queues_a_copy_or_says_why_not() {
        run("migrate").succeeded();
        String id = database.value("select bookpost.outbox_enqueue('ann@mail.example', 'Hi', 'Hi')");
        assertThat(run("outbox", "resend", id).failed(1)).contains("still waiting to be sent");
        database.execute("update bookpost.email_outbox set dead = true, reason = 'REFUSED'");

        assertThat(run("outbox", "resend", id).succeeded())
                .contains("PENDING", database.value("select id from bookpost.email_outbox"));

        assertThat(run("outbox", "show", id).succeeded()).contains("DISCARDED");
    }

    @Test
    void emails_are_handed_over_only_with_a_clear_choice_and_a_confirmation() {
        run("migrate").succeeded();
        assertThat(run("outbox", "hand-over").succeeded()).contains("No emails are waiting");
        String sender = new SenderSetup("shop", "", new WayOut(WayOut.Kind.SERVER, "new.example", "", "", false, false))
                .origin()
                .id();
        database.execute("""
                select bookpost.outbox_enqueue('ann@mail.example', 'Hi', 'Hi', kind => k) from unnest(array['one', 'two']) k;
                update bookpost.email_outbox set origin = kind""");

        assertThat(run("outbox", "hand-over", "--yes").failed(1)).contains("several origins", "one", "two");
        assertThat(run("outbox", "hand-over", "--from=one", "--yes").failed(1)).contains("No running process");
        database.execute("insert into bookpost.outbox_dispatcher (id, seen_at, relay_state, origin)"
                + " values (gen_random_uuid(), now() + '1 day', 'REACHABLE', '" + sender + "')");
        assertThat(run("outbox", "hand-over", "--from=one", "--to=typo", "--yes")
                        .failed(1))
                .contains(sender);
        assertThat(run("outbox", "hand-over", "--from=one", "--dry-run").succeeded())
                .contains("1 emails would be");
        run("outbox", "hand-over", "--from=one", "--yes").succeeded();

        assertThat(database.column("select origin from bookpost.email_outbox order by kind"))
                .containsExactly(sender, "two");
    }

    @Test
    void a_missing_schema_names_the_setting() {
        assertThat(Cli.on(database.url(), "outbox", "list").failed(1)).contains("BOOKPOST_OUTBOX_SCHEMA");
    }

    @Test
    void queued_emails_are_discarded_only_with_a_filter_and_a_confirmation() {
        run("migrate").succeeded();
        database.execute(
                "select bookpost.outbox_enqueue('ann@mail.example', 'Hi', 'Hi', kind => k) from unnest(array['bug', 'code']) k");

        run("outbox", "discard-queued", "--yes").failed(2);
        run("outbox", "discard-queued", "--all", "--knid=bug", "--yes").failed(2);
        assertThat(run("outbox", "discard-queued", "--all", "--dry-run").succeeded())
                .contains("2 queued emails would be");
        run("outbox", "discard-queued", "--kind=bug", "--yes").succeeded();

        assertThat(database.value("select string_agg(kind, ',') from bookpost.email_outbox"))
                .isEqualTo("code");
    }
}
