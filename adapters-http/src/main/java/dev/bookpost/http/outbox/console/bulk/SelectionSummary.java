package dev.bookpost.http.outbox.console.bulk;

import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.application.outbox.resend.ResendEmailsUseCase;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.bounces.SuppressedAddress;
import dev.bookpost.domain.outbox.resend.EmailOutline;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.http.outbox.console.visit.Visit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Groups the emails of a bulk action by cause, and then by subject or type, so that a few wrong ones stand out among many. Subjects
 * that differ only in their numbers, such as "Receipt 7" and "Receipt 8", form one group. It reads the emails one batch at a time.
 */
public final class SelectionSummary {

    private static final int MOST_GROUPS_PER_CAUSE = 20;
    private static final Pattern NUMBER = Pattern.compile("\\d+([.,:/-]\\d+)*");

    /**
     * One of the emails.
     *
     * @param cause in words; empty for a queued email
     * @param isLeftOut whether the action skips it unless the operator ticks the confirmation's box
     * @param isListed whether its own bounce shows that the provider has listed the address
     */
    record Item(EmailOutline email, String cause, boolean isLeftOut, boolean isListed) {}

    /**
     * Emails with the same cause, type and subject.
     *
     * @param title the first one's subject, or else its type
     * @param isMixed whether others have other numbers in their subjects
     */
    public record Group(String title, boolean isMixed, int emails, Instant first, Instant last) {
        private Group plus(Group other) {
            return new Group(
                    title,
                    isMixed || !title.equals(other.title()),
                    emails + other.emails(),
                    Collections.min(List.of(first, other.first())),
                    Collections.max(List.of(last, other.last())));
        }
    }

    /**
     * The emails with one cause.
     *
     * @param groups the largest ones
     * @param others the smaller groups, which are folded away
     */
    public record Cause(String name, int emails, List<Group> groups, List<Group> others) {

        public int otherEmails() {
            return count(others);
        }
    }

    private record Topic(String kind, String subjectWithoutNumbers) {}

    private final BulkForm form;
    private final Map<String, Map<Topic, Group>> byCause = new LinkedHashMap<>();
    private final List<Item> first = new ArrayList<>();
    private final List<EmailOutline> firstOvertaken = new ArrayList<>();
    private int emails;
    private int leftOut;
    private int overtaken;
    private int listed;
    private int complained;

    SelectionSummary(BulkForm form) {
        this.form = form;
    }

    void add(List<Item> batch) {
        Visit visit = form.visit();
        for (Item item : batch) {
            EmailOutline email = item.email();
            Optional<String> subject = subjectOf(email);
            String title = subject.orElseGet(() -> visit.words().title(email.kind()));
            String pattern = NUMBER.matcher(subject.orElse("")).replaceAll("#");
            byCause.computeIfAbsent(item.cause(), any -> new LinkedHashMap<>())
                    .merge(
                            new Topic(email.kind(), pattern),
                            new Group(title, false, 1, email.enqueuedAt(), email.enqueuedAt()),
                            Group::plus);
        }
        emails += batch.size();
        batch.stream().limit(ResendEmailsUseCase.MOST_CHECKED - first.size()).forEach(first::add);
        if (form.action().sends()) {
            countAddresses(batch);
            countOvertaken(batch.stream().map(Item::email).toList());
        }
        leftOut += (int) batch.stream().filter(Item::isLeftOut).count();
    }

    Optional<String> subjectOf(EmailOutline email) {
        return Optional.ofNullable(email.keptSubject())
                .flatMap(form.visit().host().preview()::readKeptSubject);
    }

    private void countAddresses(List<Item> batch) {
        Map<String, SuppressedAddress> suppressed = form.visit()
                .operations()
                .suppressed()
                .among(batch.stream().map(item -> item.email().recipient()).toList());
        for (Item item : batch) {
            SuppressedAddress address = suppressed.get(item.email().recipient());
            listed += item.isListed() || (address != null && address.isListed()) ? 1 : 0;
            complained += address != null && address.hasComplained() ? 1 : 0;
        }
    }

    private void countOvertaken(List<EmailOutline> batch) {
        Set<UUID> ids = form.visit().operations().losses().withLaterOfSameReference(batch);
        overtaken += ids.size();
        batch.stream()
                .filter(email -> ids.contains(email.id()))
                .limit(Operations.MOST_SHOWN - firstOvertaken.size())
                .forEach(firstOvertaken::add);
    }

    /** Returns the causes, the commonest first. */
    public List<Cause> causes() {
        return byCause.entrySet().stream()
                .map(cause -> {
                    List<Group> all = cause.getValue().values().stream()
                            .sorted(Comparator.comparingInt(group -> -group.emails()))
                            .toList();
                    int shown = Math.min(all.size(), MOST_GROUPS_PER_CAUSE);
                    return new Cause(cause.getKey(), count(all), all.subList(0, shown), all.subList(shown, all.size()));
                })
                .sorted(Comparator.comparingInt(cause -> -cause.emails()))
                .toList();
    }

    boolean hasCause(String name) {
        return byCause.containsKey(name);
    }

    private static int count(Collection<Group> groups) {
        return groups.stream().mapToInt(Group::emails).sum();
    }

    /** Counts the emails that it has been given. */
    public int emails() {
        return emails;
    }

    /** Returns as many of the first emails as can be checked one by one. */
    List<Item> first() {
        return first;
    }

    /** Counts the emails that need the box: those that may have arrived for a resend, and those that have bounced for a discard. */
    public int leftOut() {
        return leftOut;
    }

    /** Takes their number among all selected emails, if it has been given only some of those. */
    void setLeftOut(int count) {
        leftOut = Math.max(0, count);
    }

    /** Counts the emails whose recipient has a later one with the same reference, if the action would send them. */
    public int overtaken() {
        return overtaken;
    }

    /** Counts the emails whose address is on the provider's own suppression list, if the action would send them. */
    public int listed() {
        return listed;
    }

    /** Counts the emails to suppressed addresses whose owners have complained, if the action would send them. */
    int complained() {
        return complained;
    }

    /** Returns the first few of the {@link #overtaken} emails. */
    public List<TrackedMail> firstOvertaken() {
        return load(firstOvertaken);
    }

    /** Reads those of the emails that still exist, in the same order. */
    List<TrackedMail> load(List<EmailOutline> outlines) {
        List<UUID> ids = outlines.stream().map(EmailOutline::id).toList();
        return ids.isEmpty()
                ? List.of()
                : form
                        .visit()
                        .operations()
                        .emails()
                        .search(EmailQuery.ANY.among(ids), new Page.Request(null, ids.size()))
                        .items()
                        .stream()
                        .sorted(Comparator.comparingInt(email -> ids.indexOf(email.id())))
                        .toList();
    }
}
