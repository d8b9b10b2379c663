package dev.bookpost.domain.outbox.bounces;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.Suppression;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Explains and unblocks suppressed addresses, inside an open transaction. */
@NullMarked
public interface SuppressionRepository {

    /** Returns the suppressed addresses, in alphabetical order. */
    Page<Suppression> list(Page.Request page);

    /** Returns the suppressed addresses that contain this text in lower case, in alphabetical order. */
    Page<SuppressedAddress> search(String text, Page.Request page);

    /** Unblocks one address, and returns whether it was suppressed. */
    boolean liftOne(String address);

    /** Returns those of the addresses that are suppressed. */
    List<SuppressedAddress> among(Collection<String> addresses);

    /**
     * Returns the addresses that a refusal or a stored bounce suppressed in this period, in alphabetical order. It leaves out
     * those that have complained, and those on a provider's list, because a complaint may have put them there.
     */
    List<String> unblockable(Instant since, Instant upTo, String afterAddress, int limit);

    /** Unblocks these addresses. */
    void lift(List<String> addresses);

    /** Unblocks the recipients of these dead emails, unless a bounce or a provider suppressed them. Returns how many. */
    int liftRefusals(Collection<UUID> emailIds);
}
