package dev.bookpost.tests.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.operations.Tab;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the console does with a filter or a form before it asks the store. One database is enough for that. */
@OnDatabases(Dbms.POSTGRESQL)
class ConsoleFormsTest extends ConsoleFixture {

    @Test
    void a_misspelled_or_unconfirmed_discard_changes_nothing() {
        dead(welcome(ANN), Reason.REFUSED, "no");
        commit(welcome(ANN));

        assertThat(List.of(
                        "do=discard-all&knid=bug",
                        "do=discard-queued-all&upTo=99999999&matched=1&knid=bug",
                        "do=discard-queued-all&upTo=99999999",
                        "do=discard-queued-all",
                        "do=discard-queud-all"))
                .allSatisfy(form -> assertThat(console.post("/mails", form).status())
                        .as(form)
                        .isEqualTo(400));
        assertThat(List.of(outbox.stats().dead(), outbox.stats().pending())).containsOnly(1);
    }

    @Test
    void an_action_on_all_results_is_offered_only_if_it_would_be_accepted() {
        dead(welcome(ANN), Reason.REFUSED, "no");

        assertThat(List.of("ann", "ann@mail", ANN, "mail.example"))
                .map(text -> console.page("/mails?state=DEAD&q=" + text).contains("requeue-all"))
                .containsExactly(false, false, true, true);
    }

    @Test
    void links_lead_back_to_the_search() {
        UUID id = dead(welcome(ANN), Reason.REFUSED, "no");
        String search = "?state=DEAD&amp;kind=email\"";

        assertThat(console.page("/mails?state=DEAD&kind=email")).contains(id + search);
        assertThat(console.page("/mails/" + id + "?state=DEAD&kind=email")).contains("/mails" + search);
        assertThat(ask("do=requeue-all&state=DEAD&kind=email")).contains("/mails" + search);
    }

    @Test
    void a_search_with_a_misspelled_filter_offers_no_action_on_all_results() {
        commit(welcome(ANN));

        assertThat(console.page("/mails?state=waiting&since=2020-01-01")).contains("discard-queued-all");
        assertThat(console.page("/mails?state=waiting&snce=2999-01-01"))
                .contains(ANN)
                .doesNotContain("discard-queued-all");
    }

    @Test
    void a_misspelled_filter_is_named_by_the_list_and_by_the_export() {
        UUID id = commit(welcome(ANN));

        assertThat(console.page("/mails?subjct=x")).contains("“subjct” is not a filter");
        assertThat(console.page("/mails?%3Cb%3E=x&language=ko")).contains("“&lt;b&gt;”");
        assertThat(console.page("/mails?subject=x&discarded=1&language=en")).doesNotContain("is not a filter");
        assertThat(console.page("/export?subjct=x")).contains(id.toString());
        assertThat(fileNameOf("/export?subjct=x")).isEqualTo("emails-ignoring-subjct.csv");
        assertThat(fileNameOf("/export?..%2F%0D%0Aa%22=x")).isEqualTo("emails-ignoring-a.csv");
        assertThat(fileNameOf("/export?state=WAITING&language=en")).isEqualTo("emails.csv");
    }

    private String fileNameOf(String url) {
        return console.get(url).headers().get("Content-Disposition").replaceFirst(".*''", "");
    }

    @Test
    void an_unknown_state_or_reason_is_answered_with_the_valid_ones() {
        for (String path : List.of("/mails?language=en", "/export?language=en", "/mails?language=ko")) {
            assertThat(console.get(path + "&state=PENDING").status()).isEqualTo(400);
            assertThat(ConsoleClient.textOf(console.get(path + "&state=PENDING")))
                    .contains(Stream.of(Tab.values()).map(Enum::name).toList());
            assertThat(ConsoleClient.textOf(console.get(path + "&reason=SPAM")))
                    .contains(Stream.of(Reason.values()).map(Enum::name).toList());
        }
    }

    @Test
    void an_error_names_the_invalid_field() {
        assertThat(ConsoleClient.textOf(console.get("/mails?kind=a%00b"))).contains("“Type” is invalid");
        assertThat(ConsoleClient.textOf(console.get("/mails?state=x"))).contains("“state” must be");
        assertThat(ConsoleClient.textOf(console.get("/mails?cursor=x"))).contains("“cursor” is invalid");
        assertThat(ConsoleClient.textOf(console.post("/mails", "id=x"))).contains("“id” is invalid");
    }
}
