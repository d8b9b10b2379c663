package dev.bookpost.tests.spring.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.outbox.OutboxEvent;
import dev.bookpost.spring.MessageCustomizer;
import dev.bookpost.testkit.RecordEmails;
import dev.bookpost.testkit.RecordingGateway;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.http.MockEndpoint;
import dev.bookpost.tests.install.Shell;
import dev.bookpost.tests.operations.ConsoleClient;
import dev.bookpost.tests.spring.SpringHost;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.security.Principal;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.InvocationContext;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.invoke.convert.ConversionServiceParameterValueMapper;
import org.springframework.boot.actuate.endpoint.jmx.annotation.JmxEndpointDiscoverer;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.MimeMailMessage;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestContextManager;

/** What an application sees of its outbox: events, alerts, the Actuator endpoint and the test kit. */
@Tag("slow")
public class SpringOperationsTest extends SpringHost {

    private static final SecurityContext KIM = new SecurityContext() {
        @Override
        public Principal getPrincipal() {
            return () -> "kim";
        }

        @Override
        public boolean isUserInRole(String role) {
            return true;
        }
    };

    static class Listener {
        final List<OutboxEvent> events = new CopyOnWriteArrayList<>();

        @EventListener
        void on(OutboxEvent event) {
            events.add(event);
        }
    }

    @Test
    void a_dead_email_is_published_as_an_event_and_reported_to_the_webhook() throws IOException {
        MockEndpoint webhook = closeLater(new MockEndpoint(number -> "ok"));
        provider.answer("RCPT", "550 5.2.1 Disabled");
        start(pool, beans -> beans.registerBean(Listener.class));
        context.getBean(JavaMailSender.class).send(message(ANN));
        List<OutboxEvent> events = context.getBean(Listener.class).events;
        Eventually.until(() -> !events.isEmpty());
        assertThat(events)
                .singleElement()
                .extracting(OutboxEvent::type, OutboxEvent::recipient)
                .containsExactly(OutboxEvent.Type.DEAD, ANN);

        start("bookpost.outbox.alert-webhook-url=" + webhook.url());

        Eventually.until(() -> webhook.requests.toString().contains("1 email is dead"));
    }

    @Test
    void an_address_that_was_refused_gets_the_next_email_once_its_mailbox_exists() {
        provider.answer("RCPT", "550 5.1.1 Unknown");
        JavaMailSender sender = start("bookpost.outbox.dispatch=false");
        sender.send(message(ANN));
        assertThat(outbox.sendDue()).isZero();
        provider.script = (stage, recipient) -> null;

        sender.send(message(ANN));

        assertThat(outbox.sendDue()).isOne();
        assertThat(outbox.liftSuppression(ANN)).isFalse();
    }

    /** Calls the operation that has these parameters, as Actuator does. */
    private String call(String operation, Map<String, Object> arguments) {
        return callAs(KIM, operation, arguments);
    }

    private String callAs(SecurityContext user, String operation, Map<String, Object> arguments) {
        return String.valueOf(new JmxEndpointDiscoverer(
                        context, new ConversionServiceParameterValueMapper(), List.of(), List.of(), List.of())
                .getEndpoints().stream()
                        .flatMap(endpoint -> endpoint.getOperations().stream())
                        .filter(candidate -> candidate.getName().equals(operation))
                        .findAny()
                        .orElseThrow()
                        .invoke(new InvocationContext(user, arguments)));
    }

    @Test
    void the_endpoint_shows_the_explanation_of_a_bounce() {
        start("bookpost.outbox.dispatch=false", "management.endpoints.web.exposure.include=mailoutbox");
        UUID id = commit(welcome(ANN));
        outbox.sendDue();
        outbox.recordBounce(id, BounceType.SOFT, "552 5.2.2 Mailbox full");

        assertThat(List.of(
                        Map.<String, Object>of("what", id.toString()),
                        Map.<String, Object>of("what", "emails", "state", "sent")))
                .allSatisfy(
                        request -> assertThat(call("read", request)).contains("explanation=552 5.2.2 Mailbox full"));
    }

    @Test
    void the_endpoint_exists_only_when_exposed_and_manages_emails_without_showing_them() {
        start("bookpost.outbox.dispatch=false");
        assertThat(context.containsBean("mailOutboxEndpoint")).isFalse();
        start("bookpost.outbox.dispatch=false", "management.endpoints.web.exposure.include=mailoutbox");
        provider.answer("RCPT", "550 5.1.1 Unknown");
        String id = commit(welcome(ANN).reference("user:42")).toString();

        call("act", Map.of("action", "pause"));
        outbox.sendDue();
        assertThat(call("stats", Map.of())).contains("due=1", "paused=true");
        call("act", Map.of("action", "resume"));
        outbox.sendDue();
        assertThat(call("read", Map.of("what", "emails", "state", "dead")))
                .contains(id, "user:42", "5.1.1")
                .doesNotContain("Hello", "Welcome");
        assertThat(call("act", Map.of("action", "requeue", "id", id))).isEqualTo("{done=false, reason=SUPPRESSED}");
        assertThat(call("read", Map.of("what", "emails", "recipient", ANN, "reference", "user:42", "kind", "email")))
                .contains(id);
        assertThat(call("read", Map.of("what", "emails", "recipient", "bob@mail.example")))
                .doesNotContain(id);
        assertThat(call("read", Map.of("what", "suppressions"))).contains(ANN);
        assertThat(call("act", Map.of("action", "requeue-all", "kind", "email", "dryRun", true)))
                .isEqualTo("{dryRun=true, filter={kind=email}, matched=1, requeued=0, skipped={SUPPRESSED=1}}");
        assertThat(call(
                        "act",
                        Map.of(
                                "action",
                                "requeue-all",
                                "dryRun",
                                false,
                                "matched",
                                0,
                                "since",
                                "2999-01-01T00:00:00Z")))
                .startsWith("{dryRun=false, filter={since=2999-01-01T00:00:00Z}, matched=0,");
        assertThat(call(
                        "act",
                        Map.of("action", "requeue-all", "dryRun", true, "all", true, "before", "2020-01-01T00:00:00Z")))
                .startsWith("{dryRun=true, filter={before=2020-01-01T00:00:00Z}, matched=0,");
        assertThatThrownBy(() -> call("act", Map.of("action", "requeue-all", "all", true, "dry-run", true)))
                .hasMessageContaining("needs dryRun");
        assertThat(call("read", Map.of("what", "emails", "since", "2999-01-01T00:00:00Z")))
                .doesNotContain(id);
        assertThatThrownBy(() -> call("act", Map.of("action", "requeue-all"))).hasMessageContaining("needs a filter");
        assertThatThrownBy(() -> call("act", Map.of("action", "discard", "id", id, "dryRun", true)))
                .hasMessageContaining("Only requeue-all");
        assertThatThrownBy(() -> call("act", Map.of("action", "pause", "kind", "email")))
                .hasMessageContaining("pause cannot be limited by kind");
        assertThat(call("act", Map.of("action", "pause", "reason", "x"))).isEqualTo("{done=true}");
        assertThat(call("act", Map.of("action", "resume", "all", true, "dryRun", false)))
                .isEqualTo("{done=true}");
        assertThat(call("act", Map.of("action", "lift-suppression", "address", ANN)))
                .isEqualTo("{done=true}");
        assertThat(call("act", Map.of("action", "requeue", "id", id, "recipient", ANN)))
                .isEqualTo("{done=true}");
        assertThat(call("act", Map.of("action", "discard", "id", id))).isEqualTo("{done=true}");
        call("act", Map.of("action", "erase", "address", ANN));
        assertThat(call("read", Map.of("what", id + "." + UUID.randomUUID())))
                .contains("DISCARDED")
                .doesNotContain(ANN);
    }

    @Test
    void requeue_all_retries_no_more_emails_than_its_dry_run_has_counted() {
        start("bookpost.outbox.dispatch=false", "management.endpoints.web.exposure.include=mailoutbox")
                .send(message(ANN, "bob@mail.example"));
        JdbcMailOutbox outbox = context.getBean(JdbcMailOutbox.class);
        db.execute("update bookpost.email_outbox set dead = true, reason = 'REFUSED'");
        Map<String, Object> request = new HashMap<>(Map.of("action", "requeue-all", "kind", "email", "dryRun", false));

        request.put("recipent", ANN);
        assertThatThrownBy(() -> call("act", request)).hasMessageContaining("matched");
        request.put("matched", 1);
        assertThatThrownBy(() -> call("act", request)).hasMessageContaining("2 emails match");
        assertThat(outbox.stats().dead()).isEqualTo(2);

        request.put("recipient", ANN);
        assertThat(call("act", request)).contains("matched=1, requeued=1");
    }

    @Test
    void the_endpoint_resends_a_kept_email_and_takes_no_address() throws MessagingException {
        JavaMailSender sender = start(
                "bookpost.outbox.dispatch=false",
                "bookpost.outbox.keep-contents=7d",
                "management.endpoints.web.exposure.include=mailoutbox");
        String id = commit(welcome(ANN)).toString();
        MimeMessage code = sender.createMimeMessage();
        message(ANN).copyTo(new MimeMailMessage(code));
        code.setHeader("X-Bookpost-Sensitive", "true");
        code.setHeader("X-Bookpost-Reference", "code");
        sender.send(code);
        context.getBean(MailOutbox.class).sendDue();

        assertThatThrownBy(() -> call("act", Map.of("action", "resend", "id", id, "address", "eve@mail.example")))
                .hasMessageContaining("It takes id");
        assertThat(call(
                        "act",
                        Map.of(
                                "action",
                                "resend",
                                "id",
                                outbox.findByReference("code").getFirst().id().toString())))
                .isEqualTo("{done=false, reason=SENSITIVE}");
        assertThat(call("act", Map.of("action", "resend", "id", id))).startsWith("{done=true, id=");
        assertThat(outbox.sendDue()).isOne();
        assertThat(provider.accepted).noneMatch(sent -> sent.source().contains("Sensitive"));
    }

    private record Marker(int getOrder, String word) implements MessageCustomizer, Ordered {
        @Override
        public void customize(MimeMessage message) throws MessagingException {
            String before = Objects.toString(message.getHeader("X-Bookpost-Reference", null), "");
            message.setHeader("X-Bookpost-Reference", before + word);
        }
    }

    @Test
    void customizers_give_options_in_their_order_also_to_a_simple_message() {
        start(
                pool,
                beans -> {
                    beans.registerBean("late", MessageCustomizer.class, () -> new Marker(2, "42"));
                    beans.registerBean("early", MessageCustomizer.class, () -> new Marker(1, "reset:"));
                },
                "bookpost.outbox.dispatch=false");

        context.getBean(JavaMailSender.class).send(message(ANN));

        assertThat(outbox.findByReference("reset:42")).hasSize(1);
    }

    @Test
    void every_action_applies_or_refuses_every_condition() {
        start("bookpost.outbox.dispatch=false", "management.endpoints.web.exposure.include=mailoutbox");
        provider.answer("RCPT", "550 5.2.1 Disabled");
        UUID dead = commit(welcome(ANN));
        outbox.sendDue();
        Map<String, Object> unmet = Map.of(
                "id", UUID.randomUUID().toString(),
                "address", "bob@mail.example",
                "recipient", "bob@mail.example",
                "reference", "order:1",
                "kind", "invoice",
                "since", "2999-01-01T00:00:00Z",
                "before", "2020-01-01T00:00:00Z",
                "reason", "TOO_OLD",
                "filter", "kind=invoice",
                "matched", 0);
        List<Map<String, Object>> requests = List.of(
                Map.of("action", "requeue", "id", dead.toString()),
                Map.of("action", "discard", "id", dead.toString()),
                Map.of("action", "requeue-all", "all", true, "dryRun", false, "matched", 1),
                Map.of("action", "erase", "address", ANN),
                Map.of("action", "pause"));

        for (Map<String, Object> request : requests) {
            unmet.forEach((name, value) -> {
                Map<String, Object> limited = new HashMap<>(request);
                limited.put(name, value);

                Throwable refusal = catchThrowable(() -> call("act", limited));

                assertThat(refusal == null || refusal instanceof InvalidEndpointRequestException)
                        .as("%s", refusal)
                        .isTrue();
                assertThat(outbox.status(dead).orElseThrow())
                        .as("after %s", limited)
                        .extracting(TrackedMail::state, TrackedMail::recipient)
                        .containsExactly(MailState.DEAD, ANN);
                assertThat(outbox.stats().paused()).as("after %s", limited).isFalse();
            });
        }
    }

    @Test
    void a_remark_about_the_user_is_accepted_but_does_not_name_the_operator() {
        start("bookpost.outbox.dispatch=false", "management.endpoints.web.exposure.include=mailoutbox");

        for (String action : List.of("pause", "resume")) {
            assertThat(callAs(SecurityContext.NONE, "act", Map.of("action", action, "user", "eve", "security", "eve")))
                    .isEqualTo("{done=true}");
        }

        assertThat(new ConsoleClient(() -> OutboxConsole.builder(outbox)).page("/"))
                .contains("by actuator")
                .doesNotContain("by eve");
    }

    @Test
    void the_endpoint_rejects_an_invalid_query() {
        start("bookpost.outbox.dispatch=false", "management.endpoints.web.exposure.include=mailoutbox");

        for (Map<String, Object> invalid : List.<Map<String, Object>>of(
                Map.of("what", "nothing"),
                Map.of("what", "emails", "limit", 0),
                Map.of("what", "emails", "recipient", "ann"),
                Map.of("what", "emails", "kind", ""),
                Map.of("what", "suppressions", "recipient", ANN),
                Map.of("what", "suppressions", "state", "dead"),
                Map.of("what", "emails", "since", "yesterday"),
                Map.of("what", "emails", "cursor", "x"),
                Map.of("what", "emails", "state", "x"))) {
            assertThatThrownBy(() -> call("read", invalid)).isInstanceOf(InvalidEndpointRequestException.class);
        }
    }

    /** An application's own test. */
    @RecordEmails
    @SpringBootTest(
            classes = {Application.class, UsersTest.Database.class},
            properties = {"bookpost.outbox.mail-sender=true", "spring.main.web-application-type=none"})
    @DirtiesContext
    public static class UsersTest {
        @Autowired
        public JavaMailSender sender;

        @Autowired
        public RecordingGateway gateway;

        static class Database {
            @Bean
            HikariDataSource dataSource() {
                return TestDatabase.pool(DATABASE_URL);
            }
        }
    }

    @Test
    void one_annotation_records_the_emails_of_a_spring_boot_test() throws Exception {
        TestContextManager spring = new TestContextManager(UsersTest.class);
        UsersTest test = new UsersTest();
        spring.prepareTestInstance(test);
        this.<AutoCloseable>closeLater(spring::afterTestClass);

        test.sender.send(message(ANN));

        assertThat(test.gateway.awaitSent(1).getFirst().message().getSubject()).isEqualTo("Welcome");
        assertThat(provider.accepted).isEmpty();
    }

    @Test
    void the_metadata_for_ides_and_the_manual_name_every_property() throws IOException, ClassNotFoundException {
        JsonNode metadata = new JsonMapper()
                .readTree(Files.readString(Shell.PROJECT.resolve(
                        "library/spring-boot-starter/target/classes/META-INF/spring-configuration-metadata.json")));
        List<String> bound = Stream.of(
                        propertiesOf(Class.forName("dev.bookpost.spring.internal.config.OutboxProperties")),
                        propertiesOf(Class.forName("dev.bookpost.spring.internal.config.SendingProperties")),
                        propertiesOf(Class.forName("dev.bookpost.spring.internal.config.ConsoleProperties"))
                                .map("console."::concat))
                .flatMap(each -> each)
                .toList();
        List<String> names = Stream.concat(
                        bound.stream(), Stream.of("enabled", "tracing", "webhooks", "console.enabled"))
                .toList();

        assertThat(metadata.get("properties").findValuesAsText("name"))
                .containsExactlyInAnyOrderElementsOf(
                        names.stream().map("bookpost.outbox."::concat).toList());
        assertThat(Files.readString(Shell.PROJECT.resolve("docs/settings.md")))
                .contains(names.stream().map(name -> "`" + name + "`").toList());
    }

    private static Stream<String> propertiesOf(Class<?> record) {
        return Stream.of(record.getRecordComponents()).flatMap(component -> {
            String name = component.getName().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
            return component.getType().isRecord()
                    ? propertiesOf(component.getType()).map(nested -> name + "." + nested)
                    : Stream.of(name);
        });
    }

    @Test
    void the_endpoint_discards_the_queued_emails_that_it_counted_and_refuses_a_misspelled_filter() {
        start("bookpost.outbox.dispatch=false", "management.endpoints.web.exposure.include=mailoutbox");
        commit(welcome(ANN).kind("bug"));
        commit(welcome(ANN));
        String counted = call("act", Map.of("action", "discard-queued", "filter", "kind=bug", "dryRun", true));
        String upTo = counted.replaceAll(".*upTo=|}", "");
        commit(welcome(ANN).kind("bug"));
        BiFunction<String, String, String> discard = (field, value) -> call(
                "act", Map.of("action", "discard-queued", field, value, "dryRun", false, "upTo", upTo, "matched", 1));

        assertThat(List.<Map<String, Object>>of(
                        Map.of(
                                "action",
                                "discard-queued",
                                "filter",
                                "all",
                                "dryRun",
                                true,
                                "before",
                                "2020-01-01T00:00:00Z"),
                        Map.of("action", "discard-queued", "filter", "all", "dryRun", false, "upTo", upTo)))
                .allSatisfy(request -> assertThatThrownBy(() -> call("act", request))
                        .isInstanceOf(InvalidEndpointRequestException.class));
        assertThatThrownBy(() -> discard.apply("filter", "all"))
                .isInstanceOf(InvalidEndpointRequestException.class)
                .hasMessageContaining("Count them again");

        for (String filter : List.of("recipient=" + ANN + "&knid=bug", "kind=", "", "kind=bug&kind=email")) {
            assertThatThrownBy(() -> discard.apply("filter", filter))
                    .isInstanceOf(InvalidEndpointRequestException.class);
        }
        assertThatThrownBy(() -> discard.apply("fitler", "kind=bug"))
                .isInstanceOf(InvalidEndpointRequestException.class);
        assertThat(discard.apply("filter", "kind=bug")).contains("discarded=1");
        assertThat(outbox.stats().pending()).isEqualTo(2);
        assertThat(new ConsoleClient(() -> OutboxConsole.builder(outbox)).page("/"))
                .contains("1 email discarded by kim");
    }

    @Test
    void neither_the_endpoint_nor_the_log_shows_a_link_that_a_refusal_quotes() {
        start("bookpost.outbox.dispatch=false", "management.endpoints.web.exposure.include=mailoutbox");
        provider.answer("DOT", "554 5.7.1 Blocked https://shop.example/reset?token=s3cret");
        commit(welcome(ANN));
        try (LogRecorder log = new LogRecorder("dev.bookpost")) {
            outbox.sendDue();

            assertThat(call("read", Map.of("what", "emails")) + log.messages())
                    .contains("https://shop.example/...")
                    .doesNotContain("s3cret");
        }
    }

    @Test
    void the_start_says_that_emails_are_queued_and_for_which_server() {
        try (LogRecorder log = new LogRecorder(JdbcMailOutbox.class.getName())) {
            start();

            assertThat(log.messages()).singleElement().asString().contains("queued", "127.0.0.1:" + provider.port());
        }
    }
}
