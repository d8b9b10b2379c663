package dev.bookpost.tests.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Follows the tour over HTTP, pressing only what its pages offer. */
final class Tourist {
    final Browser browser;
    private String page;

    Tourist(Client demo, String link) {
        browser = new Browser(demo);
        page = browser.open(link);
    }

    void takeTour() {
        goUntilOutage();
        next();
        await("The email arrived once", "Email: Sent");
        next();
        assertThat(browser.status()).isEqualTo(409);
        assertThat(page).contains("was just taken");
        next();
        assertThat(page).contains("No booking, so no email");
        next();
        assertThat(page).contains("what an outbox is for", "Arrived once", "Mail server on");
    }

    void goUntilOutage() {
        next();
        book();
        next();
        await("Here is the confirmation", "Reformer group class");
        next();
        book();
        assertThat(page).contains("Mail server off", "Copies in the inbox: 0");
        next();
        await("has been unreachable", "1 email is queued");
    }

    void book() {
        page = browser.send(browser.path(), "key=" + Browser.valueOf("key", page));
        assertThat(browser.path()).startsWith("/bookings/");
        assertThat(page).contains("Confirmed");
    }

    /** Reloads the page until it has all these texts. */
    void await(String... texts) {
        try {
            Eventually.until(() -> {
                page = browser.open(browser.path());
                return Stream.of(texts).allMatch(page::contains);
            });
        } catch (AssertionError e) {
            throw new AssertionError(List.of(texts) + " not in: " + page.replaceAll("(<[^>]*>|\\s)+", " "), e);
        }
    }

    private void next() {
        Matcher control = Pattern.compile("id=\"demo-next\" (href|name=\"do\" value)=\"(.*?)\"")
                .matcher(page);
        assertThat(control.find()).as(page).isTrue();
        page = control.group(1).equals("href")
                ? browser.open(control.group(2))
                : browser.send("/demo", "do=" + control.group(2));
    }
}
