package dev.bookpost.domain.studio.emails;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.member.Token;
import dev.bookpost.domain.studio.profile.MailWords;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.profile.Studio.Letterhead;
import dev.bookpost.domain.studio.text.Texts;
import java.time.Instant;
import java.util.Locale;

/** The mails about membership. They name nobody: a stranger may have typed the name, and the address. */
public final class MemberMails {

    public static final String WELCOME = "member-welcome";
    public static final String PASSWORD_RESET = "member-password-reset";
    public static final String EMAIL_CHANGE = "member-email-change";

    /** Two kinds have two texts. */
    public static final String INVITATION = "member-invitation";
    public static final String EMAIL_CHANGED = "member-email-changed";

    /**
     * @param text under which name the rest of its words stand in the catalogue
     * @param page where its button leads, with the token
     * @param token null: the mail only tells something
     */
    public record Contents(Letterhead studio, String text, MailWords words, String page, String token) {}

    private MemberMails() {}

    public static NewMail welcome(Member member, Studio studio, Token token) {
        return mail(WELCOME, WELCOME, member.email(), member, studio, "/confirm", token);
    }

    /** @param dueAt null to send it at once */
    public static NewMail welcome(Member member, Studio studio, Token token, Instant dueAt) {
        NewMail email = welcome(member, studio, token);
        return new NewMail(
                email.kind(), email.reference(), email.group(), email.recipient(), email.locale(), email.contents(),
                dueAt, email.expiresAt());
    }

    /** For somebody whom the studio has made a member. The page asks them for a password. */
    public static NewMail invitation(Member member, Studio studio, Token token) {
        return mail(WELCOME, INVITATION, member.email(), member, studio, "/confirm", token).asBulk();
    }

    /** For someone whom the studio had already added when they tried to sign up. They are waiting for it. */
    public static NewMail firstPassword(Member member, Studio studio, Token token) {
        return mail(PASSWORD_RESET, INVITATION, member.email(), member, studio, "/reset", token);
    }

    public static NewMail passwordReset(Member member, Studio studio, Token token) {
        return mail(PASSWORD_RESET, PASSWORD_RESET, member.email(), member, studio, "/reset", token);
    }

    public static NewMail emailChange(Member member, EmailAddress wanted, Studio studio, Token token) {
        return mail(EMAIL_CHANGE, EMAIL_CHANGE, wanted, member, studio, "/confirm", token);
    }

    /** To the address that the member had before. */
    public static NewMail emailChanged(Member before, Studio studio) {
        return mail(EMAIL_CHANGE, EMAIL_CHANGED, before.email(), before, studio, "/", null);
    }

    /** With a button that leads nowhere, to somebody who writes its words. */
    public static NewMail sample(String text, Studio studio, Member writer) {
        return mail(WELCOME, text, writer.email(), writer, studio, "/", null);
    }

    private static NewMail mail(
            String kind, String text, EmailAddress recipient, Member member, Studio studio, String page, Token token) {
        String secret = token == null ? null : token.text();
        Instant expiresAt = token == null ? null : token.expiresAt();
        boolean invitesStaff = text.equals(INVITATION) && token != null && member.role() != Role.MEMBER;
        MailWords words = invitesStaff ? staffInvitation(member) : studio.words(text, member.locale());
        if (text.equals(INVITATION) && token != null) {
            words = withLinkLifetime(words, kind, member.locale());
        }
        Contents contents = new Contents(studio.letterhead(member.locale()), text, words, page, secret);
        return new NewMail(kind, member.id(), null, recipient, member.locale(), contents, null, expiresAt);
    }

    /** The studio's own invitation is written for members, so staff get a standard one that names their role. */
    private static MailWords staffInvitation(Member staff) {
        Texts texts = new Texts(staff.locale());
        MailWords usual = MailWords.usual(INVITATION, texts);
        String text = texts.get("staff.invitation", "{studio}", texts.get("role." + staff.role()));
        return new MailWords(usual.subject(), text, usual.second());
    }

    /** Adds to an invitation how long its link works, which depends on the kind of email that carries it. */
    private static MailWords withLinkLifetime(MailWords words, String kind, Locale locale) {
        String key = kind.equals(PASSWORD_RESET) ? "member-invitation.hour" : "member-invitation.week";
        return new MailWords(words.subject(), words.first(), (words.second() + " " + new Texts(locale).get(key)).strip());
    }
}
