package dev.bookpost.domain.studio.member;

import dev.bookpost.domain.outbox.EmailAddress;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;

/**
 * @param emailConfirmed the member has shown that the mailbox is theirs; before that, whatever they typed may come from
 *     a stranger and stands in no mail
 * @param phone for the studio only; may be empty
 * @param reminders whether they want a mail before each booking
 */
public record Member(
        UUID id, EmailAddress email, boolean emailConfirmed, String name, String phone, Locale locale, ZoneId zone,
        Role role, boolean reminders) {

    /** Erased members keep a placeholder address in this domain, so nobody can register one. */
    public static final String ERASED_DOMAIN = "erased.invalid";

    /** Walk-ins and children have a placeholder address in this domain. Nothing is ever sent to it. */
    public static final String NO_EMAIL_DOMAIN = "no-email.invalid";

    /** Parses an address for an account. The result is empty if it is invalid or reserved. */
    public static Optional<EmailAddress> parseAddress(String typed) {
        return EmailAddress.parse(typed)
                .filter(address -> !List.of(ERASED_DOMAIN, NO_EMAIL_DOMAIN).contains(address.domain()));
    }

    /** A new one, of whom nothing else is known. */
    public static Member of(EmailAddress email, ZoneId zone) {
        String name = email.value().substring(0, email.value().indexOf('@'));
        return new Member(UUID.randomUUID(), email, false, name, "", Locale.ENGLISH, zone, Role.MEMBER, true);
    }

    public boolean hasConfirmed(EmailAddress address) {
        return emailConfirmed && email.equals(address);
    }

    public Member withConfirmed(EmailAddress address) {
        return new Member(id, address, true, name, phone, locale, zone, role, reminders);
    }

    public Member withRole(Role newRole) {
        return new Member(id, email, emailConfirmed, name, phone, locale, zone, newRole, reminders);
    }

    public Member withLocale(Locale chosen) {
        return new Member(id, email, emailConfirmed, name, phone, chosen, zone, role, reminders);
    }

    public Member withZone(ZoneId chosen) {
        return new Member(id, email, emailConfirmed, name, phone, locale, chosen, role, reminders);
    }

    /** Returns the placeholder for a member who has no email address. */
    public static EmailAddress noEmail(UUID unique) {
        return new EmailAddress(unique + "@" + NO_EMAIL_DOMAIN);
    }

    public boolean hasEmail() {
        return !email.domain().equals(NO_EMAIL_DOMAIN) && !email.domain().equals(ERASED_DOMAIN);
    }

    /** Returns the address for display, or an empty string if the member has none. */
    public String emailText() {
        return hasEmail() ? email.value() : "";
    }

    public Member withUnconfirmed(EmailAddress address) {
        return new Member(id, address, false, name, phone, locale, zone, role, reminders);
    }
}
