package dev.bookpost.http.pages;

import dev.bookpost.domain.Refusal;
import dev.bookpost.domain.Refusal.Code;
import dev.bookpost.http.Limits;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import org.jspecify.annotations.NullMarked;

/** The pages of the optional studio features. */
@NullMarked
public record StudioPages(Pages pages, Limits limits) {
    public void addTo(RoutesConfig routes, boolean hasEventWebhook) {
        new ImportPages(pages).addTo(routes); // before /studio/members/{id}
        new MemberListPage(pages).addTo(routes);
        new MemberPage(pages).addTo(routes);
        new ClassMoveForm(pages).addTo(routes);
        new CallForm(pages).addTo(routes);
        new PassListPage(pages).addTo(routes);
        new StaffPage(pages).addTo(routes);
        new ApiAccessPage(pages, limits, hasEventWebhook).addTo(routes);
        new SeriesPage(pages, limits).addTo(routes);
        new TimetablePages(pages).addTo(routes);
        new NotificationsPage(pages).addTo(routes);
        new FeedPages(pages).addTo(routes);
        new MonthPage(pages).addTo(routes);
        routes.before("/studio/resources*", this::refuseFrontDesk);
        routes.before("/studio/mails*", this::refuseFrontDesk);
    }

    private void refuseFrontDesk(Context ctx) {
        if (pages.page(ctx).isForFrontDesk()) {
            throw new Refusal(Code.FORBIDDEN);
        }
    }
}
