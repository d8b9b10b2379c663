package dev.bookpost.application.outbox.blame;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.blame.FailurePolicy.ProviderRole;
import dev.bookpost.application.outbox.runtime.OutboxOptions;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.store.WaitRepository.Position;
import dev.bookpost.smtp.outbox.client.ParsedReplies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares each row of the delivery guide's table, and the fallback guide's row for it, with {@link FailureKind} and with
 * what the policy does with its example.
 */
class FailureTableTest {
    private static final Map<String, String> STEPS = Map.of(
            "when connecting", "CONNECT",
            "at login", "AUTH",
            "at `MAIL`", "MAIL",
            "at `RCPT`", "RCPT",
            "after the message", "DOT");

    record Row(String name, String example, String atFault, String inARow, String whoWaits) {
        SendOutcome outcome() {
            String[] parts = example.split("`", 3);
            return parts.length == 1
                    ? ParsedReplies.of("DOT", null, "a@shop.example", "b@mail.example")
                    : ParsedReplies.of(STEPS.get(parts[2].strip()), parts[1], "a@shop.example", "b@mail.example");
        }

        Failure failure() {
            return Failure.of(outcome());
        }

        /** When emails take the fallback, according to the fallback guide. */
        String fallback() throws IOException {
            String description = describeForFallback(failure().kind());
            List<String[]> matching = table("../docs/failover.md", "| The primary |")
                    .filter(cells -> cells[0].contains(description))
                    .toList();
            assertThat(matching).as(description).hasSize(1);
            return matching.getFirst()[1];
        }
    }

    private Instant now = Instant.EPOCH;
    private FailurePolicy policy;

    static List<Row> rows() throws IOException {
        return table("../docs/operating/delivery.md", "| Failure | Example |")
                .map(cells -> new Row(cells[0], cells[1], cells[2], cells[3], cells[4]))
                .toList();
    }

    private static Stream<String[]> table(String page, String heading) throws IOException {
        return Files.readAllLines(Path.of(page)).stream()
                .dropWhile(line -> !line.startsWith(heading))
                .takeWhile(line -> line.startsWith("|"))
                .skip(2)
                .map(line -> line.substring(2, line.length() - 2).split(" \\| "));
    }

    private static String describeForFallback(FailureKind kind) {
        return switch (kind) {
            case UNAVAILABLE -> "Is unreachable";
            case LOGIN -> "refuses the login";
            case QUOTA -> "has no quota left";
            case RATE_LIMIT -> "Limits the rate";
            case SENDER -> "refuses your sender";
            case SERVER_ERROR -> "a problem of its own";
            case UNKNOWN_AT_MAIL, UNKNOWN -> "refuses every message";
            case UNKNOWN_AT_RCPT, GREYLISTING, RECIPIENT, MISSING_MAILBOX -> "a recipient";
            case INVALID_MESSAGE -> "one message";
            case LOST_REPLY -> "Loses a reply";
        };
    }

    @Test
    void the_examples_are_one_of_each_kind_in_order() throws IOException {
        assertThat(rows()).extracting(row -> row.failure().kind()).containsExactly(FailureKind.values());
    }

    @ParameterizedTest
    @MethodSource("rows")
    void the_row_says_what_the_codes_table_says(Row row) throws IOException {
        FailureKind kind = row.failure().kind();

        assertThat(row.atFault())
                .matches(
                        switch (kind.cost) {
                            case NOTHING, TIME ->
                                kind == FailureKind.LOGIN ? "Does not apply" : "Given up after three days";
                            case ATTEMPT -> "Counts( after an hour)?|Dead at once";
                            case ATTEMPT_EVEN_WITH_RETRY_FOR -> "(Counts|Dead at once), even with `retry-for`";
                        });
        assertThat(row.inARow())
                .isEqualTo(kind.inARow == Integer.MAX_VALUE ? "Any number" : String.valueOf(kind.inARow));
        assertThat(row.whoWaits())
                .isEqualTo(
                        switch (kind.scope) {
                            case EMAIL -> "Nobody else";
                            case SAME_REPLY -> "Same reply";
                            case SENDER -> "The sender";
                            case ACCOUNT -> "The account";
                            case PROVIDER -> "Everyone";
                        });
        assertThat(row.fallback())
                .isEqualTo(
                        switch (kind.failover) {
                            case AT_ONCE -> "At once";
                            case IF_IT_LASTS ->
                                kind == FailureKind.LOST_REPLY
                                        ? "At once, except for [the email that got no reply](#uncertain-emails)"
                                        : "Once that has lasted 30 seconds, which usually means at their first retry";
                            case NEVER -> "Never";
                        });
    }

    @ParameterizedTest
    @MethodSource("rows")
    void an_email_that_fails_among_accepted_ones_ends_as_the_row_says(Row row) {
        Mail mail = failAmongAcceptedOnes(row, null);
        Duration age = Duration.between(mail.dueAt(), now);

        if (row.failure().scope() == FailureKind.Scope.PROVIDER) { // it is never at fault
            assertThat(mail.progress().state()).isEqualTo(MailState.PENDING);
            assertThat(mail.progress().attempts()).isZero();
        } else if (row.atFault().startsWith("Given up")) {
            assertThat(mail.progress().reason()).isEqualTo(Reason.GIVEN_UP);
            assertThat(age.toHours()).isEqualTo(72);
        } else if (row.atFault().startsWith("Counts")) {
            assertThat(mail.progress().reason()).isEqualTo(Reason.ATTEMPTS);
            assertThat(row.atFault().endsWith("hour") ? age.toHours() + 1 : age.toMinutes())
                    .isEqualTo(2);
        } else {
            assertThat(mail.progress().state()).isEqualTo(MailState.DEAD);
            assertThat(mail.log()).hasSize(1);
        }
    }

    @ParameterizedTest
    @MethodSource("rows")
    void with_retry_for_only_the_rows_that_say_so_end_an_email_early(Row row) {
        Mail mail = failAmongAcceptedOnes(row, Duration.ofDays(1));

        assertThat(Duration.between(mail.dueAt(), now).toHours() < 24)
                .isEqualTo(row.atFault().endsWith("even with `retry-for`"));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void refusals_stop_counting_at_the_rows_number(Row row) {
        start(ProviderRole.ONLY, null);

        long counted = failInARow(row).stream()
                .filter(mail -> mail.progress().attempts() > 0)
                .count();

        assertThat(counted)
                .isEqualTo(
                        switch (row.failure().kind()) {
                            case GREYLISTING -> 0;
                            case INVALID_MESSAGE, LOST_REPLY -> 25;
                            default -> Integer.parseInt(row.inARow()) - 1;
                        });
    }

    @ParameterizedTest
    @MethodSource("rows")
    void the_emails_that_the_row_names_wait(Row row) {
        start(ProviderRole.ONLY, null);
        Mail refused = failInARow(row).getLast();

        boolean isSlowed = row.failure().kind() == FailureKind.RATE_LIMIT;
        assertThat(policy.isPaused()).isEqualTo(row.whoWaits().matches("Everyone|The account") && !isSlowed);
        assertThat(isHeld(refused)).isEqualTo(row.whoWaits().matches("Same reply|The sender"));
        assertThat(isHeld(newEmail())).isEqualTo(row.whoWaits().equals("The sender"));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void the_primary_is_down_when_the_row_says(Row row) throws IOException {
        start(ProviderRole.PRIMARY, null);
        failInARow(row);
        now = now.plusSeconds(20); // one lost reply moves emails for 15 seconds
        assertThat(policy.status().isDown()).isEqualTo(row.fallback().equals("At once"));

        now = now.plusSeconds(10);
        failInARow(row);

        assertThat(policy.status().isDown()).isEqualTo(!row.fallback().equals("Never"));
    }

    private void start(ProviderRole role, Duration retryFor) {
        FailurePolicy.Setup setup = new FailurePolicy.Setup(OutboxOptions.DEFAULT.rules(), retryFor).withRole(role);
        policy = new FailurePolicy(
                setup, mail -> mail, () -> Duration.between(Instant.EPOCH, now).toNanos());
    }

    private Mail failAmongAcceptedOnes(Row row, Duration retryFor) {
        start(ProviderRole.ONLY, retryFor);
        Mail mail = attempt(newEmail(), row.outcome());
        while (mail.progress().state() == MailState.PENDING && now.isBefore(Instant.EPOCH.plus(Duration.ofDays(4)))) {
            attempt(newEmail(), new SendOutcome.Delivered(new Reply(250, "250 OK"), false));
            now = now.plus(Stream.of(mail.progress().delay(), Duration.ofMinutes(1))
                    .max(Duration::compareTo)
                    .orElseThrow());
            mail = attempt(mail, row.outcome());
        }
        return mail;
    }

    private List<Mail> failInARow(Row row) {
        return IntStream.range(0, 25)
                .mapToObj(i -> attempt(newEmail(), row.outcome()))
                .toList();
    }

    private Mail attempt(Mail mail, SendOutcome outcome) {
        now = now.plusMillis(1);
        return policy.judge(new FailurePolicy.Attempted(mail, "", false, outcome, now, now))
                .mail();
    }

    private boolean isHeld(Mail mail) {
        return policy.admit(mail.asReadAt(now), () -> Position.UNKNOWN, false, false) instanceof Decision.Wait;
    }

    private Mail newEmail() {
        UUID id = UUID.randomUUID();
        MailProgress progress = new MailProgress(MailState.SENDING, null, id, Duration.ZERO, 0, null, false);
        String recipient = id + "@" + id + ".example";
        return new Mail(id, "test", id, recipient, Locale.ENGLISH, "{}", now, null, false, now, progress, List.of());
    }
}
