package dev.bookpost.tests.resend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.operations.EmailStatus;
import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.application.outbox.operations.Operator;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.http.outbox.console.visit.Outcome;
import dev.bookpost.http.outbox.console.visit.Words;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.operations.ConsoleClient;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The console says what an operator can still do, and forgives her mistakes, on every database. */
@OnDatabases(slowOn = Dbms.H2)
class TruthfulConsoleContract extends ResendFixture {

    private String causes() {
        return overview().split("id=\"causes\"")[1].split("</section>")[0];
    }

    @Test
    void a_cause_says_until_when_it_can_be_resent_and_then_offers_the_export() {
        UUID first = bounced(welcome(ANN));
        database.ageKept(DAY.multipliedBy(3));
        UUID second = bounced(welcome(BOB));
        String firstEnd = dayOf(status(first).finishedAt().plus(DAY.multipliedBy(4)));
        assertThat(causes())
                .contains(
                        "Can be resent until",
                        firstEnd,
                        dayOf(status(second).finishedAt().plus(WEEK)),
                        "resend-all");

        database.ageKept(DAY.multipliedBy(5));
        assertThat(causes()).contains("Only 1 can be resent, until", "resend-all");

        database.ageKept(DAY.multipliedBy(3));
        assertThat(causes())
                .contains("Can’t be resent", "export?state=UNDELIVERED&amp;cause=5.7.26", "dismiss-all")
                .doesNotContain("resend-all", "until you resend");
    }

    @Test
    void a_sensitive_email_has_no_time_for_a_resend() {
        bounced(welcome(ANN).sensitive());

        assertThat(causes()).contains("Can’t be resent").doesNotContain("resend-all");
    }

    @Test
    void dead_emails_can_be_resent_until_they_expire_or_their_retention_ends() {
        outbox = builder().retention(DAY.multipliedBy(10)).build();
        Instant expiry = Instant.now().plus(DAY.multipliedBy(3));
        die(commit(welcome(ANN).expiresAt(expiry)));
        die(commit(welcome(BOB)));
        assertThat(overview()).contains("Can be resent until", dayOf(expiry), "id=\"requeue-REFUSED\"");

        database.passTime(DAY.multipliedBy(11));
        assertThat(overview())
                .contains("Can’t be resent", "export?state=DEAD")
                .doesNotContain("id=\"requeue-REFUSED\"");
    }

    @Test
    void overview_admits_that_it_cannot_see_bounces_until_one_is_recorded() {
        UUID id = send(welcome(ANN));
        assertThat(LossConsole.plain(overview())).contains("can’t see bounces").doesNotContain("Undelivered 0");

        bounce(id);
        submit(id, "do=dismiss");
        assertThat(LossConsole.plain(overview())).contains("Undelivered 0").doesNotContain("can’t see bounces");
    }

    @Test
    void discarding_the_last_contents_needs_a_confirmation() {
        UUID copy = outbox.resend(die(commit(welcome("typo@mail.example"))), "tyop@mail.example")
                .id();

        String question = ConsoleClient.textOf(submit(copy, "do=discard"));

        assertThat(status(copy).state()).isEqualTo(MailState.PENDING);
        assertThat(question).contains("no other email can take its place");
        console.post("/mails/" + copy, ConsoleClient.hiddenFieldsOf(question) + "&do=discard");
        assertThat(status(copy).state()).isEqualTo(MailState.DISCARDED);
    }

    @Test
    void a_copy_is_discarded_at_once_only_while_its_original_has_contents() {
        UUID original = bounced(welcome(ANN));
        assertThat(submit(outbox.resend(original).id(), "do=discard").status()).isEqualTo(303);

        UUID copy = outbox.resend(original).id();
        database.ageKept(WEEK);
        assertThat(ConsoleClient.textOf(submit(copy, "do=discard"))).contains("no other email can take its place");
    }

    @Test
    void the_confirmation_has_every_subject() {
        outbox = builder().keepSubjects(true).build();
        List<String> subjects =
                IntStream.range(0, 23).mapToObj(n -> "News " + (char) ('A' + n)).toList();
        subjects.forEach(subject -> commit(welcome(ANN).subject(subject)));

        assertThat(losses.ask("do=discard-queued-all")).contains(subjects).contains("<details");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_test_copy_and_a_real_one_are_not_in_each_others_way(boolean isTestFirst) {
        UUID id = bounced(welcome(ANN));
        String real = ConsoleClient.hiddenFieldsOf(console.page("/mails/" + id)) + "&do=copy";
        List<String> forms = List.of(real, real + "&address=" + OPERATOR);

        assertThat(isTestFirst ? forms.reversed() : forms)
                .map(form -> console.post("/mails/" + id, form).status())
                .containsExactly(303, 303);
        assertThat(forms)
                .as("a double click")
                .map(form -> console.post("/mails/" + id, form).status())
                .containsExactly(409, 409);
        assertThat(deliver()).hasSize(2);
    }

    @Test
    void an_email_that_bounces_while_its_page_is_being_read_shows_the_cause() {
        TrackedMail readBefore = status(send(welcome(ANN)));
        bounce(readBefore.id());
        EmailStatus email = new Operations(database.store, new Operator("ann", false, false))
                .details()
                .withStatus(List.of(readBefore))
                .getFirst();

        Words keys = new Words(key -> key, Locale.ENGLISH, ZoneOffset.UTC, Instant.EPOCH);
        assertThat(Outcome.of(email, keys).detail()).isEqualTo("Bounce.cause.AUTHENTICATION");
    }
}
