package dev.bookpost.http.outbox.console.diagnostics;

import dev.bookpost.application.outbox.alerts.AlertChannelCheck;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.http.outbox.console.visit.ConsoleResponse;
import dev.bookpost.http.outbox.console.visit.Visit;

/** Sends a test alert, and shows the webhook's answer. */
public record TestAlertPage(Visit visit, AlertChannelCheck.Result result) {
    public static ConsoleResponse send(Visit visit) {
        visit.operations().operator().requireMayChange();
        return visit.host()
                .alerts()
                .map(alerts -> {
                    visit.operations().log().add(LoggedAction.ALERT_TESTED);
                    return visit.page(
                            "testalert",
                            visit.text("alert.tested"),
                            new TestAlertPage(
                                    visit, visit.host().process().connections().call(alerts::sendTest)));
                })
                .orElseGet(() -> visit.redirect(""));
    }

    /** Returns the answer with a capital letter, because the channel words its errors to follow a colon in the log. */
    public String answer() {
        String answer = result.answer();
        return answer.isEmpty() ? "" : Character.toUpperCase(answer.charAt(0)) + answer.substring(1);
    }
}
