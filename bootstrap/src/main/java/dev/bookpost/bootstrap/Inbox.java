package dev.bookpost.bootstrap;

import dev.bookpost.application.studio.demo.TestMailServer;
import dev.bookpost.http.studio.pages.demo.InboxPages;
import dev.bookpost.http.studio.pages.demo.InboxPages.Fault;
import dev.bookpost.http.studio.pages.demo.InboxPages.ShownMail;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.simplejavamail.api.email.Email;
import org.simplejavamail.converter.EmailConverter;
import org.subethamail.smtp.DropConnectionException;
import org.subethamail.smtp.MessageHandler;
import org.subethamail.smtp.RejectException;
import org.subethamail.smtp.auth.EasyAuthenticationHandlerFactory;
import org.subethamail.smtp.auth.LoginFailedException;
import org.subethamail.smtp.server.SMTPServer;
import org.subethamail.smtp.server.Session;
import org.subethamail.smtp.server.SessionHandler;

/** An SMTP server that sends nothing on and keeps the latest mails in memory. It can pretend to be in trouble. */
public final class Inbox implements AutoCloseable {

    private static final int MOST_MAILS = 1_000;
    private static final int REFUSALS = 3;
    private static final String UNAVAILABLE = "4.3.2 Service not available";
    private static final Duration AWAY = Duration.ofMinutes(1);
    private static final Duration SILENCE = Duration.ofSeconds(30); // longer than anybody waits
    /** A new session searches the class path. */
    private static final jakarta.mail.Session PARSING = jakarta.mail.Session.getInstance(new Properties());

    /** @param source as it was received */
    public record CaughtMail(int number, String recipient, Email mail, byte[] source) {

        private ShownMail toShow() {
            return new ShownMail(
                    number, mail.getSentDate().toInstant(), recipient, mail.getSubject(), mail.getHTMLText(),
                    mail.getPlainText(), mail.getCalendarText(), new String(source, StandardCharsets.UTF_8));
        }
    }

    private final List<CaughtMail> mails = new CopyOnWriteArrayList<>();
    private final AtomicInteger numbers = new AtomicInteger();
    private final AtomicInteger refusals = new AtomicInteger();
    private volatile Fault fault = Fault.NONE;
    private volatile String refused = "";
    private volatile long pretendsSince;
    private volatile boolean staysAway;
    private final SMTPServer server = SMTPServer.port(0)
            .bindAddress(InetAddress.getLoopbackAddress())
            .sessionHandler(new Connections())
            .messageHandlerFactory(context -> new Handler())
            .authenticationHandlerFactory(new EasyAuthenticationHandlerFactory((user, password, context) -> {
                if (fault() == Fault.WRONG_PASSWORD) {
                    throw new LoginFailedException("5.7.8 Error: authentication failed");
                }
            }))
            .build();

    public Inbox() {
        server.start();
    }

    private final class Connections implements SessionHandler {

        @Override
        public SessionAcceptance accept(Session session) {
            return fault() == Fault.AWAY ? SessionAcceptance.failure(421, UNAVAILABLE) : SessionAcceptance.success();
        }

        @Override
        public void onSessionEnd(Session session) {}
    }

    private final class Handler implements MessageHandler {

        private String recipient;

        @Override
        public void from(String sender) throws RejectException {
            if (fault() == Fault.AWAY || fault() == Fault.WRONG_PASSWORD) { // ends connections from before
                throw new DropConnectionException(421, UNAVAILABLE);
            }
        }

        @Override
        public void recipient(String address) throws RejectException {
            recipient = address;
            if (fault() == Fault.REFUSES_ADDRESS && address.equalsIgnoreCase(refused)) {
                throw new RejectException(550, "5.1.1 <" + address + ">: User unknown " + TestMailServer.SIMULATED);
            }
        }

        @Override
        public String data(InputStream source) throws RejectException, IOException {
            byte[] bytes = source.readAllBytes();
            long start = System.nanoTime();
            while (fault() == Fault.SILENT) {
                if (System.nanoTime() - start > SILENCE.toNanos()) {
                    throw new DropConnectionException(421, "4.4.2 Timeout");
                }
                LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
            }
            if (fault() == Fault.REFUSES_THREE && refusals.decrementAndGet() >= 0) {
                throw new RejectException(451, "4.2.0 Try again later");
            }
            receive(recipient, bytes);
            return null;
        }

        @Override
        public void done() {}
    }

    private synchronized void receive(String recipient, byte[] source) {
        Email mail = EmailConverter.emlToEmail(new ByteArrayInputStream(source), null, PARSING);
        mails.add(new CaughtMail(numbers.incrementAndGet(), recipient, mail, source));
        if (mails.size() > MOST_MAILS) {
            mails.removeFirst();
        }
    }

    /** Like {@link Fault#AWAY}, but without its time limit. */
    void turnOff() {
        staysAway = true;
        fault = Fault.AWAY;
    }

    void pretend(Fault next, String address) {
        refused = address;
        refusals.set(REFUSALS);
        pretendsSince = System.nanoTime();
        fault = next;
        staysAway = false;
    }

    Fault fault() {
        boolean isOver = fault == Fault.AWAY && !staysAway && System.nanoTime() - pretendsSince > AWAY.toNanos()
                || fault == Fault.REFUSES_THREE && refusals.get() <= 0;
        return isOver ? Fault.NONE : fault;
    }

    public int port() {
        return server.getPortAllocated();
    }

    /** In the order in which they arrived. */
    public List<CaughtMail> mails() {
        return mails;
    }

    public InboxPages.Inbox toShow(String secret) {
        return new InboxPages.Inbox(
                secret, () -> mails.reversed().stream().map(CaughtMail::toShow).toList(), this::fault, this::pretend);
    }

    @Override
    public void close() {
        server.stop();
    }
}
