package dev.bookpost.tests.resend;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What should be true of each email, worked out from the operators' actions alone. */
final class LossModel {

    enum Fate {
        QUEUED,
        SENT,
        UNDELIVERED,
        DEAD,
        DISCARDED,
        /** Its history has been deleted. */
        GONE
    }

    /** One email. Those with the same {@link #purpose} stand for one message to one person. */
    static final class Email {
        final UUID id;
        final String recipient;
        final String subject;
        final Email original;
        final UUID purpose;
        final boolean isSideCopy;

        Fate fate = Fate.QUEUED;
        String status = "";
        boolean isDismissed;
        boolean isErased;
        boolean isUncertain;
        boolean isGrouped;

        /** The next email of its group, or null. */
        Email follower;

        boolean hasContents = true;
        int day;

        Email(UUID id, String recipient, String subject, Email original, boolean repairs) {
            this.id = id;
            this.recipient = recipient;
            this.subject = subject;
            this.original = original;
            purpose = repairs ? original.purpose : id;
            isSideCopy = original != null && (!repairs || original.isSideCopy);
            isGrouped = repairs && original.isGrouped;
            follower = repairs ? original.follower : null;
        }

        void discard(int today) {
            fate = Fate.DISCARDED;
            day = today;
        }

        boolean descendsFrom(Set<UUID> purposes) {
            return purposes.contains(purpose) || (original != null && original.descendsFrom(purposes));
        }
    }

    final List<Email> emails = new ArrayList<>();

    Email add(Email email) {
        emails.add(email);
        return email;
    }

    List<Email> all(Predicate<Email> which) {
        return emails.stream()
                .filter(email -> email.fate != Fate.GONE && !email.isErased)
                .filter(which)
                .toList();
    }

    private boolean isLater(Email one, Email other) {
        return emails.indexOf(one) > emails.indexOf(other);
    }

    boolean isRepaired(Email email) {
        return emails.stream()
                .anyMatch(copy ->
                        copy.purpose.equals(email.purpose) && isLater(copy, email) && copy.fate != Fate.DISCARDED);
    }

    /** Whether its recipient has received the next email of its group, so that Resend all must skip it. */
    private boolean isOvertaken(Email email) {
        Email next = email.follower;
        return next != null && next.fate == Fate.SENT && !next.isErased && next.recipient.equals(email.recipient);
    }

    boolean canBeResent(Email email) {
        return email.hasContents && !email.isSideCopy && !email.isUncertain && !isOvertaken(email);
    }

    boolean isOpen(Email email) {
        return email.fate == Fate.UNDELIVERED && !email.isErased && !email.isDismissed && !isRepaired(email);
    }

    void erase(String address, int today) {
        List<Email> own = all(email -> email.recipient.equals(address));
        Set<UUID> purposes = own.stream().map(email -> email.purpose).collect(Collectors.toSet());
        own.forEach(email -> email.isErased = true);
        for (Email relative : all(email -> email.descendsFrom(purposes))) {
            boolean isUnfinished = relative.fate == Fate.QUEUED || relative.fate == Fate.DEAD;
            boolean isLaterCorrection = purposes.contains(relative.purpose)
                    && own.stream()
                            .noneMatch(erased -> erased.purpose.equals(relative.purpose) && isLater(erased, relative));
            if (isUnfinished && !isLaterCorrection) {
                relative.discard(today);
            }
            relative.hasContents &= isUnfinished && isLaterCorrection;
        }
    }
}
