package dev.bookpost.tests.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import java.io.IOException;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The words for each kind of bounce. {@link SupportContract} checks on every database that they are stored and read. */
@Tag("slow")
@OnDatabases(Dbms.POSTGRESQL)
class BounceWordingTest extends BounceFixture {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5.7.1   | Rejected as spam or by policy (5.7.1)  | have your sender address allowed
            5.1.1   | The address does not exist             | If it was mistyped
            5.7.27  | Sender authentication failed (5.7.27)  | SPF, DKIM and DMARC
            5.7.30  | Sender authentication failed (5.7.30)  | SPF, DKIM and DMARC
            4.7.31  | Sender authentication failed (4.7.31)  | SPF, DKIM and DMARC
            5.7.32  | Sender authentication failed (5.7.32)  | SPF, DKIM and DMARC
            5.7.40  | Sender authentication failed (5.7.40)  | SPF, DKIM and DMARC
            5.7.509 | Sender authentication failed (5.7.509) | SPF, DKIM and DMARC
            5.7.515 | Sender authentication failed (5.7.515) | SPF, DKIM and DMARC
            5.1.0   | Address rejected (5.1.0)               | Read the bounce
            5.2.0   | Mailbox error (5.2.0)                  | Read the bounce
            5.0.0   | Bounced without a clear cause (5.0.0)  | Read the bounce
            """)
    void a_bounced_email_has_its_cause_its_explanation_and_the_next_step(String status, String cause, String step)
            throws IOException {
        assertExplains(status, cause, step);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5.1.0   | sender rejected                   | Sender address rejected      | this address can receive email
            5.7.1   | rejected per DMARC policy         | Sender authentication failed | SPF, DKIM and DMARC
            5.0.0   | SPF check failed                  | Sender authentication failed | SPF, DKIM and DMARC
            5.1.90  | Sorry                             | Sending limit reached        | until the limit resets
            4.7.28  | Your DKIM domain is rate limited  | Sending limit reached        | until the limit resets
            5.7.233 | Sorry                             | Sending limit reached        | until the limit resets
            5.7.25  | Sorry                             | No reverse DNS               | (PTR) record
            5.7.1   | cannot find your reverse hostname | No reverse DNS               | (PTR) record
            5.3.4   | Sorry                             | Message too large            | in another way
            """)
    void every_source_gives_the_true_cause_and_the_words(String status, String words, String cause, String step)
            throws IOException {
        assertEverySourceExplains(status, words, cause, step);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://shop.example/reset?token=\r\n  s3cret",
                "가게.kr/s3cret",
                "/reset?token=s3cret",
                "hxxps[:]//shop[.]example/r?t=s3cret"
            })
    void a_link_is_removed_even_if_it_is_folded_or_disguised(String link) throws IOException {
        UUID id = send(welcome(ANN));

        bounce("5.7.1", "550 Bad URI " + link + " found");

        assertThat(explanationOf(id)).isEqualTo("550 Bad URI [link] found");
    }
}
