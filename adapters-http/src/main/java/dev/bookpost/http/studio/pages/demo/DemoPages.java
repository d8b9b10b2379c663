package dev.bookpost.http.studio.pages.demo;

import dev.bookpost.application.studio.booking.Bookings;
import dev.bookpost.application.studio.demo.Step;
import dev.bookpost.application.studio.demo.Tour;
import dev.bookpost.application.studio.member.Members.Session;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.http.studio.pages.Destination;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.Pages;
import dev.bookpost.http.studio.pages.TourAccess;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The demo's tour and bar. They exist only under {@code demo}, and only for a browser that has opened the printed link. */
@NullMarked
record DemoPages(Pages pages, String secret, @Nullable Tour demoTour) {
    private static final String COOKIE = "demo";

    void addTo(RoutesConfig routes) {
        routes.before(ctx -> {
            if (isSecret(pages.cookie(ctx, COOKIE))) {
                TourAccess.admit(ctx, demoTour);
            }
        });
        routes.get("/demo", this::show);
        routes.post("/demo", this::act);
        routes.get("/demo/bar", this::refreshBar);
        routes.after("/docs", this::addBarToApiReference);
        routes.before("/inbox", ctx -> {
            Tour tour = TourAccess.tourOf(ctx);
            if (tour != null && ctx.method().name().equals("POST")) {
                tour.leave(); // The inbox's own form takes over the mail server.
            }
        });
    }

    private boolean isSecret(@Nullable String given) {
        return given != null
                && MessageDigest.isEqual(
                        given.getBytes(StandardCharsets.UTF_8), secret.getBytes(StandardCharsets.UTF_8));
    }

    private Tour requireTour(Context ctx) {
        return Optional.ofNullable(TourAccess.tourOf(ctx))
                .orElseThrow(() ->
                        demoTour != null ? Refusal.because(Refusal.Code.NOT_FOUND, "tour.closed") : Refusal.notFound());
    }

    private void show(Context ctx) {
        if (demoTour != null && isSecret(ctx.queryParam("secret"))) {
            pages.setCookie(ctx, COOKIE, secret, Duration.ofDays(30));
            pages.go(ctx, "/demo");
        } else {
            pages.render(ctx, "tour.jte", TourPage.of(requireTour(ctx), pages.page(ctx)));
        }
    }

    private void act(Context ctx) {
        Tour tour = requireTour(ctx);
        Form form = Form.of(pages.page(ctx), ctx);
        Page page = form.page();
        switch (form.typed("do")) {
            case "member" -> {
                becomeMember(ctx, page);
                pages.go(ctx, "/");
            }
            case "owner" ->
                openAsOwner(
                        ctx, page, form.typed("back").matches("/\\w\\p{Graph}*") ? form.typed("back") : "/studio/day");
            case "console" -> openAsOwner(ctx, page, "/console");
            case "end" -> {
                tour.end();
                pages.go(ctx, "/demo");
            }
            case "end-failure" -> {
                tour.endFailure();
                pages.go(ctx, "/demo#failures");
            }
            case "RECOVERY" -> pages.go(ctx, tour.recover() ? "/inbox" : "/demo");
            default ->
                begin(ctx, page, Faults.readOne("do", form.typed("do"), null, "fault.unreadable", Step::valueOf));
        }
    }

    private void begin(Context ctx, Page page, Step step) {
        if (step.isFailure()) {
            page.tour()
                    .beginFailure(
                            step, page.tour().accounts().member(page.texts().locale()));
            openAsOwner(ctx, page, "/console");
            return;
        }
        Bookings.Wish wish = page.tour().begin(step, becomeMember(ctx, page));
        // A taken time's page has no button to book it, so a 307 makes the browser post to it, as a stale form would.
        ctx.redirect(
                page.base() + Destination.choice(wish.resourceId(), wish.slot()),
                step == Step.TAKEN ? HttpStatus.TEMPORARY_REDIRECT : HttpStatus.SEE_OTHER);
    }

    private Member becomeMember(Context ctx, Page page) {
        Session session = page.tour().accounts().signInMember(page.texts().locale());
        switchTo(ctx, session);
        return session.member();
    }

    private void openAsOwner(Context ctx, Page page, String path) {
        if (page.isForOperator()) {
            pages.go(ctx, path);
            return;
        }
        Optional<Session> session =
                page.tour().accounts().signInOwner(page.texts().locale());
        session.ifPresent(owner -> switchTo(ctx, owner));
        pages.go(ctx, session.isPresent() ? path : "/sign-in?back=" + Pages.encode(path));
    }

    private void switchTo(Context ctx, Session session) {
        pages.useCases().members().signOut(pages.session(ctx));
        pages.signIn(ctx, session);
    }

    private void refreshBar(Context ctx) {
        requireTour(ctx);
        Form query = Form.ofQuery(pages.page(ctx), ctx);
        DemoBar bar = DemoBar.of(query.page(), query.typed("path"));
        if (bar.version().equals(query.typed("seen"))) {
            ctx.status(HttpStatus.NO_CONTENT); // htmx keeps what it shows
        } else {
            pages.render(ctx, "demobar.jte", bar);
        }
    }

    /** That page is a static file, and does not use the layout. */
    private void addBarToApiReference(Context ctx) {
        if (TourAccess.tourOf(ctx) != null && ctx.status() == HttpStatus.OK) {
            Page page = pages.page(ctx);
            String styles = "<link rel=\"stylesheet\" href=\"" + page.base() + "/assets/css/demo.css\">";
            ctx.html(Objects.requireNonNullElse(ctx.result(), "")
                    .replace("</head>", styles + "</head>")
                    .replace("<body>", "<body>" + Pages.html("demobar.jte", DemoBar.of(page, "/docs"))));
        }
    }
}
