package dev.bookpost.http.outbox.console.list;

import dev.bookpost.application.outbox.operations.EmailStatus;
import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.application.outbox.operations.Tab;
import dev.bookpost.application.outbox.resend.LossFilter;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.contents.KeptSubjects;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.http.outbox.console.bulk.BulkAction;
import dev.bookpost.http.outbox.console.bulk.BulkForm;
import dev.bookpost.http.outbox.console.visit.ConsoleResponse;
import dev.bookpost.http.outbox.console.visit.LossSearch;
import dev.bookpost.http.outbox.console.visit.Parameters;
import dev.bookpost.http.outbox.console.visit.Search;
import dev.bookpost.http.outbox.console.visit.SearchText;
import dev.bookpost.http.outbox.console.visit.SubjectSearch;
import dev.bookpost.http.outbox.console.visit.Visit;
import dev.bookpost.http.outbox.console.visit.Words;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds emails.
 *
 * <p>In the URL, {@code state} is the name of a {@link Tab}, such as {@code DEAD}. The search box takes up to 2,000
 * characters, and does not search senders or contents.
 *
 * @param searched the query, whose range of sequence numbers may leave out older and newer emails
 * @param isExact whether an action on all results would be accepted
 * @param next the cursor of the next page, if there is one
 * @param names of the recipients who have one, by address
 * @param done what the visitor has just done with how many emails, if anything
 */
public record ListPage(
        Visit visit,
        EmailQuery searched,
        boolean isExact,
        Tab tab,
        TabResults results,
        List<EmailStatus> rows,
        @Nullable String next,
        Map<String, String> names,
        Map<UUID, String> subjects,
        Optional<String> linkToRestored,
        List<String> done) {

    public static final int ROWS = 50;

    private static final List<String> PAGE_FIELDS =
            List.of("state", "cursor", "window", "requeued", "discarded", "gone");

    public static ConsoleResponse show(Visit visit) {
        Parameters given = visit.parameters();
        Operations operations = visit.operations();
        SearchText text = SearchText.of(visit);
        Tab tab = Search.tab(given);
        EmailQuery whole = Search.query(visit, text);
        EmailQuery query = SearchWindow.narrow(visit, text, whole);
        TabResults results = TabResults.find(visit, tab, whole, query);
        Page<TrackedMail> found = operations.emails().search(results.query(), given.page(ROWS));
        return visit.page(
                "list",
                visit.text("console.mails"),
                new ListPage(
                        visit,
                        query,
                        text.hasExactMatch(visit) && ignoredField(visit).isEmpty(),
                        tab,
                        results,
                        operations.details().withStatus(found.items()),
                        found.next(),
                        visit.host().names(found.items()),
                        visit.subjectsOf(found.items()),
                        linkToRestored(visit, tab, query),
                        done(visit)));
    }

    /** Returns a parameter that is not a filter, such as a misspelled one. */
    public static Optional<String> ignoredField(Visit visit) {
        return BulkForm.unknownField(visit, PAGE_FIELDS)
                .or(() -> LossSearch.fieldOfOtherTab(visit, Search.tab(visit.parameters())));
    }

    /** Returns the link to a tab. Only the open one keeps the fields that select among losses. */
    public String linkTo(Tab other) {
        return (other == tab
                        ? visit.search().with("state", tab)
                        : visit.search().inWholeTab(other))
                .queryString();
    }

    public SearchForm form() {
        return new SearchForm(visit, tab, results.causes(), offersSubjectSearch());
    }

    /** Describes the filters that a link has set, because the form has no fields for them. */
    public List<String> linkedFilters() {
        List<String> filters = new ArrayList<>();
        if (Search.restored(visit) == EmailQuery.Restored.SET_ASIDE) {
            filters.add(visit.text("reason." + Search.RESTORED));
        } else if (searched.reason() != null) {
            List<TrackedMail> dead = rows.stream().map(EmailStatus::mail).toList();
            filters.add(
                    visit.text(dead.isEmpty() ? Words.keyOfDeath(searched.reason(), 0, 0) : Words.keyOfDeath(dead)));
        }
        if (LossSearch.fieldOfOtherTab(visit, tab).isEmpty()) {
            LossFilter filter = LossSearch.filterOf(visit);
            if (filter.type() != null) {
                filters.add(visit.text("console.loss." + filter.type()));
            }
            if (filter.after().isAfter(Instant.EPOCH)) {
                filters.add(visit.text("console.lostSince", visit.words().dayAndClock(filter.after())));
            }
        }
        return filters;
    }

    /** Returns the link that narrows the Dead tab to the emails that a restore has set aside, if there are any. */
    private static Optional<String> linkToRestored(Visit visit, Tab tab, EmailQuery searched) {
        return tab == Tab.DEAD && searched.reason() == null
                ? visit.operations()
                        .losses()
                        .setAside()
                        .map(restore ->
                                visit.search().with("reason", Search.RESTORED).queryString())
                : Optional.empty();
    }

    /** Returns the link that removes the {@link #linkedFilters}. */
    public String linkToWholeTab() {
        return visit.link("/mails")
                + visit.search().inWholeTab(tab).with("reason", "").queryString();
    }

    /** Whether the visitor has searched by subject. The export then covers only the part that was searched. */
    public boolean isBySubject() {
        return !SubjectSearch.textOf(visit).isEmpty();
    }

    /** Whether a search by subject could match. An application that shares the booking service's outbox may keep subjects. */
    private boolean offersSubjectSearch() {
        return visit.host().mayKeepSubjects() || !subjects.isEmpty() || isBySubject();
    }

    /** Says how many emails a search covers at a time. */
    public String windowNote() {
        return isBySubject()
                ? visit.text("console.window.subject", SubjectSearch.WINDOW)
                : visit.text("console.window", SearchWindow.SIZE);
    }

    /** Returns the link that looks for the text of the search box in subjects, unless it cannot be one. */
    public Optional<String> subjectSearchLink() {
        String text = visit.parameters().first("q");
        return text.isEmpty() || text.length() > KeptSubjects.MAX_CHARACTERS || isBySubject() || !offersSubjectSearch()
                ? Optional.empty()
                : Optional.of(visit.search()
                        .with("q", "")
                        .with("window", "")
                        .with("subject", text)
                        .queryString());
    }

    /** Returns the search for the export and the actions. New emails must not move the part that a subject search has shown. */
    public Search searchOfShownPart() {
        return visit.search().with("window", isBySubject() && tab != Tab.UNDELIVERED ? searched.upToSeq() : "");
    }

    /** Returns the link that exports the results. */
    public String exportLink() {
        return visit.link("/export") + searchOfShownPart().queryString();
    }

    /** Returns the label of the button for all results, with their number if that is known. */
    public String labelForAll(BulkAction action) {
        return results.isPartial()
                        || results.isCut()
                        || (action.sends() && linkToRestored().isPresent())
                ? visit.text("console." + action.word() + ".all")
                : visit.text("console." + action.word() + ".these", results.countOf(tab, visit.words()));
    }

    /**
     * Returns the failures that count toward the limit, plus the attempt that succeeded or crashed. It is empty for an email that was
     * given up, because that has failed for days without using its attempts.
     */
    public static String countedAttempts(EmailStatus status) {
        TrackedMail email = status.mail();
        boolean hasCrashed = email.reason() == Reason.LOST && !status.isSetAside();
        int attempts = email.attempts() + (email.state() == MailState.SENT || hasCrashed ? 1 : 0);
        return email.reason() == Reason.GIVEN_UP ? "" : String.valueOf(attempts);
    }

    private static List<String> done(Visit visit) {
        List<String> lines = new ArrayList<>();
        for (String field : List.of("requeued", "discarded", "gone")) {
            Integer emails = visit.parameters().parse(field, "fault.unreadable", Integer::valueOf);
            if (emails != null) {
                lines.add(visit.text(field.equals("gone") ? "check.gone" : "console." + field, emails));
            }
        }
        return lines;
    }

    /** Returns what the visitor can do with the listed emails. */
    public List<BulkAction> actions() {
        return visit.mayChange() ? BulkAction.offeredIn(tab) : List.of();
    }
}
