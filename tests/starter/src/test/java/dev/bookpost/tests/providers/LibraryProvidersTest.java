package dev.bookpost.tests.providers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.OutboxEvent;
import dev.bookpost.outbox.OutboxMetrics;
import dev.bookpost.outbox.OutboxTracing;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.providers.StandIn.Behaviour;
import dev.bookpost.tests.providers.StandIn.Event;
import dev.bookpost.tests.spring.SpringHost;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.assertj.core.util.Throwables;
import org.eclipse.jetty.ee10.servlet.FilterHolder;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.server.Server;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.web.context.support.AnnotationConfigWebApplicationContext;

/** Provider URLs and webhooks in the library and the starter. */
@Tag("slow")
class LibraryProvidersTest extends SpringHost {
    private final List<OutboxEvent.Type> events = new CopyOnWriteArrayList<>();

    private MailOutboxBuilder through(String url) {
        return MailOutbox.builder(pool)
                .skipMigrations()
                .url(url)
                .from("hello@shop.example")
                .listener(event -> events.add(event.type()));
    }

    private int receive(Webhook request) {
        return outbox.receiveWebhook(request.provider(), request::header, new ByteArrayInputStream(request.bytes()));
    }

    @BeforeEach
    void forgetEvents() {
        events.clear();
        usesMailProperties = true;
    }

    @ParameterizedTest
    @ValueSource(strings = {"ses", "resend", "postmark"})
    void an_event_resolves_an_email_whose_reply_was_lost(String name) {
        StandIn api = closeLater(StandIn.of(name));
        api.always(Behaviour.LOSE_REPLY);
        outbox = through(api.url()).build();
        UUID id = commit(welcome(ANN));
        assertThat(outbox.sendDue()).isZero();

        Webhook delivered = api.event(Event.DELIVERED, api.accepted().getFirst());
        assertThat(List.of(receive(delivered), receive(delivered))).containsOnly(200);
        assertThat(state(id)).isEqualTo(MailState.SENT);
        Delivery delivery = outbox.delivery(id).orElseThrow();
        assertThat(delivery.provider()).isEqualTo(name);
        assertThat(delivery.providerId()).isEqualTo(api.accepted().getFirst().id());
        outbox.close();
        assertThat(events).containsExactly(OutboxEvent.Type.SENT, OutboxEvent.Type.DELIVERED);
    }

    @ParameterizedTest
    @CsvSource({"ses, Send", "resend, email.sent", "postmark, Bounce"})
    void an_event_of_any_type_prevents_a_second_send(String name, String type) {
        StandIn api = closeLater(StandIn.of(name));
        api.always(Behaviour.LOSE_REPLY);
        outbox = through(api.url()).build();
        for (String reported : List.of(type, "Invented")) {
            UUID id = commit(welcome(ANN));
            outbox.sendDue();
            Instant now = Instant.now();
            String event =
                    api.eventJson(Event.ACCEPTED, api.accepted().getLast(), now).toString();
            assertThat(receive(api.sign(event.replace('"' + type + '"', '"' + reported + '"'), now)))
                    .isEqualTo(200);
            assertThat(state(id)).isEqualTo(MailState.SENT);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ses", "resend", "postmark"})
    void an_address_on_the_providers_list_is_suppressed_even_if_the_event_has_only_an_id(String name) {
        StandIn api = closeLater(StandIn.of(name));
        outbox = through(api.url()).build();
        commit(welcome(ANN));
        outbox.sendDue();
        receive(api.event(
                Event.SUPPRESSED, new StandIn.Email(api.accepted().getFirst().id(), ANN, "")));

        UUID next = commit(welcome(ANN));
        outbox.sendDue();
        assertThat(state(next)).isEqualTo(MailState.DISCARDED);
    }

    @Test
    void resend_sends_the_retry_of_an_email_that_it_reported_as_not_sent() {
        StandIn resend = closeLater(StandIn.of("resend"));
        resend.always(Behaviour.LOSE_REPLY);
        outbox = through(resend.url()).build();
        commit(welcome(ANN));
        outbox.sendDue();
        receive(resend.event(Event.FAILED, resend.accepted().getFirst()));

        resend.always(Behaviour.ACCEPT);
        db.execute("update bookpost.email_outbox set next_attempt_at = now()");
        assertThat(outbox.sendDue()).isOne();
        assertThat(resend.accepted()).hasSize(2);
    }

    @Test
    void a_quota_that_another_process_heard_of_is_shown_and_emails_take_the_fallback() {
        StandIn resend = closeLater(StandIn.of("resend"));
        StandIn postmark = closeLater(StandIn.of("postmark"));
        outbox = through(resend.url()).build();
        commit(welcome(ANN));
        outbox.sendDue();
        Instant now = Instant.now();
        String event = resend.eventJson(Event.FAILED, resend.accepted().getFirst(), now)
                .toString();
        receive(resend.sign(event.replace("invalid_attachment", "reached_daily_quota"), now));
        // The pause ends at midnight UTC, which may be just about to come.
        db.execute("update bookpost.outbox_provider set since = since + interval '1 hour'");
        closeLater(() -> db.execute("delete from bookpost.outbox_provider"));
        commit(welcome("bob@mail.example"));

        JdbcMailOutbox sender =
                closeLater(through(resend.url()).fallbackUrl(postmark.url()).open());
        Eventually.until(() -> postmark.acceptances().containsKey("bob@mail.example"));
        Eventually.until(
                () -> sender.providers().stream().anyMatch(status -> status.state() == RelayState.QUOTA_EXCEEDED));
        assertThat(resend.accepted()).hasSize(1);
    }

    @Test
    void unmatched_events_are_counted_and_logged_once() {
        StandIn ses = closeLater(StandIn.of("ses"));
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        outbox = through(ses.url()).metrics(new OutboxMetrics(meters)).build();
        LogRecorder log = closeLater(new LogRecorder("dev.bookpost.application.outbox.bounces.ReceiveEventsUseCase"));
        for (int i = 0; i < 3; i++) {
            assertThat(receive(ses.event(Event.HARD_BOUNCE, new StandIn.Email("theirs-" + i, ANN, ""))))
                    .isEqualTo(200);
        }
        assertThat(meters.counter("bookpost.events.unmatched").count()).isEqualTo(3);
        assertThat(log.messages())
                .singleElement()
                .asString()
                .contains("theirs-0", "no tracking code")
                .doesNotContain(ANN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ses", "resend", "postmark"})
    void events_match_an_email_that_was_sent_over_smtp(String name) {
        StandIn api = closeLater(StandIn.of(name));
        outbox = through("smtp://127.0.0.1:" + provider.port() + "?security=none&" + api.eventParameters())
                .build();
        UUID id = commit(welcome(ANN));
        assertThat(outbox.sendDue()).isOne();

        String code = TrackingCode.findIn(provider.accepted.getFirst().source())
                .getFirst()
                .text();
        assertThat(receive(api.event(Event.COMPLAINT, new StandIn.Email("theirs", ANN, code))))
                .isEqualTo(200);
        assertThat(outbox.status(id).orElseThrow().bounce().type()).isEqualTo(BounceType.COMPLAINT);
    }

    @Test
    void the_key_and_the_providers_id_pass_through_encryption_and_tracing() {
        StandIn resend = closeLater(StandIn.of("resend"));
        Iterator<StandIn.Action> replies = List.<StandIn.Action>of(
                        resend.unverifiedSender(), Behaviour.LOSE_REPLY, Behaviour.ACCEPT)
                .iterator();
        resend.script = request -> replies.next();
        outbox = through(resend.url())
                .secretKey("a key for tests, long enough to be accepted")
                .tracing(new OutboxTracing(ObservationRegistry.create()))
                .build();
        UUID id = commit(welcome(ANN));
        for (int attempt = 0; attempt < 3; attempt++) {
            outbox.sendDue();
            db.execute("update bookpost.email_outbox set next_attempt_at = now()");
        }

        List<String> keys = resend.requests().stream()
                .map(request -> request.headers().get("Idempotency-Key"))
                .toList();
        assertThat(keys.get(1)).isEqualTo(keys.get(2)).isNotEqualTo(keys.get(0));
        assertThat(resend.accepted()).hasSize(1);
        assertThat(outbox.delivery(id).orElseThrow().providerId())
                .isEqualTo(resend.accepted().getFirst().id());
    }

    @Test
    void a_url_beside_a_mail_server_is_refused() {
        assertThatThrownBy(() -> builder().url("resend://re_secret@default").build())
                .hasMessageContaining("not both");
        assertThatThrownBy(() -> start("bookpost.outbox.url=resend://re_secret@default"))
                .hasStackTraceContaining("bookpost.outbox.url is set, and so is a mail server");
    }

    @Test
    void an_invalid_url_is_named_but_not_quoted() {
        Throwable failure = catchThrowable(() -> start("bookpost.outbox.fallback-url=resend://re_secret@elsewhere"));
        assertThat(failure).hasStackTraceContaining("bookpost.outbox.fallback-url is invalid");
        assertThat(Throwables.getStackTrace(failure)).doesNotContain("re_secret");
    }

    @Test
    void the_starter_sends_through_the_url_and_falls_back_to_smtp() {
        StandIn postmark = closeLater(StandIn.of("postmark"));
        usesMailProperties = false;
        JavaMailSender sender = start(
                "bookpost.outbox.url=" + postmark.url(),
                "bookpost.outbox.fallback-url=smtp://127.0.0.1:" + provider.port() + "?security=none");
        sender.send(message(ANN));
        Eventually.until(() -> postmark.acceptances().containsKey(ANN));

        postmark.always(postmark.quotaExceeded());
        sender.send(message("bob@mail.example"));
        assertThat(awaitAccepted(1).getFirst().recipient()).isEqualTo("bob@mail.example");
    }

    @Test
    void the_starter_serves_the_webhooks_only_when_asked() throws Exception {
        StandIn resend = closeLater(StandIn.of("resend"));
        assertThat(webApplication(resend, false).getBeansOfType(Filter.class)).isEmpty();

        ServletContextHandler shop = new ServletContextHandler("/shop");
        Filter filter = webApplication(resend, true).getBean(Filter.class);
        shop.addFilter(new FilterHolder(filter), "/*", EnumSet.of(DispatcherType.REQUEST));
        Server jetty = new Server(new InetSocketAddress("127.0.0.1", 0));
        jetty.setHandler(shop);
        jetty.start();
        closeLater(jetty::stop);

        outbox = through(resend.url()).build();
        UUID id = commit(welcome(ANN));
        outbox.sendDue();
        Webhook delivered = resend.event(Event.DELIVERED, resend.accepted().getFirst());
        String base = "http://127.0.0.1:" + jetty.getURI().getPort() + "/shop";
        assertThat(delivered.withHeader("svix-signature", null).postTo(base)).isEqualTo(401);
        assertThat(new Webhook("ses", Map.of(), "{}").postTo(base)).isEqualTo(404);
        assertThat(outbox.delivery(id).orElseThrow().deliveredAt()).isNull();
        assertThat(delivered.postTo(base)).isEqualTo(200);
        assertThat(outbox.delivery(id).orElseThrow().deliveredAt()).isNotNull();
    }

    @ParameterizedTest
    @MethodSource(EventSource.OVER_SMTP)
    void the_starter_serves_the_webhook_of_its_provider_and_leaves_the_others_to_the_application(String name)
            throws Exception {
        EventSource source = closeLater(EventSource.of(name));
        ServletContextHandler shop = new ServletContextHandler("/");
        shop.addFilter(
                new FilterHolder(webApplication(source, true).getBean(Filter.class)),
                "/*",
                EnumSet.of(DispatcherType.REQUEST));
        shop.addServlet(new OwnWebhook(), "/webhooks/*");
        Server jetty = new Server(new InetSocketAddress("127.0.0.1", 0));
        jetty.setHandler(shop);
        jetty.start();
        closeLater(jetty::stop);
        String base = "http://127.0.0.1:" + jetty.getURI().getPort();
        outbox = through(source.url()).build();
        UUID id = commit(welcome(ANN));
        outbox.sendDue();

        assertThat(source.event(Event.SOFT_BOUNCE, source.accepted().getFirst()).postTo(base))
                .isEqualTo(200);

        assertThat(outbox.status(id).orElseThrow().bounced()).isTrue();
        assertThat(Stream.concat(EventSource.namesOverSmtp(), Stream.of("stripe"))
                        .filter(other -> !other.equals(name)))
                .map(other -> new Webhook(other, Map.of(), "202").postTo(base))
                .containsOnly(202);
    }

    /** Answers with the status in the request's body. */
    private static final class OwnWebhook extends HttpServlet {
        private static final long serialVersionUID = 1;

        @Override
        protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
            response.setStatus(Integer.parseInt(request.getReader().readLine()));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "true, The events of SendGrid are received at /webhooks/sendgrid",
        "false, This application does not serve /webhooks/sendgrid"
    })
    void the_start_says_whose_events_are_expected_and_whether_they_are_served(boolean serves, String line) {
        LogRecorder log = closeLater(new LogRecorder("dev.bookpost.spring.Webhooks"));

        webApplication(closeLater(EventSource.of("sendgrid")), serves);

        assertThat(log.messages()).singleElement().asString().startsWith(line);
    }

    private AnnotationConfigWebApplicationContext webApplication(EventSource api, boolean servesWebhooks) {
        AnnotationConfigWebApplicationContext web = closeLater(new AnnotationConfigWebApplicationContext());
        web.register(Application.class);
        web.addBeanFactoryPostProcessor(beans -> beans.registerSingleton("dataSource", pool));
        TestPropertyValues.of(
                        "bookpost.outbox.url=" + api.url(),
                        "bookpost.outbox.dispatch=false",
                        "bookpost.outbox.webhooks=" + servesWebhooks)
                .applyTo(web);
        web.refresh();
        return web;
    }

    @ParameterizedTest
    @ValueSource(strings = {"ses", "resend", "postmark"})
    void a_bounce_in_an_event_is_reported_even_without_a_webhook(String name) {
        StandIn api = closeLater(StandIn.of(name));
        LogRecorder log = closeLater(new LogRecorder("dev.bookpost.application.outbox.alerts"));
        outbox = through(api.url()).open();
        UUID id = commit(welcome(ANN));
        Eventually.until(() -> state(id) == MailState.SENT);

        receive(api.event(Event.HARD_BOUNCE, api.accepted().getFirst()));
        outbox.close();

        assertThat(log.messages()).singleElement().asString().contains("1 email has bounced");
    }
}
