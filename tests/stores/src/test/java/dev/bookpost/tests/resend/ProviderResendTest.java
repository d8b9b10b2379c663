package dev.bookpost.tests.resend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.outbox.TestOutboxes;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.providers.StandIn;
import dev.bookpost.tests.providers.Webhook;
import dev.bookpost.tests.smtp.MockProvider;
import dev.bookpost.tests.store.StoreFixture;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every provider takes a copy as a new email, and delivers it to one recipient. */
@Tag("slow")
@OnDatabases(Dbms.POSTGRESQL)
class ProviderResendTest extends StoreFixture {
    private static final String BOB = "bob@mail.example";
    private static final String CAT = "cat@mail.example";

    private MailOutboxBuilder sendingThrough(String url) {
        return TestOutboxes.builderFor(database.store)
                .url(url)
                .from("hello@shop.example")
                .keepContents(Duration.ofDays(1));
    }

    /** Sends an email to Ann and Bob, and then a copy each to Ann and Cat. */
    private void sendAndCopy() throws Exception {
        UUID id = commit(OutgoingEmail.of(ResendFixture.message("Cc: " + BOB)));
        assertThat(outbox.sendDue()).isEqualTo(2);
        for (String address : List.of(ANN, CAT)) {
            outbox.resend(id, address);
            assertThat(outbox.sendDue()).isOne();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ses", "resend", "postmark"})
    void an_api_delivers_a_copy_to_its_one_recipient(String name) throws Exception {
        try (StandIn provider = StandIn.of(name)) {
            outbox = sendingThrough(provider.url()).build();

            sendAndCopy();

            assertThat(provider.acceptances()).isEqualTo(Map.of(ANN, 2L, BOB, 1L, CAT, 1L));
            assertThat(provider.accepted()).map(StandIn.Email::tag).doesNotHaveDuplicates();
        }
    }

    @Test
    void a_copy_of_a_combined_email_has_its_own_message_id() throws Exception {
        try (MockProvider server = new MockProvider()) {
            outbox = sendingThrough("smtp://127.0.0.1:" + server.port() + "?security=none")
                    .combineRecipients(true)
                    .build();

            sendAndCopy();

            assertThat(server.recipients()).containsExactlyInAnyOrder(ANN, BOB, ANN, CAT);
            assertThat(server.accepted.stream()
                            .flatMap(email -> email.source().lines())
                            .filter(line -> line.startsWith("Message-ID:"))
                            .distinct())
                    .hasSize(3);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ses", "resend", "postmark"})
    void an_email_that_its_bounce_event_finishes_is_kept(String name) {
        try (StandIn provider = StandIn.of(name)) {
            outbox = sendingThrough(provider.url()).build();
            provider.always(StandIn.Behaviour.LOSE_REPLY);
            UUID id = commit(welcome(ANN));
            assertThat(outbox.sendDue()).isZero();
            Webhook bounce = provider.event(
                    StandIn.Event.SOFT_BOUNCE, provider.accepted().getFirst());

            outbox.receiveWebhook(name, bounce::header, new ByteArrayInputStream(bounce.bytes()));

            assertThat(status(id).state()).isEqualTo(MailState.SENT);
            assertThat(outbox.resend(id).isQueued()).isTrue();
        }
    }
}
