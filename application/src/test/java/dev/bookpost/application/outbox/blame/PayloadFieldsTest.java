package dev.bookpost.application.outbox.blame;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.ClaimedEmails;
import dev.bookpost.domain.outbox.Mail;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PayloadFieldsTest {

    private static Mail with(String contents) {
        return ClaimedEmails.create().mail().withContents(contents);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
            {"message":{"from":"a@shop.example","text":"Hi"}}                                 | a@shop.example
            {"message": {"from": "a@shop.example"}, "envelope": {"sender": "b+ann@shop.example"}} | a@shop.example via b@shop.example
            {"message":{"from":null,"text":"\\"envelope\\":{\\"sender\\":\\"c@x.example\\"}"}} | ''
            {"name":"Ann","envelope":{"sender":"c@x.example"}}                                | ''
            """)
    void the_sender_comes_only_from_the_payloads_own_keys(String contents, String sender) {
        assertThat(PayloadFields.senderOf(with(contents))).isEqualTo(sender);
    }

    @Test
    void copies_are_one_message_whatever_their_envelopes() {
        String message = "{\"message\": {\"headers\": [{\"name\": \"To\", \"value\": \"ann@mail.example\"}]}";

        assertThat(PayloadFields.messageOf(with(message + "}")))
                .isEqualTo(PayloadFields.messageOf(
                        with(message + ", \"envelope\": {\"recipient\": \"Bob@mail.example\"}}")))
                .isNotEqualTo(PayloadFields.messageOf(with(message.replace("ann", "cat") + "}")));
    }

    @Test
    void separate_emails_with_the_same_text_are_different_messages() {
        String contents = "{\"message\":{\"text\":\"Hi\",\"mime\":null}}";

        assertThat(PayloadFields.messageOf(with(contents))).isNotEqualTo(PayloadFields.messageOf(with(contents)));
    }
}
