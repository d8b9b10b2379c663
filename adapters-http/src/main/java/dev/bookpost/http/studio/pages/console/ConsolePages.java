package dev.bookpost.http.studio.pages.console;

import dev.bookpost.http.outbox.console.Console;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.PageFeatures;
import dev.bookpost.http.studio.pages.Pages;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;

/** Where staff see whether mail flows, and what happened to one. */
public record ConsolePages(Pages pages, PageFeatures features, boolean hasTestInbox) {

    public void addTo(RoutesConfig routes) {
        routes.get(ServiceConsole.PATH + Console.BULK_SCRIPT,
                ctx -> ServiceConsole.send(ctx, Console.asset(Console.BULK_SCRIPT)));
        for (Console.Route route : new Console().routes()) {
            routes.addHttpHandler(
                    HandlerType.findOrCreate(route.method()), ServiceConsole.PATH + route.path(), ctx -> answer(ctx, route));
        }
    }

    private void answer(Context ctx, Console.Route route) {
        Page page = pages.page(ctx);
        new ServiceConsole(pages, pages.useCases().mails(), features, hasTestInbox, ctx, page, pages.member(page)).answer(route);
    }
}
