package dev.bookpost.tests.bounces;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.bounces.BounceReport;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.smtp.outbox.bounces.BounceParser;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BounceParserTest {

    private static final String ANN = "ann@mail.example";

    private static List<BounceReport> parse(String message) throws IOException {
        return BounceParser.parse(new ByteArrayInputStream(message.getBytes(UTF_8)));
    }

    private static Tuple claimOf(BounceReport report) {
        return tuple(report.recipient(), report.type(), report.status(), report.codes());
    }

    @ParameterizedTest
    @CsvSource({
        "failed, 5.1.1, HARD",
        "failed, 5.1.10, HARD",
        "failed, 5.1.8, SOFT",
        "failed, 5.2.2, SOFT",
        "failed, 5.7.1, SOFT",
        "failed, 4.1.1, SOFT",
        "delayed, 4.4.1, NONE",
        "delivered, 2.0.0, NONE"
    })
    void only_a_missing_address_is_hard(String action, String status, BounceType type) throws IOException {
        TrackingCode code = new TrackingCode(UUID.randomUUID(), UUID.randomUUID());
        assertThat(parse(Reports.bounce("<Ann@Mail.example>", action, status, "Message-ID: <" + code.text() + "@x>")))
                .map(BounceParserTest::claimOf)
                .containsExactly(tuple(ANN, type, status, List.of(code)));
    }

    @Test
    void an_address_that_forwards_to_a_missing_one_still_exists() throws IOException {
        assertThat(parse(Reports.bounce("old@mail.example\nOriginal-Recipient: rfc822;" + ANN, "failed", "5.1.1", "")))
                .filteredOn(report -> ANN.equals(report.recipient()))
                .extracting(BounceReport::type)
                .containsExactly(BounceType.SOFT);
    }

    @ParameterizedTest
    @CsvSource({"abuse, COMPLAINT", "not-spam, NONE", "auth-failure, NONE"})
    void not_all_feedback_is_a_complaint(String feedback, BounceType type) throws IOException {
        assertThat(parse(Reports.complaint(feedback, "To: " + ANN)))
                .map(BounceParserTest::claimOf)
                .containsExactly(tuple(ANN, type, null, List.of()));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            mailer-daemon@mx.example, failure notice,  550 <ann@mail.example>: no such user,        HARD
            mailer-daemon@mx.example, failure notice,  550 <ann@mail.example>: mailbox is full,     SOFT
            mailer-daemon@mx.example, Warning,         ann@mail.example failed and will be retried, NONE
            postmaster@mx.example,    Automatic reply, 550 <ann@mail.example>: no such user,        NONE
            bob@mail.example,         Hello,           550 <ann@mail.example>: no such user,        NONE
            """)
    void free_text_counts_only_from_a_mail_system(String from, String subject, String body, BounceType type)
            throws IOException {
        assertThat(parse(Reports.text(from, subject, body)))
                .extracting(BounceReport::type)
                .containsExactly(type);
    }

    @Test
    void size_and_nesting_are_limited() {
        assertThatThrownBy(() -> parse("x".repeat(BounceParser.MAX_BYTES + 1))).hasMessageContaining("10 MiB");
        String nested = IntStream.range(100, 200)
                .mapToObj("Content-Type: multipart/mixed; boundary=b%1$d\n\n--b%1$d\n"::formatted)
                .collect(Collectors.joining());
        assertThatThrownBy(() -> parse(nested)).hasMessageContaining("10 levels");
    }

    @Test
    void a_truncated_report_never_crashes_the_parser() throws IOException {
        String report = Reports.bounce(ANN, "failed", "5.1.1", "To: " + ANN);
        for (int length = 0; length < report.length(); length += 3) {
            assertThat(parse(report.substring(0, length))).hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ann/kim@mail.example", "+821012345678@mail.example", "ann#1@mail.example"})
    void standard_reports_name_any_address_that_we_can_send_to(String address) throws IOException {
        for (String report : List.of(
                Reports.bounce(address, "failed", "5.1.1", ""), Reports.complaint("abuse", "To: <" + address + ">"))) {
            assertThat(parse(report)).extracting(BounceReport::recipient).containsExactly(address);
        }
    }

    @Test
    @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void a_huge_subject_does_not_hang_the_parser() throws IOException {
        assertThat(parse(Reports.text(ANN, "auto".repeat(500_000), "Hello")))
                .extracting(BounceReport::type)
                .containsExactly(BounceType.NONE);
    }

    @ParameterizedTest
    @CsvSource({
        "blocked for sending spam, 5.7.1",
        "5.0.0 blocked for sending spam, 5.7.1",
        "5.0.0 (5.7.0 Go away), 5.7.1",
        "Relaying denied, 5.7.1",
        "Sender verify failed, 5.1.7",
        "Daily sending quota exceeded, 5.4.5",
        "blocked because the mailbox is full, 5.2.2",
        "This mailbox is blocked, 5.2.1",
        "5.7.26 blocked, 5.7.26",
        "5.0.0 Ask spam@mail.example, 5.0.0",
        "5.7.9 blocked by your DMARC policy, 5.7.26",
        "4.4.7 no PTR record, 5.7.25",
        "5.2.0 looks like spam, 5.7.1",
        "5.7.606 blocked, 5.7.606",
        "5.7.1 quota exceeded, 5.7.1",
        "5.7.1 spam (spf=pass), 5.7.1",
        "5.7.1 refused by spf.mx.example, 5.7.1",
        "5.7.1 rejected as spam. Try setting up SPF, 5.7.1",
        "No thanks,"
    })
    void without_a_specific_status_the_words_give_the_cause(String words, String status) throws IOException {
        for (String report : List.of(
                Reports.bounce(ANN, "failed", "\nDiagnostic-Code: smtp; 550 " + words, "Subject: spam"),
                Reports.text("mailer-daemon@mx.example", "failure notice", ANN + ": 550 " + words))) {
            assertThat(parse(report))
                    .map(BounceParserTest::claimOf)
                    .containsExactly(tuple(ANN, BounceType.SOFT, status, List.of()));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-8, EUC-KR, 용량 초과, 용량 초과",
        "EUC-KR, EUC-KR, 용량 초과, 용량 초과",
        "ISO-2022-JP, ISO-2022-JP, 容量超過, 容量超過",
        "UTF-8, UTF-8, =?ISO-8859-1?Q?=FCberf=FCllt?=, überfüllt"
    })
    void a_diagnostic_code_is_read_in_its_own_encoding(Charset actual, String ofText, String sent, String read)
            throws IOException {
        String report = """
                Content-Type: multipart/report; boundary=b

                --b
                Content-Type: text/plain; charset=%s

                Sorry
                --b
                Content-Type: message/delivery-status

                Final-Recipient: rfc822;ann@mail.example
                Action: failed
                Diagnostic-Code: smtp; 552 %s
                --b--
                """.formatted(ofText, sent);

        assertThat(BounceParser.parse(new ByteArrayInputStream(report.getBytes(actual))))
                .map(each -> each.details().explanation())
                .containsExactly("552 " + read);
    }

    @Test
    void a_report_without_a_diagnostic_code_is_explained_by_its_text() throws IOException {
        assertThat(parse(Reports.bounce(ANN, "failed", "5.0.0", "")
                        .replace("See the attached report", "Blocked as spam")))
                .extracting(BounceReport::status)
                .containsExactly("5.7.1");
    }
}
