package dev.bookpost.tests.resend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.tests.operations.ConsoleClient;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Does with losses what an operator would, by following the console's links and forms. */
public record LossConsole(ConsoleClient console) {

    private static final Pattern LINK = Pattern.compile("href=\"[^\"?]*/mails(\\?[^\"]*)\"[^>]*>([\\d,]+)[^<]*<");

    /** Returns the confirmation that a button under a list leads to. */
    public String ask(String form) {
        return textOf(console.post("/check", form), 200);
    }

    /** Submits a confirmation with further fields, continues to the end, and returns the page that says what was done. */
    public String confirm(String question, String fields) {
        OutboxConsole.Response response = console.post("/mails", ConsoleClient.hiddenFieldsOf(question) + "&" + fields);
        return response.status() == 303
                ? console.page("/mails?" + response.headers().get("Location").split("\\?", 2)[1])
                : textOf(response, 200);
    }

    public String run(String form) {
        return confirm(ask(form), "");
    }

    private static String textOf(OutboxConsole.Response response, int status) {
        String page = ConsoleClient.textOf(response);
        assertThat(response.status()).as(page).isEqualTo(status);
        return page;
    }

    /** Returns the emails that a search exports. Takes the query string with its question mark. */
    public List<UUID> listed(String query) {
        return console.page("/export" + query)
                .lines()
                .skip(1)
                .map(row -> UUID.fromString(row.substring(1, 37)))
                .toList();
    }

    public List<UUID> undelivered() {
        return listed("?state=UNDELIVERED");
    }

    /** Returns the number in each link of the page that starts with one, by the link's query string. */
    public static Map<String, Integer> countsOn(String page) {
        return LINK.matcher(page)
                .results()
                .collect(Collectors.toMap(
                        link -> link.group(1).replace("&amp;", "&"),
                        link -> Integer.valueOf(link.group(2).replace(",", "")),
                        (one, same) -> {
                            assertThat(same).isEqualTo(one);
                            return one;
                        }));
    }

    /** Returns a page's text without its markup. */
    public static String plain(String page) {
        return page.replaceAll("<[^>]*>", " ").replace("&nbsp;", " ").replaceAll("\\s+", " ");
    }
}
