package dev.bookpost.http.pages;

import dev.bookpost.application.desk.Mails;
import dev.bookpost.http.outbox.internal.Console;
import dev.bookpost.http.pages.internal.PageFeatures;
import io.javalin.config.RoutesConfig;

/** Finds mails, and does something with many dead ones: first a page says what will happen. */
public record MailListPages(Pages pages, Mails mails) {

    public void addTo(RoutesConfig routes) {
        addTo(routes, PageFeatures.NONE);
    }

    public void addTo(RoutesConfig routes, PageFeatures features) {
        ServiceConsole.mountScript(routes);
        ServiceConsole.mount(pages, mails, features, false, routes, MailListPages::has); // lists show no inbox
    }

    static boolean has(Console.Route route) {
        return route.path().equals("/mails") || route.path().equals("/check");
    }
}
