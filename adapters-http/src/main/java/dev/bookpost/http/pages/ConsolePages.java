package dev.bookpost.http.pages;

import io.javalin.config.RoutesConfig;

/** Where staff see whether mail flows, and what happened to one. */
public final class ConsolePages {

    private final Pages pages;

    public ConsolePages(Pages pages) {
        this.pages = pages;
    }

    public void addTo(RoutesConfig routes) {
        ServiceConsole.mount(pages, pages.useCases().mails(), routes, route -> !MailListPages.has(route));
    }
}
