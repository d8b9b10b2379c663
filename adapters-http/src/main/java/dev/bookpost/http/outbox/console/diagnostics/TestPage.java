package dev.bookpost.http.outbox.console.diagnostics;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.domain.outbox.providers.ProviderCheck;
import dev.bookpost.http.outbox.console.visit.ConsoleError;
import dev.bookpost.http.outbox.console.visit.ConsoleResponse;
import dev.bookpost.http.outbox.console.visit.Visit;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Sends a test email through each provider, and says what to change if it fails.
 *
 * @param fields the addresses that the operator has to enter, by the name of their field
 * @param checks none until the email has been sent
 */
public record TestPage(Visit visit, Map<String, String> fields, List<ProviderCheck> checks) {

    public static ConsoleResponse showForm(Visit visit) {
        return visit.host().testFields().isEmpty() || !visit.mayChange() ? visit.redirect("") : show(visit, List.of());
    }

    public static ConsoleResponse send(Visit visit) {
        visit.operations().operator().requireMayChange();
        Map<String, EmailAddress> addresses = new HashMap<>();
        for (String field : visit.host().testFields()) {
            addresses.put(
                    field,
                    EmailAddress.parseAnyHost(visit.parameters().first(field))
                            .orElseThrow(() -> ConsoleError.invalid("console.address.invalid", field)));
        }
        visit.operations().log().add(LoggedAction.TESTED);
        return show(visit, visit.host().sendTest(addresses));
    }

    private static ConsoleResponse show(Visit visit, List<ProviderCheck> checks) {
        Map<String, String> fields = new LinkedHashMap<>();
        visit.host()
                .testFields()
                .forEach(field -> fields.put(field, visit.parameters().first(field)));
        return visit.page(
                "test",
                visit.text(checks.isEmpty() ? "relay.test" : "relay.tested"),
                new TestPage(visit, fields, checks));
    }

    /** Returns the finding, followed by what to do about it if there is anything. */
    public List<String> sentences(ProviderCheck check) {
        String advice = visit.text(
                check.adviceKey(),
                requireNonNullElse(check.provider(), visit.text("relay")),
                visit.host().nameOfSetting(String.valueOf(check.urlSetting())));
        return List.of(advice.split("(?<=[.]) ", 2));
    }
}
