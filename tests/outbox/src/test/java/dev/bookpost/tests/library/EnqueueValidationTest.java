package dev.bookpost.tests.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.outbox.OutgoingEmail;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** One table of inputs, on which Java and the SQL function must agree. */
class EnqueueValidationTest extends HostApplication {

    record Input(String field, String value, boolean valid) {
        @Override
        public String toString() {
            return "%s: %.30s".formatted(field, value);
        }
    }

    static List<Input> inputs() {
        List<Input> inputs = new ArrayList<>();
        add(
                inputs,
                "recipient",
                true,
                " Ann@Mail.Example\n",
                "o'neil+x%s@a-b.example",
                "a@localhost",
                "a".repeat(64) + "@x.example");
        add(
                inputs,
                "recipient",
                false,
                null,
                "",
                "ann",
                "a@1",
                "a..b@x.example",
                "a@-x.example",
                "a@x.1",
                "Ann <a@x.example>",
                "a@x.example,b@x.example",
                "a@x.example\nb@x.example",
                "민지@x.example",
                "a".repeat(65) + "@x.example");
        add(inputs, "subject", true, "100%0A '; --", "🧘".repeat(500));
        add(inputs, "subject", false, null, "", "a\r\nBcc: b@x.example", "a\n", "a\u0085", "a".repeat(501));
        for (String body : List.of("body", "html")) {
            add(inputs, body, true, "", "a".repeat(1 << 20));
            add(inputs, body, false, "가".repeat(350_000));
        }
        add(inputs, "body", false, (String) null);
        for (String key : List.of("kind", "reference", "group_key", "dedup_key")) {
            add(inputs, key, true, "가".repeat(200));
            add(inputs, key, false, "", "a\tb", "a".repeat(201));
        }
        add(inputs, "reference", true, "42", "01932C07-B0A0-7000-8000-00000000002A");
        add(inputs, "due_at", false, "1969-12-31T00:00:00Z");
        add(inputs, "expires_at", true, "9999-01-01T00:00:00Z");
        add(inputs, "expires_at", false, "2001-01-01T00:00:00Z");
        return inputs;
    }

    private static void add(List<Input> inputs, String field, boolean valid, String... values) {
        Stream.of(values).forEach(value -> inputs.add(new Input(field, value, valid)));
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void java_and_sql_agree(Input input) {
        Map<String, String> fields = new HashMap<>(Map.of(
                "recipient", ANN, "subject", "Hi", "body", "Hi", "reference", "r", "due_at", "2001-01-01T00:00:00Z"));
        fields.put(input.field(), input.value());
        if (input.valid()) {
            List<UUID> ids = List.of(inJava(fields), inSql(fields));
            List<TrackedMail> stored = outbox.findByReference(fields.get("reference"));
            assertThat(stored).extracting(TrackedMail::id).containsAll(ids);
            assertThat(stored.getFirst().recipient()).isEqualTo(stored.getLast().recipient());
        } else {
            assertThatThrownBy(() -> inJava(fields)).isInstanceOf(IllegalArgumentException.class);
            assertThat(catchThrowable(() -> inSql(fields)).getCause()).hasMessageContaining("ERROR: " + input.field());
        }
    }

    private UUID inJava(Map<String, String> fields) {
        OutgoingEmail email = OutgoingEmail.to(fields.get("recipient"));
        Map<String, Consumer<String>> setters = Map.of(
                "subject",
                email::subject,
                "body",
                email::text,
                "html",
                email::html,
                "kind",
                email::kind,
                "reference",
                email::reference,
                "group_key",
                email::group,
                "dedup_key",
                email::dedupKey,
                "due_at",
                time -> email.dueAt(Instant.parse(time)),
                "expires_at",
                time -> email.expiresAt(Instant.parse(time)));
        setters.forEach(
                (field, setter) -> Optional.ofNullable(fields.get(field)).ifPresent(setter));
        return commit(email);
    }

    private UUID inSql(Map<String, String> fields) {
        String arguments = fields.keySet().stream()
                .map(field -> field + (field.endsWith("_at") ? " => ?::timestamptz" : " => ?::text"))
                .collect(Collectors.joining(", "));
        return (UUID) db.fetchValue(
                "select bookpost.outbox_enqueue(" + arguments + ")",
                fields.values().toArray());
    }

    @Test
    void what_only_java_offers_has_limits_too() {
        List<Consumer<OutgoingEmail>> mistakes = List.of(
                email -> email.text("a\0"),
                email -> email.header("bcc", ANN),
                email -> email.header("X: y", "z"),
                email -> email.header("X", "y\r\nZ: z"),
                email -> email.attach("a", "text/plain\r\nX: y", new byte[1]),
                email -> email.attach("a", "image/png", new byte[(25 << 20) + 1]));
        assertThat(mistakes)
                .allSatisfy(mistake -> assertThatThrownBy(() -> mistake.accept(welcome(ANN)))
                        .isInstanceOf(IllegalArgumentException.class));
    }

    @Test
    void a_caller_needs_the_function_and_can_read_nothing() throws SQLException {
        try (Connection connection = begin()) {
            DSLContext sql = DSL.using(connection);
            sql.execute("create role shop; grant usage on schema bookpost to shop");
            assertThat(sql.fetchValue(
                            "select has_function_privilege('shop', 'bookpost.outbox_enqueue'::regproc, 'execute')"))
                    .isEqualTo(false);
            sql.execute("grant execute on function bookpost.outbox_enqueue to shop; set local role shop");
            assertThat(sql.fetchValue("select bookpost.outbox_enqueue(?, 'Hi', 'Hi', dedup_key => 'k')", ANN))
                    .isInstanceOf(UUID.class);
            assertThatThrownBy(() -> sql.fetch("select * from bookpost.email_outbox"))
                    .hasMessageContaining("permission denied");
            connection.rollback();
        }
    }
}
