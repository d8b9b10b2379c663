package dev.bookpost.http.studio.pages.account;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.studio.member.Members.Session;
import dev.bookpost.application.studio.member.Profile;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.http.server.LimitedMembers;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.Pages;
import dev.bookpost.http.studio.pages.Pages.Message;
import dev.bookpost.http.studio.pages.RepeatedForms;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Signing up, in and out. */
public record SignInPages(Pages pages, LimitedMembers limited) {

    /** Of this site. Browsers take {@code //evil.example} and {@code /\evil.example} for another one. */
    static final Pattern PATH = Pattern.compile("/\\w\\p{Graph}*");

    private static final int MAX_RETURN_PATH = 2_000;

    public void addTo(RoutesConfig routes) {
        routes.get("/sign-in", ctx -> {
            Refusal why = ctx.queryParam("signedOut") == null ? null : Refusal.because(Code.UNAUTHENTICATED, Form.SIGNED_OUT);
            pages.render(ctx, "signin.jte", new Form(pages.page(ctx), Map.of(), why));
        });
        routes.post("/sign-in", this::signIn);
        routes.get("/sign-out", ctx -> pages.render(ctx, "signout.jte", Form.of(pages.page(ctx), ctx)));
        routes.post("/sign-out", ctx -> {
            pages.signOut(ctx);
            pages.go(ctx, "/");
        });
    }

    private void signIn(Context ctx) {
        Form form = Form.of(pages.page(ctx), ctx);
        if (form.page().consoleOnly() && (form.isOfNewMember() || !form.typed("forgot").isEmpty())) {
            throw Refusal.notFound();
        }
        try {
            if (form.typed("forgot").isEmpty()) {
                String start = enter(ctx, form, null).member().role() == Role.MEMBER ? "/" : "/studio/day";
                String back = requireNonNullElse(ctx.queryParam("back"), "");
                pages.go(ctx, PATH.matcher(back).matches() ? back : start);
            } else {
                limited.forgotPassword(ctx, form.typed("email"), returnPath(ctx).orElse(null));
                pages.render(ctx, "message.jte", new Message(form.page(), form.page().text("forgot.done"), false));
            }
        } catch (Refusal refusal) {
            pages.render(ctx, "signin.jte", form.refused(ctx, refusal));
        }
    }

    /** @param signedUp this request created the account */
    public record Arrival(Member member, boolean signedUp) {}

    /**
     * Signs in the person who filled in this form. New members get an account first.
     *
     * @param welcomeAt when a new member's welcome email is due, or null for at once
     */
    public Arrival enter(Context ctx, Form form, Instant welcomeAt) {
        boolean signedUp = false;
        String email = form.typed("email");
        String password = form.typed(form.isOfNewMember() ? "newPassword" : "password");
        if (form.isOfNewMember()) {
            String locale = form.page().texts().locale().toLanguageTag();
            try {
                limited.signUp(ctx, email, password, new Profile(
                        form.typed("name"), form.typedOr("phone", null), locale, null, null), welcomeAt);
                signedUp = true;
            } catch (Refusal refusal) {
                if (refusal.code() != Code.EMAIL_TAKEN) {
                    throw refusal;
                } // who pressed the button twice has an account by now, with this password
            }
        }
        if (!form.page().consoleOnly() && pages.useCases().members().hasNoPassword(email)) {
            limited.offerFirstPassword(ctx, email, returnPath(ctx).orElse("/"));
            RepeatedForms.keepRefusal(ctx);
            throw new Refusal(Map.of("email", "fault.email.invited"));
        }
        Session session = limited.signIn(ctx, email, password);
        Member member = pages.useCases().accounts().adoptLanguage(session.member(), form.page().texts().locale());
        pages.signIn(ctx, new Session(member, session.token()));
        return new Arrival(member, signedUp);
    }

    /** Returns the page on which to continue after an emailed link: this one, or the one that led to the sign-in page. */
    private static Optional<String> returnPath(Context ctx) {
        String here = ctx.path() + (ctx.queryString() == null ? "" : "?" + ctx.queryString());
        if (ctx.formParam("start") != null) { // another time was chosen because the first was taken
            here = ctx.path() + "?start=" + Pages.encode(ctx.formParam("start")) + "&minutes=" + Pages.encode(
                    requireNonNullElse(ctx.formParam("minutes"), requireNonNullElse(ctx.queryParam("minutes"), "")));
        }
        String path = ctx.path().equals("/sign-in") ? requireNonNullElse(ctx.queryParam("back"), "") : here;
        return path.length() <= MAX_RETURN_PATH && PATH.matcher(path).matches() ? Optional.of(path) : Optional.empty();
    }
}
