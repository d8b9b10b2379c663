package dev.bookpost.http.pages;

import dev.bookpost.http.pages.internal.PageFeatures;
import io.javalin.config.RoutesConfig;

/** Where staff see whether mail flows, and what happened to one. */
public final class ConsolePages {

    private final Pages pages;

    public ConsolePages(Pages pages) {
        this.pages = pages;
    }

    public void addTo(RoutesConfig routes) {
        addTo(routes, PageFeatures.NONE, false);
    }

    public void addTo(RoutesConfig routes, PageFeatures features, boolean hasTestInbox) {
        ServiceConsole.mount(pages, pages.useCases().mails(), features, hasTestInbox, routes, route -> !MailListPages.has(route));
    }
}
