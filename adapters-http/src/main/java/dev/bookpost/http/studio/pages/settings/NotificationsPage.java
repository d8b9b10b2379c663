package dev.bookpost.http.studio.pages.settings;

import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.notice.NotificationTopic;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.FormRoute;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.Pages;
import dev.bookpost.http.studio.pages.SavedValues;
import io.javalin.config.RoutesConfig;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The emails that a staff member wants to get. */
@NullMarked
public record NotificationsPage(Pages pages) {
    /** The topics that this staff member has chosen. */
    public record View(Form form, Member staff, Set<NotificationTopic> topics) {
        public SavedValues saved() {
            return NotificationsPage.saved(form.page(), topics);
        }

        public boolean isTicked(NotificationTopic topic) {
            return form.refusal() == null
                    ? topics.contains(topic)
                    : saved().refill(form).all("topics").contains(topic.name());
        }
    }

    public void addTo(RoutesConfig routes) {
        new FormRoute(pages, "notifications.jte", (ctx, form) -> view(form), (ctx, form) -> save(form))
                .addTo(routes, "/studio/notifications");
    }

    private View view(Form form) {
        Member staff = pages.member(form.page());
        return new View(form, staff, pages.useCases().subscriptions().of(staff));
    }

    private static SavedValues saved(Page page, Set<NotificationTopic> topics) {
        List<String> names =
                topics.stream().sorted().map(NotificationTopic::name).toList();
        String text = page.join(
                names.stream().map(name -> page.text("notifications." + name)).toArray(String[]::new));
        return new SavedValues(page, "topics").choice("topics", page.text("seen.topics"), names, text);
    }

    private String save(Form form) {
        pages.useCases()
                .subscriptions()
                .replace(
                        pages.member(form.page()),
                        form.all("topics"),
                        present -> saved(form.page(), present).requireSeen(form));
        return "/studio/notifications?done=saved";
    }
}
