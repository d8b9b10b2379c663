package dev.bookpost.tests.smtp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.spring.SpringHost;
import java.io.ByteArrayInputStream;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the outbox greets a mail server, and how long it keeps a connection. */
class SmtpSessionsTest extends SpringHost {

    private final List<String> commands = new CopyOnWriteArrayList<>();

    private JdbcMailOutbox startWith(String greeting, String... properties) {
        commands.clear();
        provider.script = (stage, argument) -> {
            commands.add(stage + " " + argument);
            return stage.equals("GREETING") ? greeting : null;
        };
        start(Stream.concat(
                        Stream.of("bookpost.outbox.dispatch=false", "bookpost.outbox.from=hello@shop.example"),
                        Stream.of(properties))
                .toArray(String[]::new));
        return context.getBean(JdbcMailOutbox.class);
    }

    @ParameterizedTest
    @CsvSource({"Exim 4.96, '', false, 3", "Exim 4.96, 25, false, 1", "Postfix, '', false, 1", "Postfix, 6, true, 5"})
    void a_connection_is_replaced_after_its_limit(String server, String limit, boolean usesUrl, int connections) {
        JdbcMailOutbox sending = startWith(
                "220-mail.example ESMTP " + server + "\r\n220 Welcome",
                "bookpost.outbox.messages-per-connection=" + limit,
                "spring.mail.host=" + (usesUrl ? "" : "127.0.0.1"),
                "bookpost.outbox.url=" + (usesUrl ? "smtp://127.0.0.1:" + provider.port() + "?security=none" : ""));
        IntStream.range(0, 25).forEach(number -> commit(welcome(ANN)));

        assertThat(sending.sendDue()).isEqualTo(25);
        assertThat(commands)
                .filteredOn(command -> command.startsWith("GREETING"))
                .hasSize(connections);
        Eventually.until(() -> Collections.frequency(commands, "QUIT QUIT") == connections);
    }

    @Test
    void emails_and_the_test_email_use_the_applications_ehlo_name() {
        JdbcMailOutbox sending = startWith(null, "spring.mail.properties.mail.smtp.localhost=app.shop.example");
        commit(welcome(ANN));

        sending.sendDue();
        OutboxConsole.builder(sending)
                .behindOwnLogin()
                .build()
                .handle(OutboxConsole.Request.of(
                                "POST",
                                "/outbox/relay",
                                null,
                                name -> null,
                                new ByteArrayInputStream(("to=" + ANN).getBytes(UTF_8)))
                        .signedInAs("operator"));

        assertThat(commands)
                .filteredOn(command -> command.startsWith("EHLO"))
                .containsExactly("EHLO app.shop.example", "EHLO app.shop.example");
    }
}
