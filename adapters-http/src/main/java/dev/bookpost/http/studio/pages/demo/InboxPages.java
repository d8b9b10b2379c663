package dev.bookpost.http.studio.pages.demo;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.studio.demo.FailureCleanup;
import dev.bookpost.application.studio.demo.Tour;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.Pages;
import dev.bookpost.http.studio.pages.Pages.Message;
import dev.bookpost.http.studio.pages.TourAccess;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** The mails of a service that sends none. They hold links to every account, so only its starter may see them. */
public record InboxPages(Pages pages, Inbox inbox) {

    private static final String SECRET = "inbox";
    private static final Duration DAY = Duration.ofDays(1);

    /** What the inbox can pretend, so that people see what becomes of mails then. */
    public enum Fault { NONE, REFUSES_THREE, REFUSES_ADDRESS, SILENT, WRONG_PASSWORD, AWAY }

    /**
     * @param secret in the link that the start prints
     * @param mails the newest first
     * @param pretend the address matters to {@link Fault#REFUSES_ADDRESS} only
     */
    public record Inbox(
            String secret, Supplier<List<ShownMail>> mails, Supplier<Fault> fault, BiConsumer<Fault, String> pretend) {}

    /**
     * @param html null: the mail is plain text
     * @param calendar null: there is none
     */
    public record ShownMail(
            int number, Instant at, String recipient, String subject, String html, String text, String calendar,
            String source) {}

    public void addTo(RoutesConfig routes, Optional<Tour> tour) {
        new DemoPages(pages, inbox.secret(), tour.orElse(null)).addTo(routes);
        routes.get("/inbox", this::list);
        routes.post("/inbox", this::pretend);
        routes.get("/inbox/{number}", ctx -> pages.showMail(ctx, pages.page(ctx), there(mail(ctx).html())));
        routes.get("/inbox/{number}/text", ctx -> plain(ctx, mail(ctx).text()));
        routes.get("/inbox/{number}/source", ctx -> plain(ctx, mail(ctx).source()));
        routes.get("/inbox/{number}/calendar", ctx -> {
            ctx.header("Content-Disposition", "attachment; filename=\"booking.ics\"");
            ctx.result(there(mail(ctx).calendar())).contentType("text/calendar; charset=utf-8");
        });
    }

    /** @param shown null: there is no mail yet */
    public record Mails(Page page, List<ShownMail> mails, ShownMail shown, Fault fault) {

        public static String versionOf(List<ShownMail> mails, Fault fault) {
            return (mails.isEmpty() ? 0 : mails.getFirst().number()) + "-" + fault;
        }
    }

    private void list(Context ctx) {
        Page page = pages.page(ctx);
        if (inbox.secret().equals(ctx.queryParam("secret"))) {
            pages.setCookie(ctx, SECRET, inbox.secret(), DAY);
            ctx.redirect(page.base() + "/inbox");
        } else if (isOpenTo(ctx)) {
            List<ShownMail> mails = inbox.mails().get();
            if (Mails.versionOf(mails, inbox.fault().get()).equals(ctx.queryParam("seen"))) {
                ctx.status(204); // htmx keeps what it shows
                return;
            }
            ShownMail shown = mails.stream()
                    .filter(mail -> String.valueOf(mail.number()).equals(ctx.queryParam("mail")))
                    .findFirst()
                    .orElse(mails.isEmpty() ? null : mails.getFirst());
            pages.render(ctx, "inbox.jte", new Mails(page, mails, shown, inbox.fault().get()));
        } else {
            pages.render(ctx.status(403), "message.jte", new Message(page, page.text("inbox.closed"), false));
        }
    }

    private void pretend(Context ctx) {
        if (!isOpenTo(ctx)) {
            throw new Refusal(Code.FORBIDDEN);
        }
        Fault fault = Faults.readOne("fault", ctx.formParam("fault"), Fault.NONE, "fault.unreadable", Fault::valueOf);
        FailureCleanup cleanup = pages.useCases().failureCleanup();
        inbox.pretend().accept(Fault.NONE, "");
        cleanup.run();
        if (fault != Fault.NONE) {
            cleanup.awaitEmptyQueue();
            inbox.pretend().accept(fault, requireNonNullElse(ctx.formParam("address"), "").strip());
        }
        pages.go(ctx, "/inbox");
    }

    private boolean isOpenTo(Context ctx) {
        return inbox.secret().equals(pages.cookie(ctx, SECRET)) || TourAccess.tourOf(ctx) != null;
    }

    private ShownMail mail(Context ctx) {
        String number = ctx.pathParam("number");
        return inbox.mails().get().stream()
                .filter(mail -> isOpenTo(ctx) && number.equals(String.valueOf(mail.number())))
                .findFirst()
                .orElseThrow(Refusal::notFound);
    }

    /** Not every mail has every part. */
    private static String there(String part) {
        return Optional.ofNullable(part).orElseThrow(Refusal::notFound);
    }

    private static void plain(Context ctx, String text) {
        ctx.result(text).contentType("text/plain; charset=utf-8");
    }
}
