package dev.bookpost.tests.library;

import static org.assertj.core.api.Assertions.assertThat;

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
}
