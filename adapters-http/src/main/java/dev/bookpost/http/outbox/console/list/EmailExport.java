package dev.bookpost.http.outbox.console.list;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.outbox.operations.EmailStatus;
import dev.bookpost.application.outbox.operations.Tab;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.Bounce;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.Portions;
import dev.bookpost.http.outbox.console.visit.ConsoleError;
import dev.bookpost.http.outbox.console.visit.ConsoleResponse;
import dev.bookpost.http.outbox.console.visit.LossSearch;
import dev.bookpost.http.outbox.console.visit.Search;
import dev.bookpost.http.outbox.console.visit.SearchText;
import dev.bookpost.http.outbox.console.visit.SubjectSearch;
import dev.bookpost.http.outbox.console.visit.Visit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Writes the results of a search as CSV, newest first. Each batch is read in its own transaction when it is needed.
 *
 * <p>A cell that a spreadsheet would run as a formula, or drop digits from, starts with an apostrophe. If the database fails
 * during an export, the file's last line says so.
 */
public final class EmailExport implements Iterator<byte[]> {
    public static final int MAX_ROWS = 100_000;

    private static final int BATCH = 500;

    /** The byte order mark makes Excel read UTF-8. */
    private static final String HEADER =
            "\uFEFFid,recipient,subject,kind,reference,state,reason,enqueued_at,finished_at,last_reply,bounce\r\n";

    private final Visit visit;

    /** The queries that are still to be written, in order. */
    private final Deque<EmailQuery> parts;

    private @Nullable String cursor;

    private EmailExport(Visit visit, List<EmailQuery> parts) {
        this.visit = visit;
        this.parts = new ArrayDeque<>(parts);
    }

    public static ConsoleResponse download(Visit visit) {
        EmailQuery query = Search.query(visit, SearchText.of(visit));
        List<EmailQuery> parts = Search.tab(visit.parameters()) == Tab.UNDELIVERED
                ? undelivered(visit, query)
                : inOtherTab(visit, query);

        return ConsoleResponse.download(fileName(visit), HEADER.getBytes(UTF_8))
                .with("Content-Type", "text/csv; charset=utf-8")
                .followedBy(new EmailExport(visit, parts));
    }

    private static List<EmailQuery> undelivered(Visit visit, EmailQuery query) {
        UndeliveredResults found = UndeliveredResults.find(visit, query, LossSearch.filterOf(visit), MAX_ROWS + 1);
        if (found.isCut()) {
            throw ConsoleError.invalid("console.export.large");
        }
        return Portions.ofSize(found.ids(), BATCH).stream().map(query::among).toList();
    }

    private static List<EmailQuery> inOtherTab(Visit visit, EmailQuery search) {
        EmailQuery query =
                visit.operations().emails().upToNow(SubjectSearch.narrow(visit, Search.inTab(visit, search)));
        if (visit.operations().emails().count(query, MAX_ROWS + 1) > MAX_ROWS) {
            throw ConsoleError.invalid("console.export.large");
        }
        return List.of(query);
    }

    /** Unknown parameters have always been accepted, so only the name can say that a misspelled filter was not applied. */
    private static String fileName(Visit visit) {
        return ListPage.ignoredField(visit)
                .map(field -> "emails-ignoring-" + field.replaceAll("\\W", "").replaceFirst("(.{30}).+", "$1") + ".csv")
                .orElse("emails.csv");
    }

    @Override
    public boolean hasNext() {
        return !parts.isEmpty();
    }

    @Override
    public byte[] next() {
        try {
            Page<TrackedMail> batch =
                    visit.operations().emails().search(parts.getFirst(), new Page.Request(cursor, BATCH));
            Map<UUID, String> subjects = visit.subjectsOf(batch.items());
            cursor = batch.next();
            if (cursor == null) {
                parts.removeFirst();
            }
            return visit.operations().details().withStatus(batch.items()).stream()
                    .map(email -> row(email, subjects.get(email.mail().id())))
                    .collect(Collectors.joining())
                    .getBytes(UTF_8);
        } catch (RuntimeException e) { // the status has been sent, so only the file can say that it is incomplete
            LoggerFactory.getLogger(EmailExport.class).warn("The console could not finish an export", e);
            parts.clear();
            return (cell(visit.text("console.export.failed")) + "\r\n").getBytes(UTF_8);
        }
    }

    private static String row(EmailStatus status, @Nullable String subject) {
        TrackedMail email = status.mail();
        return String.join(
                        ",",
                        cell(email.id()),
                        cell(email.recipient()),
                        cell(subject),
                        cell(email.kind()),
                        cell(email.referenceText()),
                        cell(email.state()),
                        cell(email.reason()),
                        cell(email.enqueuedAt()),
                        cell(email.finishedAt()),
                        cell(
                                email.log().isEmpty()
                                        ? null
                                        : email.log().getLast().text()),
                        cell(describeBounce(status)))
                + "\r\n";
    }

    /** Returns, for example, "SOFT 5.2.2; may have arrived; 552 Over quota". The parts share a column, because it was released as the last. */
    private static @Nullable String describeBounce(EmailStatus email) {
        Bounce bounce = email.mail().bounce();
        List<String> parts = new ArrayList<>();
        if (bounce != null) {
            parts.add((bounce.type() + " " + requireNonNullElse(bounce.status(), "")).strip());
        }
        if (email.mayHaveArrived()) {
            parts.add("may have arrived");
        }
        if (email.loss().bounce().explanation() != null) {
            parts.add(email.loss().bounce().explanation());
        }
        return parts.isEmpty() ? null : String.join("; ", parts);
    }

    private static String cell(@Nullable Object value) {
        return value == null
                ? ""
                : '"' + SpreadsheetText.escape(value.toString()).replace("\"", "\"\"") + '"';
    }
}
