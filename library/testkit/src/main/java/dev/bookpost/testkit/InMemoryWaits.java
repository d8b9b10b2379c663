package dev.bookpost.testkit;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.store.WaitRepository;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Wakes the held emails of an {@link InMemoryOutbox}.
 *
 * @param parties the party of each email that has a mark
 */
@NullMarked
record InMemoryWaits(InMemoryOutbox outbox, Map<UUID, Integer> parties) implements WaitRepository {

    @Override
    public Map<UUID, Position> positionsOf(Collection<UUID> ids) {
        return ids.stream().collect(Collectors.toMap(id -> id, outbox::positionOf));
    }

    @Override
    public void save(Collection<Mail> mails, Wait wait) {
        outbox.save(mails);
        mails.forEach(mail -> parties.put(mail.id(), wait.party()));
    }

    @Override
    public int wake(int firstParty, int lastParty, int limit) {
        List<Mail> woken = parties.entrySet().stream()
                .filter(mark -> mark.getValue() >= firstParty && mark.getValue() <= lastParty)
                .map(mark -> outbox.get(mark.getKey()))
                .filter(mail -> mail.progress().state() == MailState.PENDING
                        && outbox.nextAttemptAt(mail.id()).isAfter(outbox.now()))
                .limit(limit)
                .map(mail -> mail.with(mail.progress().waitingFor(Duration.ZERO)))
                .toList();
        save(woken, Wait.NONE);
        return woken.size();
    }

    @Override
    public List<Mail> lockExpired(int limit) {
        return outbox.unfinished()
                .filter(mail ->
                        mail.isExpired() && !mail.isLeased() && mail.progress().state() != MailState.DEAD)
                .limit(limit)
                .toList();
    }
}
