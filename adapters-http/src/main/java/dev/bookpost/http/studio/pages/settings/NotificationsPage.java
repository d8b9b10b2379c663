package dev.bookpost.http.studio.pages.settings;

import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.notice.NotificationTopic;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.FormRoute;
import dev.bookpost.http.studio.pages.Pages;
import io.javalin.config.RoutesConfig;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The emails that a staff member wants to get. */
@NullMarked
public record NotificationsPage(Pages pages) {
    /** The topics that this staff member has chosen. */
    public record View(Form form, Member staff, Set<NotificationTopic> topics) {}

    public void addTo(RoutesConfig routes) {
        new FormRoute(pages, "notifications.jte", (ctx, form) -> view(form), (ctx, form) -> save(form))
                .addTo(routes, "/studio/notifications");
    }

    private View view(Form form) {
        Member staff = pages.member(form.page());
        return new View(form, staff, pages.useCases().subscriptions().of(staff));
    }

    private String save(Form form) {
        pages.useCases().subscriptions().replace(pages.member(form.page()), form.all("topics"));
        return "/studio/notifications?done=saved";
    }
}
