package dev.bookpost.tests.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import java.net.URLEncoder;
import java.text.Normalizer;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Searching, resending, discarding and exporting by an encrypted subject, on every database. */
@OnDatabases(slowOn = Dbms.H2)
class SubjectSearchContract extends ConsoleFixture {

    private static final String WRONG = "Your subscription has expired";
    private static final String RESET = "Reset your password";

    private void keepSubjects() {
        outbox = builder().keepSubjects(true).secretKey("k".repeat(32)).build();
    }

    private String withSubject(String text) {
        return withoutContents.page("/mails?subject=" + URLEncoder.encode(text, UTF_8));
    }

    @Test
    void a_subject_search_finds_a_part_in_any_letter_case_and_has_no_wildcards() {
        UUID notKept = commit(welcome(ANN).subject("Invoice"));
        keepSubjects();
        UUID invoice = commit(welcome(ANN).subject("Größe: Invoice <7> 청구서 100%"));
        outbox.sendDue();
        UUID other = commit(welcome(ANN).subject(RESET));

        assertThat(Stream.of("INVOICE <7>", "gRÖß", "청구", Normalizer.normalize("청구", Normalizer.Form.NFD), "%"))
                .allSatisfy(text -> assertThat(withSubject(text))
                        .as(text)
                        .contains("/mails/" + invoice)
                        .doesNotContain(other.toString(), notKept.toString(), "<7>"));
        assertThat(Stream.of("Inv_ice", "Inv*", "token"))
                .map(this::withSubject)
                .allMatch(page -> page.contains("No matching emails"));
        assertThat(withoutContents.page("/mails?subject=invoice&q=" + BOB)).contains("No matching emails");
    }

    @Test
    void a_subject_search_offers_no_email_whose_subject_it_cannot_read() {
        keepSubjects();
        commit(welcome(ANN).subject(WRONG));
        outbox = builder().build();

        assertThat(ask("do=discard-queued-all&subject=expired")).contains("Nothing to discard");
    }

    @Test
    void only_the_queued_emails_with_the_subject_are_discarded_and_exported() {
        keepSubjects();
        UUID wrong = commit(welcome(ANN).subject(WRONG));
        UUID reset = commit(welcome(ANN).subject(RESET));

        assertThat(console.page("/mails?state=WAITING&subject=expired")).contains("Discard all 1");
        String question = ask("do=discard-queued-all&subject=expired");
        UUID later = commit(welcome(ANN).subject(WRONG));
        confirm(question);

        assertThat(question).contains("Discard 1 email?", "“expired”");
        assertThat(Stream.of(wrong, reset, later).map(id -> status(id).state()))
                .containsExactly(MailState.DISCARDED, MailState.PENDING, MailState.PENDING);
        assertThat(console.page("/export?subject=expired").lines())
                .hasSize(1 + 2)
                .noneMatch(line -> line.contains(RESET));
    }

    @Test
    void dead_emails_are_resent_and_discarded_by_subject() {
        keepSubjects();
        UUID wrong = dead(welcome(ANN).subject(WRONG), Reason.REFUSED, "no");
        UUID reset = dead(welcome(ANN).subject(RESET), Reason.REFUSED, "no");
        UUID other = dead(welcome(ANN), Reason.REFUSED, "no");

        confirm(ask("do=discard-all&subject=nothing"));
        confirm(ask("do=discard-all&subject=expired"));
        confirm(ask("do=requeue-all&subject=reset"));

        assertThat(Stream.of(wrong, reset, other).map(id -> status(id).state()))
                .containsExactly(MailState.DISCARDED, MailState.PENDING, MailState.DEAD);
    }

    @Test
    void a_subject_search_and_its_actions_cover_the_part_that_the_page_shows() {
        keepSubjects();
        UUID old = commit(welcome(ANN).subject(WRONG));
        database.addHistory(10_000, "'bob@mail.example'");
        UUID recent = commit(welcome(ANN).subject(WRONG));
        String olderPart = "subject=expired&window=" + status(old).seq();

        assertThat(withSubject("expired"))
                .contains("10,000 emails at a time", "Search older emails", "/mails/" + recent)
                .doesNotContain(old.toString());
        assertThat(console.page("/mails?" + olderPart))
                .contains("/mails/" + old, "/export?" + olderPart.replace("&", "&amp;"));
        assertThat(console.page("/export?" + olderPart))
                .contains(old.toString())
                .doesNotContain(recent.toString());

        confirm(ask("do=discard-queued-all&" + olderPart));

        assertThat(Stream.of(old, recent).map(id -> status(id).state()))
                .containsExactly(MailState.DISCARDED, MailState.PENDING);
    }

    @Test
    void a_discard_takes_the_older_emails_too_and_returns_to_its_search() {
        keepSubjects();
        UUID old = commit(welcome(ANN).subject(WRONG));
        UUID good = commit(welcome(ANN).subject(RESET));
        database.addHistory(10_000, "'bob@mail.example'");
        commit(welcome(ANN).subject(WRONG));

        String question = ask("do=discard-queued-all&state=WAITING&subject=expired");
        String next = console.post("/mails", ConsoleClient.hiddenFieldsOf(question))
                .headers()
                .get("Location");
        String page = console.page(next.substring(1));

        assertThat(page).contains("2 emails were discarded", "No matching emails in this part", "Search older emails");
        String older = page.replaceFirst("(?s).*href=\"([^\"]*)\">Search older emails.*", "$1");
        assertThat(console.page("/mails" + older.replace("&amp;", "&")))
                .doesNotContain(old.toString(), good.toString());
        assertThat(Stream.of(old, good).map(id -> status(id).state()))
                .containsExactly(MailState.DISCARDED, MailState.PENDING);
    }

    @Test
    void new_emails_do_not_move_the_part_that_a_page_exports_and_discards() {
        keepSubjects();
        UUID shown = commit(welcome(ANN).subject(WRONG));
        String page = console.page("/mails?state=WAITING&subject=expired");
        database.addHistory(10_000, "'bob@mail.example'");
        UUID later = commit(welcome(ANN).subject(WRONG));

        String link = page.replaceFirst("(?s).*(/export[^\"]*).*", "$1").replace("&amp;", "&");
        assertThat(console.page(link)).contains(shown.toString()).doesNotContain(later.toString());

        String form = page.substring(page.indexOf("/check\""));
        confirm(ask("do=discard-queued-all&" + ConsoleClient.hiddenFieldsOf(form)));
        assertThat(Stream.of(shown, later).map(id -> status(id).state()))
                .containsExactly(MailState.DISCARDED, MailState.PENDING);
    }
}
