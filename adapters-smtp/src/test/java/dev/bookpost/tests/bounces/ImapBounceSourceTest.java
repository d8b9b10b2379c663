package dev.bookpost.tests.bounces;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.icegreen.greenmail.user.GreenMailUser;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.GreenMailUtil;
import com.icegreen.greenmail.util.ServerSetupTest;
import dev.bookpost.domain.outbox.bounces.BounceReport;
import dev.bookpost.domain.outbox.bounces.BounceSource;
import dev.bookpost.smtp.outbox.bounces.ImapBounceSource;
import dev.bookpost.smtp.outbox.client.Relay;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.tests.bounces.ImapProxy.Failure;
import jakarta.mail.MessagingException;
import jakarta.mail.Provider;
import jakarta.mail.Session;
import java.io.IOException;
import java.lang.reflect.Type;
import java.net.URL;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.Properties;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
class ImapBounceSourceTest {

    private static final String ANN = "ann@mail.example";
    private static final String BOB = "bob@mail.example";
    private static final String FIRST_MESSAGE = ".*FETCH 1 .*BODY.*";

    private final GreenMail server = new GreenMail(ServerSetupTest.IMAP.dynamicPort());
    private final List<String> recipients = new ArrayList<>();
    private ImapProxy proxy;
    private BounceSource mailbox;

    @BeforeEach
    void start() throws IOException {
        server.start();
        GreenMailUser user = server.setUser("studio@hangang.example", "studio", "password");
        for (String recipient : List.of(ANN, BOB)) {
            user.deliver(GreenMailUtil.newMimeMessage(Reports.bounce(recipient, "failed", "5.1.1", "")));
        }
        proxy = new ImapProxy(server.getImap().getPort());
        Relay account = new Relay("127.0.0.1", proxy.port(), Relay.Security.NONE, "studio", "password");
        mailbox = new ImapBounceSource(account, "INBOX", SmtpOptions.DEFAULT, Clock.systemUTC());
    }

    @AfterEach
    void stop() throws IOException {
        proxy.close();
        server.stop();
    }

    private void handle(BounceReport report) {
        recipients.add(report.recipient());
    }

    private void assertReadFails() {
        assertThatThrownBy(() -> mailbox.read(this::handle)).isInstanceOf(IOException.class);
    }

    /** The IMAP client cannot parse what Dovecot makes of a sender such as {@code From: MAILER-DAEMON}. */
    @Test
    void messages_are_read_once_and_without_the_servers_summary_of_them() throws IOException {
        proxy.fail(".*(ENVELOPE|BODYSTRUCTURE).*", Failure.DISCONNECT);
        mailbox.read(this::handle);
        mailbox.read(this::handle);
        assertThat(recipients).containsExactly(ANN, BOB);
    }

    @ParameterizedTest
    @EnumSource
    void a_message_that_cannot_be_fetched_waits_behind_the_others(Failure failure) throws IOException {
        proxy.fail(FIRST_MESSAGE, failure);
        assertReadFails();
        assertReadFails();
        assertThat(recipients).containsExactly(BOB);

        proxy.fail("", failure);
        mailbox.read(this::handle);
        assertThat(recipients).containsExactly(BOB, ANN);
    }

    @Test
    void a_message_that_can_never_be_fetched_is_skipped_after_ten_reads() throws IOException {
        proxy.fail(FIRST_MESSAGE, Failure.REFUSE);
        for (int read = 0; read < 10; read++) {
            assertReadFails();
        }
        mailbox.read(this::handle);
        assertThat(recipients).containsExactly(BOB);
    }

    /** Jakarta Mail wraps an error that it meets while it looks for its stream provider. */
    @Test
    void a_message_is_read_again_after_the_parser_has_run_out_of_memory() throws IOException {
        Thread thread = Thread.currentThread();
        ClassLoader original = thread.getContextClassLoader();
        ClassLoader exhausted = new ClassLoader(original) {
            @Override
            public Enumeration<URL> getResources(String name) {
                throw new OutOfMemoryError("Java heap space");
            }
        };
        Consumer<BounceReport> exhaustsTheHeap = report -> {
            handle(report);
            thread.setContextClassLoader(exhausted);
        };
        Throwable failure = catchThrowable(() -> mailbox.read(exhaustsTheHeap));
        thread.setContextClassLoader(original);
        assertThat(recipients).containsExactly(ANN);

        mailbox.read(this::handle);
        assertThat(recipients).containsExactly(ANN, BOB);
        assertThat(failure).isInstanceOf(IOException.class).hasMessageContaining("the parser failed");
    }

    @Test
    void a_report_that_cannot_be_recorded_waits_behind_the_others() throws IOException {
        Consumer<BounceReport> failsForAnn = report -> {
            if (ANN.equals(report.recipient())) {
                throw new IllegalStateException("Not this one");
            }
            handle(report);
        };
        for (int read = 0; read < 2; read++) {
            assertThatThrownBy(() -> mailbox.read(failsForAnn)).hasMessage("Not this one");
        }
        assertThat(recipients).containsExactly(BOB);

        mailbox.read(this::handle);
        assertThat(recipients).containsExactly(BOB, ANN);
    }

    /** Is listed in META-INF/services, as in the jar of com.sun.mail, and so takes precedence over Angus Mail. */
    public static final class OtherImap extends Provider {
        public OtherImap() {
            super(Type.STORE, "imap", "com.sun.mail.imap.IMAPStore", "Other", null);
        }
    }

    @Test
    void another_imap_implementation_on_the_class_path_is_not_used() throws IOException, MessagingException {
        assertThat(Session.getInstance(new Properties()).getProvider("imap")).isInstanceOf(OtherImap.class);

        mailbox.read(this::handle);

        assertThat(recipients).containsExactly(ANN, BOB);
    }
}
