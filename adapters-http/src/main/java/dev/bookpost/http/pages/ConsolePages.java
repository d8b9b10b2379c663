package dev.bookpost.http.pages;

import dev.bookpost.application.outbox.internal.alerts.AlertChannelCheck;
import dev.bookpost.domain.outbox.internal.Internal;
import io.javalin.config.RoutesConfig;
import java.util.Optional;

/** Where staff see whether mail flows, and what happened to one. */
public final class ConsolePages {

    private final Pages pages;

    public ConsolePages(Pages pages) {
        this.pages = pages;
    }

    public void addTo(RoutesConfig routes) {
        addTo(routes, Optional.empty(), false);
    }

    @Internal
    public void addTo(RoutesConfig routes, Optional<AlertChannelCheck> alerts, boolean hasTestInbox) {
        ServiceConsole.mount(pages, pages.useCases().mails(), alerts, hasTestInbox, routes, route -> !MailListPages.has(route));
    }
}
