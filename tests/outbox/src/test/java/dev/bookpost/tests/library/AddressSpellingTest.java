package dev.bookpost.tests.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.tests.providers.SesStandIn;
import dev.bookpost.tests.providers.StandIn;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A reply token, as in reply+AbC9@shop.example, works only in the letter case in which it was written. */
class AddressSpellingTest extends HostApplication {

    @Test
    void the_sender_and_reply_address_of_an_email_are_sent_as_spelled() {
        commit(welcome(ANN).from("Orders+XyZ@Shop.example", "Shop").replyTo("reply+AbC9@shop.example"));

        outbox.sendDue();

        assertThat(provider.accepted.getFirst().source())
                .contains("From: Shop <Orders+XyZ@Shop.example>", "Reply-To: reply+AbC9@shop.example");
    }

    @Test
    void the_defaults_are_sent_as_spelled() {
        outbox = builder()
                .from("Orders+XyZ@Shop.example")
                .replyTo("reply+AbC9@shop.example")
                .build();
        commit(welcome(ANN));

        outbox.sendDue();

        assertThat(provider.accepted.getFirst().source())
                .contains("From: Orders+XyZ@Shop.example", "Reply-To: reply+AbC9@shop.example");
    }

    @Test
    void ses_gets_one_spelling_of_the_sender_and_its_refusal_names_it() {
        outbox = MailOutbox.builder(pool)
                .skipMigrations()
                .url("smtp://" + provider.address() + "?security=none&provider=ses")
                .from("Hello@Shop.example")
                .build();
        commit(welcome(ANN));
        outbox.sendDue();
        assertThat(provider.accepted.getFirst().sender()).isEqualTo("Hello@Shop.example");

        provider.answer(
                "DOT",
                "554 Message rejected: Email address is not verified. The following identities failed the check in region US-EAST-1: Hello@Shop.example");
        UUID id = commit(welcome(ANN));
        outbox.sendDue();
        assertThat(outbox.status(id).orElseThrow().log().getLast().text())
                .contains("case-sensitive", "verify Hello@Shop.example exactly");
    }

    @Test
    void the_ses_api_gets_one_spelling_too() {
        try (StandIn ses = StandIn.of("ses")) {
            ses.always(SesStandIn.error(
                    400, "MessageRejected", "Email address is not verified. Failed: Hello@Shop.example"));
            outbox = MailOutbox.builder(pool)
                    .skipMigrations()
                    .url(ses.url())
                    .from("Hello@Shop.example")
                    .build();
            UUID id = commit(welcome(ANN));
            outbox.sendDue();

            assertThat(ses.requests().getFirst().json().toString())
                    .contains("Hello@Shop.example")
                    .doesNotContain("hello@shop.example");
            assertThat(outbox.status(id).orElseThrow().log().getLast().text())
                    .contains("verify Hello@Shop.example exactly");
        }
    }

    @Test
    void other_servers_get_the_envelope_sender_in_lower_case() {
        outbox = builder().from("Hello@Shop.example").build();
        commit(welcome(ANN));
        outbox.sendDue();

        assertThat(provider.accepted.getFirst().sender()).isEqualTo("hello@shop.example");
    }
}
