package dev.bookpost.domain.studio.member;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads and writes many members at once. */
@NullMarked
public interface DirectoryRepository {
    /** Returns members by name, without erased ones. A blank query matches everyone. */
    List<Member> byName(String query, int offset, int limit);

    List<Member> all();

    List<Member> staff();

    Map<UUID, Member> byId(Collection<UUID> ids);
    /** Adds members without passwords and returns how many had an address that was still free. */
    int addAll(List<Member> members);
    /**
     * Saves names, phone numbers and languages, and the addresses of members who had none. Their reminders are
     * queued for rewriting.
     */
    void updateAll(List<Member> members, Instant now);

    /** Makes other imports, and nothing else, wait until the transaction ends. */
    void lockForImport();

    /** Returns the members who follow this one by name, or the first ones for null. */
    List<Member> after(@Nullable Member last, int limit);

    /** Spells a word as the search reads it: "Łukasz" is "lukasz". A word in another script stays as it is. It reads nothing. */
    String plainSpelling(String word);
}
