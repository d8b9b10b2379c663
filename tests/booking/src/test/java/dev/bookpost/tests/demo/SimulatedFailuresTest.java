package dev.bookpost.tests.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.TestDemo;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.Program;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No failure is ended before the next begins, and all of them meet the same member. */
@Tag("slow")
class SimulatedFailuresTest {
    private static final Map<String, String> IN_CONSOLE = Map.of(
            "REFUSES_THREE", "1 email is dead (Too many failed attempts)",
            "REFUSES_ADDRESS", "1 email is dead (The address does not exist)",
            "SILENT", "waiting for a slow reply",
            "WRONG_PASSWORD", "has been rejecting the password",
            "AWAY", "has been unreachable");

    @AutoClose
    private final TestDemo demo = new TestDemo();

    private final Tourist owner = new Tourist(demo.client, TestDemo.LINK);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "REFUSES_THREE REFUSES_ADDRESS SILENT WRONG_PASSWORD AWAY",
                "AWAY WRONG_PASSWORD SILENT REFUSES_ADDRESS REFUSES_THREE"
            })
    void each_failure_of_the_tour_has_its_own_explanation(String order) {
        for (String failure : order.split(" ", -1)) {
            owner.browser.send("/demo", "do=" + failure);
            owner.await(IN_CONSOLE.get(failure), explanation(failure));
        }
        owner.browser.send("/demo", "do=end");
        assertThatThreeEmailsArrive();
    }

    @Test
    void a_double_click_books_once_and_the_tour_shows_how_that_email_ended() {
        owner.browser.send("/demo", "do=WRONG_PASSWORD");
        assertThat(owner.browser.send("/demo", "do=WRONG_PASSWORD")).containsPattern("<noscript>.*Reload");

        owner.browser.send("/demo", "do=end-failure");

        owner.await("Five ways to break it", "Email: Sent", "Copies in the inbox: 1");
        assertThat(demo.database.count("email where kind = 'booking-confirmed'"))
                .isEqualTo(1);
    }

    @Test
    void a_failure_from_the_inbox_does_not_hide_the_next() {
        Browser member = new Browser(demo.client);
        member.open(TestDemo.LINK);
        member.send("/demo", "do=member");
        owner.browser.send("/demo", "do=console");
        int hour = 9;
        for (String failure : List.of("REFUSES_ADDRESS", "SILENT", "AWAY", "WRONG_PASSWORD", "REFUSES_THREE")) {
            assertThat(member.send("/inbox", "fault=" + failure, "address=member0@hangang.example"))
                    .contains(explanation(failure));
            member.send(
                    "/resources/00000000-0000-4000-8000-000000000001/book",
                    "start=" + Program.at(hour++),
                    "minutes=60",
                    "again=1");
            owner.await(IN_CONSOLE.get(failure));
        }
        assertThatThreeEmailsArrive();
    }

    private void assertThatThreeEmailsArrive() {
        Eventually.until(() -> demo.database.count("email where kind = 'booking-confirmed' and state = 'SENT'") == 3);
        assertThat(demo.inbox.mails())
                .filteredOn(caught -> caught.recipient().startsWith("member"))
                .hasSize(3);
    }

    private static String explanation(String failure) {
        return new Texts(Locale.ENGLISH).get("failure." + failure + ".text");
    }
}
