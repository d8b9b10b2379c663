package dev.bookpost.tests.library;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.replies.NoServer;
import dev.bookpost.outbox.KafkaTransport;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.outbox.MailServerSource;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.kafka.TestKafka;
import dev.bookpost.tests.operations.ConsoleClient;
import dev.bookpost.tests.smtp.MockProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The library follows a mail server that changes while it runs. */
@Tag("slow")
class MailServerSourceTest extends HostApplication {
    private volatile MailServerSource saved;

    private MailOutboxBuilder following() {
        return MailOutbox.builder(pool)
                .skipMigrations()
                .from("hello@shop.example")
                .smtpSource(() -> saved.current());
    }

    private void save(MockProvider server) {
        saved = () ->
                Optional.of(MailServer.unencrypted("127.0.0.1", server.port()).login("shop", "secret"));
    }

    private void awaitSent(UUID id) {
        Eventually.until(() -> state(id) == MailState.SENT);
        assertThat(outbox.status(id).orElseThrow().attempts()).isZero();
    }

    private void awaitError(String text) {
        Eventually.until(
                () -> String.valueOf(outbox.stats().relay().lastError()).contains(text));
    }

    @Test
    void emails_wait_with_the_cause_while_the_source_throws_or_hangs() {
        saved = () -> {
            throw new IllegalStateException("No settings table");
        };
        outbox = following().maxAttempts(1).open();
        UUID id = commit(welcome(ANN));
        awaitError("No settings table");

        CompletableFuture<Optional<MailServer>> hanging = new CompletableFuture<>();
        saved = hanging::join;
        awaitError("has not answered");

        save(provider);
        hanging.complete(saved.current());
        awaitSent(id);
    }

    @Test
    void the_fallback_sends_until_a_refused_login_is_replaced() throws IOException {
        try (MockProvider fallback = new MockProvider();
                MockProvider next = new MockProvider()) {
            provider.answer("AUTH", "535 5.7.8 Wrong password");
            save(provider);
            outbox = following()
                    .fallbackUrl("smtp://" + fallback.address() + "?security=none")
                    .open();
            awaitSent(commit(welcome(ANN)));
            assertThat(fallback.accepted).hasSize(1);

            save(next);
            Eventually.until(() -> {
                awaitSent(commit(welcome(ANN)));
                return !next.accepted.isEmpty();
            });
            assertThat(outbox.providers()).extracting(ProviderStatus::name).containsExactly("smtp", "smtp-fallback");
        }
    }

    @Test
    void the_source_is_not_asked_at_startup_or_for_scheduled_or_captured_emails() {
        AtomicInteger calls = new AtomicInteger();
        saved = () -> {
            calls.incrementAndGet();
            return Optional.empty();
        };
        commit(welcome("bob@mail.example").dueAt(Instant.now().plusSeconds(3_600)));
        for (MailOutboxBuilder builder :
                List.of(following().url("capture://default"), following().allowedRecipients("bob@mail.example"))) {
            outbox = builder.open();
            UUID id = commit(welcome(ANN));
            Eventually.until(() -> outbox.readCaptured(id).isPresent());
            outbox.close();
        }
        assertThat(calls).hasValue(0);
    }

    @ParameterizedTest
    @CsvSource({"'',''", ",", "'',", ",''", "' ',left over"})
    void an_empty_user_means_no_login(String user, String password) {
        provider.answer("AUTH", "535 5.7.8 Wrong password");
        MailServer server = MailServer.unencrypted("127.0.0.1", provider.port()).login(user, password);
        saved = () -> Optional.of(server);

        for (MailOutboxBuilder builder : List.of(following(), builder().smtp(server))) {
            outbox = builder.build();
            UUID id = commit(welcome(ANN));
            outbox.sendDue();
            assertThat(state(id)).isEqualTo(MailState.SENT);
            outbox.close();
        }
    }

    @Test
    void a_bounce_mailbox_with_an_empty_user_does_not_stop_startup() {
        MailServer mailbox =
                MailServer.unencrypted("127.0.0.1", provider.port()).login("", "");

        assertThatCode(() -> builder().bounceMailbox(mailbox)).doesNotThrowAnyException();
    }

    @Test
    void the_reply_to_an_empty_password_stays_readable() {
        provider.answer("AUTH", "535 5.7.8 Wrong password");
        saved = () ->
                Optional.of(MailServer.unencrypted("127.0.0.1", provider.port()).login("shop", ""));
        outbox = following().open();
        commit(welcome(ANN));

        awaitError("Cannot sign in");
        assertThat(outbox.stats().relay().lastError()).contains("Wrong password");
    }

    @Test
    void copies_are_combined() {
        save(provider);
        outbox = following().combineRecipients(true).open();
        awaitSent(commit(welcome(ANN).cc("bob@mail.example")));

        assertThat(provider.accepted).hasSize(2);
        assertThat(provider.acceptedMessages).hasValue(1);
    }

    @Test
    void a_new_server_ends_a_long_pause_behind_an_allow_list() throws IOException {
        AtomicInteger refusals = new AtomicInteger();
        provider.script = (stage, login) ->
                stage.equals("AUTH") ? "535 5.7.8 Wrong password " + refusals.incrementAndGet() : null;
        save(provider);
        outbox = following().allowedRecipients(ANN).open();
        UUID id = commit(welcome(ANN));
        awaitError("Wrong password 2"); // this pauses sending for 200 seconds

        try (MockProvider next = new MockProvider()) {
            save(next);
            awaitSent(id);
        }
    }

    @Test
    void a_kafka_consumer_follows_the_source(@TempDir Path folder) throws IOException {
        saved = Optional::empty;
        try (TestKafka broker = TestKafka.start(folder)) {
            Map<String, String> client = Map.of("bootstrap.servers", broker.address(), "group.id", "shop");
            outbox = following()
                    .kafka(new KafkaTransport("emails", client, KafkaTransport.Mode.BOTH))
                    .open();
            UUID id = commit(welcome(ANN));
            // The broker may still be starting, and a failed publication is retried up to a minute later.
            Eventually.within(
                    Duration.ofMinutes(2),
                    () -> NoServer.isReportedBy(outbox.stats().relay()));

            save(provider);

            awaitSent(id);
            outbox.close();
        }
    }

    @Test
    void the_console_says_that_there_is_no_server_and_tests_the_one_that_was_just_saved() {
        saved = Optional::empty;
        outbox = following().open();
        ConsoleClient console = new ConsoleClient(() -> OutboxConsole.builder(outbox));
        commit(welcome(ANN));
        awaitError("none is configured");
        assertThat(console.page("/")).contains("No mail server is configured").doesNotContain("unreachable");
        assertThat(console.post("/relay", "to=bob@mail.example").body())
                .asString(UTF_8)
                .contains("has no mail server");

        save(provider);
        console.post("/relay", "to=bob@mail.example");
        assertThat(provider.recipients()).contains("bob@mail.example");
    }

    @Test
    void a_second_primary_is_refused() {
        assertThatThrownBy(builder().smtpSource(Optional::empty)::build).hasMessageContaining("Call only one");
        assertThatThrownBy(following().url("smtp://" + provider.address())::build)
                .hasMessageContaining("Call only one");
    }
}
