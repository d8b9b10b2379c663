package dev.bookpost.tests.resend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.operations.ConsoleClient;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The layout and the forms of the pages for sending again. One database is enough for them. */
@OnDatabases(Dbms.POSTGRESQL)
class ResendFormsTest extends ResendFixture {

    @Test
    void tasks_come_before_the_chart_and_a_button_after_what_it_confirms() {
        bounced(welcome(ANN));
        die(commit(welcome(BOB)));
        commit(welcome(BOB).dueAt(Instant.now().plus(WEEK)));

        assertThat(overview())
                .containsSubsequence("Dead emails by reason", "Undelivered emails by cause", "Emails per minute")
                .contains("Without emails scheduled for later");
        assertThat(losses.ask("do=resend-all")).containsSubsequence("What is selected", "Each email", "Send 1 email");
    }

    @Test
    void every_page_says_that_sending_is_paused() {
        UUID id = bounced(welcome(ANN));
        List<String> pages = List.of("/", "/mails", "/mails/" + id, "/resend", "/suppressions", "/inbox", "/relay");
        assertThat(pages).noneMatch(page -> console.page(page).contains("Sending is paused"));

        console.post("/", "do=pause");

        assertThat(pages).allSatisfy(page -> assertThat(console.page(page)).containsOnlyOnce("Sending is paused"));
        assertThat(losses.run("do=resend-all")).contains("Sending is paused");
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /mails, state=UNDELIVERED&q=ann&since=oops&until=never, since",
        "GET, /suppressions, since=oops, since",
        "POST, /relay, to=oops, to",
        "POST, /mails/ID, do=copy&address=oops, address"
    })
    void a_bad_value_shows_its_form_again(String method, String path, String fields, String field) {
        String url = path.replace("ID", bounced(welcome(ANN)).toString());

        OutboxConsole.Response response =
                method.equals("GET") ? console.get(url + "?" + fields) : console.post(url, fields);

        assertThat(response.status()).isEqualTo(400);
        assertThat(ConsoleClient.textOf(response))
                .containsPattern("name=\"" + field + "\"[^>]*value=\"oops\"[^>]*aria-invalid=\"true\"")
                .contains("such as")
                .doesNotContain("resend-all");
    }

    @Test
    void a_correction_to_a_suppressed_address_keeps_its_form() {
        bounced(BOB, "Hello", BounceType.HARD, "5.1.1");

        OutboxConsole.Response response = submit(bounced(welcome(ANN)), "do=copy&correct=true&address=" + BOB);

        assertThat(response.status()).isEqualTo(409);
        assertThat(ConsoleClient.textOf(response)).contains("The address is suppressed", "value=\"" + BOB, "checked");
    }
}
