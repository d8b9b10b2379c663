package dev.bookpost.http.studio.api;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.studio.UseCases;
import dev.bookpost.application.studio.member.Members.Session;
import dev.bookpost.application.studio.member.Profile;
import dev.bookpost.application.studio.memberdirectory.MemberDirectory;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.http.server.LimitedMembers;
import dev.bookpost.http.server.ListFilters;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Instant;
import java.util.Locale;
import java.util.UUID;

public record MemberApi(UseCases useCases, LimitedMembers limited) {

    record SignUp(
            String email, String name, String password, String phone, String locale, String timeZone,
            Boolean emailConfirmed) {}

    record SignIn(String email, String password) {}

    record SessionJson(String token, Instant expiresAt, MemberJson member) {}

    record Confirmation(String token, String password, String currentPassword) {}

    record Reset(String token, String password) {}

    record Changes(String name, String phone, String locale, String timeZone, Boolean reminders) {}

    record NewPassword(String password, String newPassword) {}

    /** @param phone null: the reader may not see it */
    public record MemberJson(
            UUID id, String email, String name, String phone, String locale, String timeZone, String role,
            boolean emailConfirmed, boolean reminders) {

        public static MemberJson of(Member member, String phone) {
            return new MemberJson(
                    member.id(), member.emailText(), member.name(), phone, member.locale().toLanguageTag(),
                    member.zone().getId(), member.role().name().toLowerCase(Locale.ROOT),
                    member.emailConfirmed(), member.reminders());
        }
    }

    public void addTo(RoutesConfig routes) {
        routes.post("/api/members", this::signUp);
        routes.post("/api/members/confirm", ctx -> {
            Confirmation body = new Request(ctx).body(Confirmation.class);
            String token = requireNonNullElse(body.token(), "");
            limited.confirm(ctx, token, new Request(ctx).token(), body.password(), body.currentPassword());
            ctx.status(204);
        });
        routes.post("/api/members/forgot", ctx -> {
            limited.forgotPassword(ctx, requireNonNullElse(new Request(ctx).body(SignIn.class).email(), ""), null);
            ctx.status(202);
        });
        routes.post("/api/members/reset", ctx -> {
            Reset body = new Request(ctx).body(Reset.class);
            useCases.members().resetPassword(requireNonNullElse(body.token(), ""), requireNonNullElse(body.password(), ""));
            ctx.status(204);
        });
        routes.post("/api/sessions", this::signIn);
        routes.delete("/api/sessions/current", ctx -> {
            useCases.members().signOut(new Request(ctx).token());
            ctx.status(204);
        });

        routes.get("/api/members/me", ctx -> ctx.json(own(caller(ctx))));
        routes.patch("/api/members/me", this::change);
        routes.delete("/api/members/me", ctx -> {
            limited.erase(ctx, caller(ctx), requireNonNullElse(new Request(ctx).body(SignIn.class).password(), ""));
            ctx.status(204);
        });
        routes.post("/api/members/me/confirmation", this::resendConfirmation);
        routes.put("/api/members/me/email", this::changeEmail);
        routes.put("/api/members/me/password", this::changePassword);
        routes.get("/api/members/me/mails", ctx -> {
            Member member = caller(ctx);
            ctx.json(MailJson.page(
                    member, useCases.accounts().mails(member, new Request(ctx).longPage()), useCases.deliveries()));
        });

        routes.get("/api/members", ctx -> ctx.json(useCases.memberList()
                .page(caller(ctx), new ListFilters(ctx).members(), new Request(ctx).page())
                .map(member -> MemberJson.of(member, member.phone()))));
        routes.delete("/api/members/{id}", ctx -> {
            useCases.accounts().erase(caller(ctx), Request.id(ctx));
            ctx.status(204);
        });
    }

    /** Without a password it is an invitation, which only operators can make. */
    private void signUp(Context ctx) {
        Request request = new Request(ctx);
        SignUp body = request.body(SignUp.class);
        Profile profile = new Profile(body.name(), body.phone(), body.locale(), body.timeZone(), null);
        String email = requireNonNullElse(body.email(), "");
        boolean byStaff = body.password() == null && !request.token().isEmpty();
        boolean confirmed = parseEmailConfirmed(body.emailConfirmed());
        new Faults().unless(byStaff || !confirmed, "emailConfirmed", "fault.confirmed.sign-up").refuse();
        Member member = byStaff
                ? addByStaff(request, email, profile, confirmed)
                : limited.signUp(ctx, email, requireNonNullElse(body.password(), ""), profile, null);
        ctx.status(201).json(MemberJson.of(member, null));
    }

    /** Reads the optional field {@code emailConfirmed}. False is refused, because a confirmation cannot be undone. */
    static boolean parseEmailConfirmed(Boolean field) {
        new Faults().unless(field == null || field, "emailConfirmed", "fault.confirmed.false").refuse();
        return field != null;
    }

    private Member addByStaff(Request request, String email, Profile profile, boolean confirmed) {
        Member actor = request.member(useCases);
        if (confirmed) {
            return useCases.verifiedMembers().add(actor, email, profile);
        }
        MemberDirectory directory = useCases.directory();
        if (email.isBlank()) {
            return request.markIfReplay(directory.add(actor, email, profile, request.key()));
        }
        Member invited = useCases.members().invite(actor, email, profile);
        request.countInvitation(limited.limits(), email);
        return invited;
    }

    private void signIn(Context ctx) {
        SignIn body = new Request(ctx).body(SignIn.class);
        Session session = limited.signIn(
                ctx, requireNonNullElse(body.email(), ""), requireNonNullElse(body.password(), ""));
        ctx.status(201).json(new SessionJson(
                session.token().text(), session.token().expiresAt(), MemberJson.of(session.member(), null)));
    }

    private void change(Context ctx) {
        Member member = caller(ctx);
        Changes body = new Request(ctx).body(Changes.class);
        Profile profile = new Profile(body.name(), body.phone(), body.locale(), body.timeZone(), body.reminders());
        ctx.json(own(limited.change(ctx, member, profile)));
    }

    private void resendConfirmation(Context ctx) {
        Member member = caller(ctx);
        if (member.emailConfirmed()) {
            ctx.status(202);
            return;
        }
        String address = useCases.newcomers().addressToConfirm(member).value();
        limited.limits().countMail(ctx, address, () -> {
            useCases.members().resendConfirmation(member);
            return ctx.status(202);
        });
    }

    private static MemberJson own(Member member) {
        return MemberJson.of(member, member.phone());
    }

    private void changeEmail(Context ctx) {
        Member member = caller(ctx);
        SignIn body = new Request(ctx).body(SignIn.class);
        limited.changeEmail(
                ctx, member, requireNonNullElse(body.email(), ""), requireNonNullElse(body.password(), ""));
        ctx.status(202);
    }

    private void changePassword(Context ctx) {
        Request request = new Request(ctx);
        Member member = caller(ctx);
        NewPassword body = request.body(NewPassword.class);
        limited.changePassword(
                ctx, member, request.token(), requireNonNullElse(body.password(), ""),
                requireNonNullElse(body.newPassword(), ""));
        ctx.status(204);
    }

    private Member caller(Context ctx) {
        return new Request(ctx).member(useCases);
    }
}
