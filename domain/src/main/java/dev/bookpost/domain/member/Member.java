package dev.bookpost.domain.member;

import dev.bookpost.domain.outbox.EmailAddress;
import java.time.ZoneId;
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

    /** Parses an address for an account. The result is empty if it is invalid or reserved. */
    public static Optional<EmailAddress> parseAddress(String typed) {
        return EmailAddress.parse(typed).filter(address -> !address.domain().equals(ERASED_DOMAIN));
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
}
