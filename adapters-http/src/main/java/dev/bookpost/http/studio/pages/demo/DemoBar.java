package dev.bookpost.http.studio.pages.demo;

import dev.bookpost.application.studio.demo.Progress;
import dev.bookpost.application.studio.demo.Step;
import dev.bookpost.application.studio.demo.TestMailServer;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.Pages;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The bar above the demo's pages. During a step, it also says what has happened and offers the next action.
 *
 * @param path of the page below it
 * @param progress null if the bar shows no step
 */
@NullMarked
public record DemoBar(
        Page page,
        String path,
        TestMailServer.Status server,
        @Nullable Progress progress) {
    public static DemoBar of(Page page, String path) {
        boolean showsStep = !path.equals("/demo") && !path.equals("/docs");
        return new DemoBar(
                page,
                path,
                page.tour().serverStatus(),
                showsStep ? page.tour().current().orElse(null) : null);
    }

    /**
     * What to tell the visitor.
     *
     * @param key of the headline. The explanation's key adds {@code .text}
     * @param action what the button posts, or "inbox" for a link. It is empty if there is no button
     */
    public record Hint(String key, String action) {}

    public Hint hint(Progress now) {
        if (now.step().isFailure()) {
            return new Hint("failure." + now.step(), "end-failure");
        }
        if (now.step() == Step.TAKEN) {
            return now.email() == null
                    ? onInbox("tour.refused", new Hint("tour.nothing", "end"))
                    : new Hint("tour.other", "TAKEN");
        }
        if (now.email() == null) {
            return new Hint(
                    "tour.ask." + now.step(),
                    path.endsWith("/book") ? "" : now.step().name());
        }
        if (now.step() == Step.OUTAGE) {
            return path.startsWith("/console")
                    ? new Hint("tour.waiting", "RECOVERY")
                    : new Hint("tour.queued", "console");
        }
        return arrival(now);
    }

    private Hint arrival(Progress now) {
        Hint sending = new Hint("tour.sending", "");
        return now.step() == Step.BOOK
                ? onInbox("tour.booked", now.isDone() ? new Hint("tour.read", "OUTAGE") : sending)
                : onInbox("tour.on", now.isDone() ? new Hint("tour.arrived", "TAKEN") : sending);
    }

    private Hint onInbox(String elsewhere, Hint there) {
        return path.equals("/inbox") ? there : new Hint(elsewhere, "inbox");
    }

    /** Changes whenever the bar would look different. */
    String version() {
        TrackedMail email = progress == null ? null : progress.email();
        return server
                + (progress == null || email == null
                        ? ""
                        : "-" + progress.step() + progress.copies() + email.state() + email.attempts());
    }

    /** Returns null if nothing is about to change. */
    public @Nullable String refreshLink() {
        return progress != null && progress.isUnderWay()
                ? page.base() + "/demo/bar?path=" + Pages.encode(path) + "&seen=" + version()
                : null;
    }

    public @Nullable String current(String section) {
        return path.startsWith(section) ? "page" : null;
    }
}
