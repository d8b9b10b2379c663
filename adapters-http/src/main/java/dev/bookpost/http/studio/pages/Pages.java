package dev.bookpost.http.studio.pages;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.studio.UseCases;
import dev.bookpost.application.studio.member.Members.Session;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.profile.Studio.Brand;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.text.Localized;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.http.server.ConsoleOnly;
import dev.bookpost.http.server.HttpSettings;
import dev.bookpost.http.server.LimitedMembers;
import dev.bookpost.http.server.Problem;
import dev.bookpost.http.server.RequestKind;
import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import io.javalin.http.Context;
import io.javalin.http.Cookie;
import io.javalin.http.HandlerType;
import io.javalin.http.HttpStatus;
import io.javalin.http.SameSite;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What all pages share: the visitor's session and language, and the templates. */
public record Pages(UseCases useCases, HttpSettings settings, LimitedMembers limited) {

    private static final String HTML = "text/html; charset=utf-8";
    private static final String SESSION = "session";
    private static final String LANGUAGE = "language";
    private static final Duration YEAR = Duration.ofDays(365);
    private static final Set<HandlerType> READING = Set.of(HandlerType.GET, HandlerType.HEAD);
    private static final Studio UNKNOWN = new Studio(
            Localized.NONE, Localized.NONE, Localized.NONE, "", null, ZoneOffset.UTC, List.of(), Brand.USUAL);

    private static final TemplateEngine TEMPLATES =
            TemplateEngine.createPrecompiled(null, ContentType.Html, null, "dev.bookpost.http.templates");

    /** @param signIn offers that to whoever is not signed in */
    public record Message(Page page, String text, boolean signIn) {}

    /** @param back the page to return to after signing in as someone else */
    public record Forbidden(Page page, String text, String back) {}

    /** Who has to sign in first comes back afterwards. */
    public void refuse(Context ctx, Refusal refusal) {
        if (refusal.code() == Code.UNAUTHENTICATED && ctx.header("HX-Request") != null) {
            ctx.header("HX-Refresh", "true"); // the whole page has to go there
            return;
        }
        if (refusal.code() == Code.UNAUTHENTICATED) {
            askToSignIn(ctx, pathAndQuery(ctx));
            return;
        }
        boolean isOverloaded = Problem.status(refusal.code()) >= 500 || refusal.code() == Code.TOO_MANY_REQUESTS;
        Page page = isOverloaded ? page(ctx, UNKNOWN, Optional.empty()) : page(ctx); // which asks the database
        if (refusal.code() == Code.FORBIDDEN && READING.contains(ctx.method()) && page.member().isPresent()) {
            render(ctx, "forbidden.jte", new Forbidden(page, page.texts().fault(refusal.detail()), pathAndQuery(ctx)));
            return;
        }
        String key = refusal.faults().isEmpty()
                ? refusal.detail()
                : refusal.faults().values().iterator().next();
        render(ctx, "message.jte", new Message(page, page.texts().fault(key), refusal.faults().containsKey("token")));
    }

    /** The sender of a form is told that it was not saved. She comes back with a GET, so every form's path must answer one. */
    public void askToSignIn(Context ctx, String back) {
        RepeatedForms.keepNothing(ctx);
        go(ctx, "/sign-in?back=" + encode(back) + (READING.contains(ctx.method()) ? "" : "&signedOut=1"));
    }

    private static String pathAndQuery(Context ctx) {
        return ctx.path() + (ctx.queryString() == null ? "" : "?" + ctx.queryString());
    }

    public static String encode(String parameter) {
        return URLEncoder.encode(parameter, StandardCharsets.UTF_8);
    }

    /** Mails bring their own styles, and strangers have a hand in them: nothing in this answer can run. */
    public void showMail(Context ctx, Page page, String html) {
        ctx.contentType(HTML).result(html.replace("cid:logo.png", page.logo()));
        ctx.header(
                "Content-Security-Policy",
                "sandbox allow-popups allow-same-origin; " // preview.js writes into it
                        + "default-src 'none'; style-src 'unsafe-inline'; img-src 'self'; frame-ancestors 'self'");
    }

    /** To another page, so that reloading it sends no form again. */
    public void go(Context ctx, String path) {
        language(ctx); // keeps the one that a link has chosen
        ctx.redirect(settings.basePath() + path, HttpStatus.SEE_OTHER);
    }

    /** To what a form has booked. If that was cancelled since, an old form came back, which can book again. */
    public void go(Context ctx, Booking booked) {
        if (!booked.state().isLive()) {
            throw new Refusal(Code.IDEMPOTENCY_CONFLICT);
        }
        go(ctx, "/bookings/" + booked.id());
    }

    public void render(Context ctx, String template, Record model) {
        ctx.contentType(HTML).result(html(template, model));
    }

    public static String html(String template, Record model) {
        StringOutput html = new StringOutput();
        TEMPLATES.render(template, model, html);
        return RepeatedForms.mark(html.toString());
    }

    public Page page(Context ctx) {
        return page(ctx, useCases.resources().studio(), useCases.members().findBySession(session(ctx)));
    }

    /** @throws Refusal if nobody is signed in */
    public Member member(Page page) {
        return page.member().orElseThrow(() -> new Refusal(Code.UNAUTHENTICATED));
    }

    Page page(Context ctx, Studio studio, Optional<Member> member) {
        Texts texts = new Texts(language(ctx));
        String query = requireNonNullElse(ctx.queryString(), "").replaceAll("(^|&)language=[^&]*", "").replaceFirst("^&", "");
        return new Page(
                studio, member, texts, useCases.clock().instant(), settings.publicUrl(), settings.basePath(), ctx.path(),
                ctx.path() + (query.isEmpty() ? "" : "?" + query),
                ctx.attribute(ConsoleOnly.ATTRIBUTE) != null, useCases,
                studio.equals(UNKNOWN) ? null : TourAccess.tourOf(ctx));
    }

    public void signIn(Context ctx, Session session) {
        Duration lifetime = Duration.between(useCases.clock().instant(), session.token().expiresAt());
        setCookie(ctx, SESSION, session.token().text(), lifetime);
        RepeatedForms.changeSession(ctx, session.token().text(), session.member().id());
        keepLanguage(ctx, session.member().locale());
    }

    /** Sets the language of this browser's pages. */
    public void keepLanguage(Context ctx, Locale locale) {
        setCookie(ctx, LANGUAGE, locale.getLanguage(), YEAR);
    }

    /** Returns the page's language, unless that is English only because the browser asks for none that we have. */
    public Optional<Locale> wantedLanguage(Context ctx) {
        Locale shown = language(ctx);
        boolean isWanted = ctx.queryParam(LANGUAGE) != null
                || cookie(ctx, LANGUAGE) != null
                || requireNonNullElse(ctx.header("Accept-Language"), "").contains(shown.getLanguage());
        return isWanted ? Optional.of(shown) : Optional.empty();
    }

    public void signOut(Context ctx) {
        Stream.of(session(ctx), unprefixedSession(ctx)).distinct().forEach(useCases.members()::signOut);
        setCookie(ctx, SESSION, "", Duration.ZERO);
        RepeatedForms.changeSession(ctx, "", null);
    }

    /** Empty if the visitor has none. */
    public String session(Context ctx) {
        return requireNonNullElse(cookie(ctx, SESSION), unprefixedSession(ctx));
    }

    /**
     * Pages trust a cookie, which browsers may also send when another site posts a form here. Mail programs may post to
     * {@code /unsubscribe}, which trusts the token alone.
     */
    public void refuseOtherSites(Context ctx) {
        boolean trustsCookie = RequestKind.isPage(ctx) && !ctx.path().equals("/unsubscribe");
        if (trustsCookie && !READING.contains(ctx.method()) && !isFromThisSite(ctx)) {
            throw new Refusal(Code.FORBIDDEN);
        }
    }

    private boolean isFromThisSite(Context ctx) {
        String site = ctx.header("Sec-Fetch-Site");
        String origin = ctx.header("Origin");
        return site != null
                ? site.equals("same-origin") || site.equals("none")
                : origin == null || origin.endsWith("://" + ctx.host())
                        || (settings.publicUrl() + "/").startsWith(origin + "/");
    }

    /** As chosen by a link, now or before, else as the browser asks. */
    private Locale language(Context ctx) {
        String chosen = ctx.queryParam(LANGUAGE);
        if (chosen != null) {
            Locale locale = Texts.bestOf(chosen);
            if (ctx.header("HX-Request") == null) { // a tab that refreshes itself chooses nothing
                keepLanguage(ctx, locale);
            }
            return locale;
        }
        String kept = cookie(ctx, LANGUAGE);
        return Texts.bestOf(kept != null ? kept : requireNonNullElse(ctx.header("Accept-Language"), "en"));
    }

    public void setCookie(Context ctx, String name, String value, Duration lifetime) {
        if (RequestKind.isEmbedded(ctx.path())) {
            return;
        }
        int seconds = (int) lifetime.toSeconds();
        String path = settings.basePath().isEmpty() ? "/" : settings.basePath();
        ctx.cookie(new Cookie(cookieName(name), value, path, seconds, settings.https(), true, null, SameSite.LAX));
    }

    public String cookie(Context ctx, String name) {
        return readCookie(ctx, cookieName(name));
    }

    private static String readCookie(Context ctx, String fullName) {
        return RequestKind.isEmbedded(ctx.path()) ? null : ctx.cookie(fullName);
    }

    /** Under a path prefix we share the host with another site, whose cookies the browser also sends to us. */
    private String cookieName(String name) {
        return settings.basePath().isEmpty() ? name : "bookpost_" + name;
    }

    /** Earlier releases used this name under a path prefix too, and their sessions stay valid. */
    private static String unprefixedSession(Context ctx) {
        return requireNonNullElse(readCookie(ctx, SESSION), "");
    }
}
