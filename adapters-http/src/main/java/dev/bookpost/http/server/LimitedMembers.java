package dev.bookpost.http.server;

import dev.bookpost.application.studio.member.Accounts;
import dev.bookpost.application.studio.member.Members;
import dev.bookpost.application.studio.member.Members.Session;
import dev.bookpost.application.studio.member.Profile;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Token;
import dev.bookpost.http.server.Limits.Limit;
import io.javalin.http.Context;
import java.time.Instant;
import java.util.function.Consumer;

/** What strangers could abuse, as often as it is allowed. The API and the pages both come here. */
public record LimitedMembers(Members members, Accounts accounts, Limits limits) {

    /** @param welcomeAt when the email that asks to confirm the address is due, or null for at once */
    public Member signUp(Context ctx, String email, String password, Profile profile, Instant welcomeAt) {
        limits.count(ctx, Limit.SIGN_UPS);
        return limits.countMail(ctx, email, () -> members.signUp(email, password, profile, welcomeAt));
    }

    public Session signIn(Context ctx, String email, String password) {
        return limits.countIfWrongPassword(ctx, mailbox(email), () -> members.signIn(email, password, ctx.userAgent()));
    }

    /** Limits attempts, so that a confirmation link cannot be used to guess the current password. */
    public void confirm(Context ctx, String token, String session, String newPassword, String currentPassword) {
        if (currentPassword == null) {
            members.confirm(token, session, newPassword, null);
        } else {
            Member member = members.read(Token.Purpose.CONFIRM, token).member();
            withPassword(ctx, member, () -> members.confirm(token, session, newPassword, currentPassword));
        }
    }

    /** @param returnPath the page to continue on after the reset, or null */
    public void forgotPassword(Context ctx, String email, String returnPath) {
        limits.countMail(ctx, email, () -> {
            members.forgotPassword(email, returnPath);
            return null;
        });
    }

    public void offerFirstPassword(Context ctx, String email, String returnPath) {
        limits.countMail(ctx, email, () -> {
            members.offerFirstPassword(email, returnPath);
            return null;
        });
    }

    /** It can rewrite every reminder of the member. */
    public Member change(Context ctx, Member member, Profile profile) {
        return change(ctx, member, profile, present -> {});
    }

    public Member change(Context ctx, Member member, Profile profile, Consumer<Member> check) {
        limits.countBooking(ctx, member, false);
        return accounts.change(member, profile, check);
    }

    public void changeEmail(Context ctx, Member member, String email, String password) {
        limits.countMail(ctx, email, () -> {
            withPassword(ctx, member, () -> accounts.changeEmail(member, email, password));
            return null;
        });
    }

    /** @param session the only one that stays */
    public void changePassword(Context ctx, Member member, String session, String password, String newPassword) {
        withPassword(ctx, member, () -> accounts.changePassword(member, session, password, newPassword));
    }

    public void erase(Context ctx, Member member, String password) {
        withPassword(ctx, member, () -> accounts.erase(member, password));
    }

    /** Who has a stolen session must not be able to guess the password. */
    private void withPassword(Context ctx, Member member, Runnable work) {
        limits.countIfWrongPassword(ctx, member.email().value(), () -> {
            work.run();
            return null;
        });
    }

    /** {@code ann+1@} and {@code ann+2@} are one. */
    static String mailbox(String email) {
        return EmailAddress.parse(email).map(EmailAddress::value).orElse("").replaceFirst("[+][^@]*", "");
    }
}
