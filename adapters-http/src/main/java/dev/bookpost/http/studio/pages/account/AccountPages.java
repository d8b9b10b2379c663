package dev.bookpost.http.studio.pages.account;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.studio.member.Profile;
import dev.bookpost.domain.studio.apitoken.ApiToken;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.MemberRepository.Login;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.http.server.LimitedMembers;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.Look;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.Pages;
import dev.bookpost.http.studio.pages.Pages.Message;
import dev.bookpost.http.studio.pages.PassRow;
import dev.bookpost.http.studio.pages.SavedValues;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What members change about themselves: one page with a form for each part. */
public record AccountPages(Pages pages, LimitedMembers limited) {

    /** By which they can be told; some name others, too. */
    private static final List<String> BROWSERS = List.of(
            "Edg", "SamsungBrowser", "KAKAOTALK", "NAVER", "Firefox", "FxiOS", "CriOS", "Chrome", "Safari");
    private static final List<String> SYSTEMS = List.of("iPhone", "iPad", "Android", "Windows", "Mac", "Linux");

    public void addTo(RoutesConfig routes) {
        routes.get("/account", ctx -> show(ctx, Form.of(pages.page(ctx), ctx)));
        routes.post("/account", this::change);
        new LanguageForm(pages).addTo(routes);
    }

    /**
     * @param form the one that was sent; the others are as they were
     * @param refusedByMailbox the latest mail
     * @param done which part was changed just now; may be empty
     * @param ahead how many bookings would go with the account
     */
    public record Account(
            Form form, Member member, boolean refusedByMailbox, String done, long ahead, int unusedVisits,
            List<Login> logins, List<String> apiTokens, String addressToConfirm) {

        /** Whether a link has been sent to a new address, or to one that was never confirmed. */
        public boolean awaitsConfirmation() {
            return !member.emailConfirmed() || !addressToConfirm.equals(member.email().value());
        }

        public SavedValues savedProfile() {
            return profile(form.page(), member);
        }

        public SavedValues savedReminders() {
            return reminders(form.page(), member);
        }

        public String doneKey() {
            return done.equals("email") && !member.emailConfirmed() ? "done.ownLink" : "account." + done + ".done";
        }

        /** Such as {@code Chrome on Windows}. */
        public String device(Login login) {
            return form.page().text("device", name(login, BROWSERS, "program"), name(login, SYSTEMS, "system"));
        }

        private String name(Login login, List<String> marks, String other) {
            String program = requireNonNullElse(login.program(), "");
            return form.page().text("device." + marks.stream().filter(program::contains).findFirst().orElse(other));
        }

        /** @param part the value of its button */
        public Form part(String part) {
            return form.typed("part").equals(part) ? form : new Form(form.page(), Map.of(), null);
        }
    }

    private static SavedValues profile(Page page, Member member) {
        return new SavedValues(page, "profile").profileOf(member).field("timeZone", page.text("setting.timeZone"), member.zone());
    }

    private static SavedValues reminders(Page page, Member member) {
        return new SavedValues(page, "reminders").checkbox("reminders", page.text("account.reminders"), member.reminders());
    }

    private void show(Context ctx, Form form) {
        Member member = pages.member(form.page());
        long ahead = pages.useCases().bookings().upcoming(member).size();
        boolean refused = pages.useCases().accounts().latestMails(member).stream()
                .map(mail -> Look.of(mail, form.page().now()))
                .filter(EnumSet.of(Look.SENT, Look.REFUSED)::contains)
                .findFirst()
                .equals(Optional.of(Look.REFUSED));
        String done = form.refusal() != null ? "" : requireNonNullElse(ctx.queryParam("done"), "");
        List<Login> logins = pages.useCases().accounts().logins(member, pages.session(ctx));
        int unusedVisits = PassRow.unused(PassRow.of(pages, form.page(), member));
        List<String> apiTokens =
                pages.useCases().apiTokens().ownedBy(member).stream().map(ApiToken::name).toList();
        pages.render(ctx, "account.jte", new Account(
                form, member, refused, done, ahead, unusedVisits, logins, apiTokens,
                pages.useCases().newcomers().addressToConfirm(member).value()));
    }

    private void change(Context ctx) {
        Page page = pages.page(ctx);
        Member member = pages.member(page);
        Form form = Form.of(page, ctx);
        String part = form.typed("part");
        String password = form.typed("password");
        try {
            switch (part) {
                case "profile" -> limited.change(ctx, member, new Profile(
                        form.typed("name"), form.typedOr("phone", null), form.typed("locale"),
                        form.typed("timeZone"), null), present -> profile(page, present).requireSeen(form));
                case "reminders" -> limited.change(ctx, member, new Profile(
                        null, null, null, null, !form.typed("reminders").isEmpty()),
                        present -> reminders(page, present).requireSeen(form));
                case "email" -> limited.changeEmail(ctx, member, form.typed("email"), password);
                case "password" -> limited.changePassword(
                        ctx, member, pages.session(ctx), password, form.typed("newPassword"));
                case "logins" -> pages.useCases().accounts().signOutElsewhere(member, pages.session(ctx));
                case "erase" -> limited.erase(ctx, member, password);
                default -> throw new Refusal(Code.INVALID_REQUEST);
            }
        } catch (Refusal refusal) {
            show(ctx, form.refused(ctx, refusal));
            return;
        }
        if (part.equals("erase")) {
            pages.signOut(ctx);
            pages.render(ctx, "message.jte", new Message(pages.page(ctx), page.text("erase.done"), false));
        } else {
            if (part.equals("profile")) {
                pages.keepLanguage(ctx, Texts.bestOf(form.typed("locale")));
            }
            pages.go(ctx, "/account?done=" + part);
        }
    }
}
