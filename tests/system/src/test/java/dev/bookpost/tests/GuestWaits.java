package dev.bookpost.tests;

import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.domain.outbox.Mail;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Counts how many strangers' emails are claimed while each guest's email waits in {@link StrangersTest}. */
final class GuestWaits implements DispatchObserver {
    private final Map<String, Integer> countAtEnqueue = new HashMap<>();
    private final Map<String, Integer> countAtLastClaim = new HashMap<>();
    private int strangerClaims;

    synchronized void afterEnqueue(String guest) {
        countAtEnqueue.put(guest, strangerClaims);
    }

    @Override
    public synchronized void claimed(Collection<Mail> mails, Duration time) {
        for (Mail mail : mails) {
            if (mail.recipient().startsWith("stranger")) {
                strangerClaims++;
            } else {
                countAtLastClaim.put(mail.recipient(), strangerClaims);
            }
        }
    }

    /** Returns a count for each guest. Throws if a guest's email was never claimed. */
    synchronized List<Integer> strangersAhead() {
        return countAtEnqueue.keySet().stream()
                .map(guest -> countAtLastClaim.get(guest) - countAtEnqueue.get(guest))
                .toList();
    }
}
