package dev.bookpost.tests.spring.transaction;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.outbox.EmailFilter;
import dev.bookpost.tests.bounces.Reports;
import dev.bookpost.tests.compatibility.ApiTypes;
import dev.bookpost.tests.operations.ConsoleClient;
import dev.bookpost.tests.store.StoreFixture;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.mail.javamail.MimeMailMessage;
import org.springframework.mail.javamail.MimeMessagePreparator;

/** Lists the methods of the library and the starter that can reach the database, and makes up arguments for them. */
public final class PublicMethods {

    /** Values, settings, callbacks, and types that only forward to one that is tested. */
    private static final String WITHOUT_OWN_SQL =
            "EmailFilter|KafkaTransport|MailServer(Source)?|OutgoingEmail|Outbox(Actions|Event|Listener|Metrics|Tracing)"
                    + "|MessageCustomizer|ResendResult|.*Exception|MailOutbox(AutoConfiguration|Customizer)?|JdkConsoleHandler";

    private PublicMethods() {}

    /** A new type of the API is included, so the test fails until it has an instance of that type. */
    static List<Class<?>> types() {
        Stream<Class<?>> own = ApiTypes.load()
                .filter(type -> type.getName().matches("dev[.]bookpost[.](outbox|spring)[.].*"))
                .filter(type -> !type.getSimpleName().matches(WITHOUT_OWN_SQL));
        return Stream.concat(own, Stream.of(JavaMailSender.class))
                .sorted(Comparator.comparing(Class::getName))
                .toList();
    }

    /** Leaves out a builder's setters, and the static methods that create a builder. */
    static List<Method> of(Class<?> type) {
        return Stream.of(type.getMethods())
                .filter(method -> method.getDeclaringClass() != Object.class
                        && !method.getReturnType().getName().endsWith("Builder"))
                .sorted(Comparator.comparing(Method::toString))
                .toList();
    }

    /** Takes the id of a dead email, on which most methods have work to do. */
    static Object[] argumentsFor(Method method, Connection connection, UUID id) {
        Object[] arguments = new Object[method.getParameterCount()];
        for (int i = 0; i < arguments.length; i++) {
            boolean isOptional = method.getAnnotatedParameterTypes()[i].isAnnotationPresent(Nullable.class);
            arguments[i] = isOptional ? null : valueOf(method.getParameterTypes()[i], connection, id);
        }
        return arguments;
    }

    private static Object valueOf(Class<?> type, Connection connection, UUID id) {
        return switch (type.getSimpleName()) {
            case "Connection" -> connection;
            case "UUID" -> id;
            case "Collection" -> List.of(id);
            case "Set" -> Set.of(MailState.DEAD);
            case "String" -> StoreFixture.ANN;
            case "int" -> 10;
            case "boolean" -> false;
            case "BounceType" -> BounceType.SOFT;
            case "Duration" -> Duration.ZERO;
            case "EmailFilter" -> EmailFilter.all().recipient(StoreFixture.ANN);
            case "Function" -> (Function<String, String>) header -> null;
            case "InputStream" -> bounceOf(id);
            case "Request" ->
                new ConsoleClient(null)
                        .request("POST", "/mails/" + id, "do=discard")
                        .signedInAs("operator");
            case "OutgoingEmail" ->
                StoreFixture.welcome(StoreFixture.ANN)
                        .cc("bob@mail.example")
                        .dedupKey(UUID.randomUUID().toString());
            case "SimpleMailMessage" -> message();
            case "SimpleMailMessage[]" -> new SimpleMailMessage[] {message(), message()};
            case "MimeMessage" -> mime();
            case "MimeMessage[]" -> new MimeMessage[] {mime(), mime()};
            case "MimeMessagePreparator" -> (MimeMessagePreparator) PublicMethods::prepare;
            case "MimeMessagePreparator[]" -> new MimeMessagePreparator[] {PublicMethods::prepare};
            default -> throw new AssertionError("Add a value for " + type);
        };
    }

    private static InputStream bounceOf(UUID id) {
        String header = TrackingCode.HEADER + ": " + new TrackingCode(id, id).text();
        return new ByteArrayInputStream(
                Reports.bounce(StoreFixture.ANN, "failed", "5.1.1", header).getBytes(UTF_8));
    }

    public static SimpleMailMessage message() {
        SimpleMailMessage message = new SimpleMailMessage();
        message.setTo(StoreFixture.ANN);
        message.setText("Hello");
        return message;
    }

    private static void prepare(MimeMessage mime) {
        message().copyTo(new MimeMailMessage(mime));
    }

    private static MimeMessage mime() {
        MimeMessage mime = new JavaMailSenderImpl().createMimeMessage();
        prepare(mime);
        return mime;
    }
}
