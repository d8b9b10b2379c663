package dev.bookpost.smtp.outbox.client;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.runtime.Causes;
import dev.bookpost.smtp.outbox.client.Relay.Security;
import dev.bookpost.smtp.outbox.client.SmtpOutcomes.Ending;
import dev.bookpost.smtp.outbox.client.SmtpOutcomes.Stage;
import dev.bookpost.smtp.outbox.mime.MessageStream;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import java.io.IOException;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLException;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import org.eclipse.angus.mail.util.SocketFetcher;

/**
 * A connection that is kept open. It remembers how far the mail in hand has come and what the relay answered there. The
 * exceptions of the mail client do not tell: after a failure it sends RSET, whose own failure can replace the first.
 */
final class SmtpConnection extends SMTPTransport {

    private final Relay relay;
    private final EmailAddress configuredSender;
    private String returnPath;
    private EmailAddress sender;
    private final SmtpSocket socket; // under any encryption
    private final boolean announcesUtf8;
    private final LongSupplier nanoTime;
    private final Runnable onLogin;
    private MessageStream messageStream;
    private CommandGroup group; // null unless this email is pipelined
    private CombinedRecipients combined; // null unless this email has several recipients
    private volatile boolean aborted;
    private volatile boolean awaitsReply;
    private boolean proved;
    private boolean inStep = true;
    private volatile long lastUsed;

    private volatile long stageStart;
    private volatile Stage stage = Stage.CONNECT;
    private boolean answersStage = true;
    private boolean encrypts;
    private int code; // of the last answer at this stage; 0: there was none
    private String reply = "";
    private String greeting;
    private int messages;
    private SizeLimit sizeLimit;

    SmtpConnection(Session session, Relay relay, EmailAddress sender, SmtpSocket socket, boolean announcesUtf8,
            LongSupplier nanoTime, Runnable onLogin) {
        super(session, null);
        this.announcesUtf8 = announcesUtf8;
        this.onLogin = onLogin;
        this.nanoTime = nanoTime;
        this.relay = relay;
        this.sender = sender;
        configuredSender = sender;
        this.socket = socket;
    }

    /** Ends every read and write at once, also from another thread. */
    void abort() {
        aborted = true;
        try {
            socket.close();
        } catch (IOException e) {
            // It is closed all the same.
        }
    }

    /** Says QUIT, and waits for no answer. */
    @Override
    public void close() {
        try {
            super.close();
        } catch (MessagingException e) {
            // The relay was faster.
        }
    }

    /** Greets the relay first, if that was not done yet. */
    void send(AddressedMessage addressed, Mail mail, boolean mayPipeline) throws IOException, MessagingException {
        sender = addressed.sender(configuredSender);
        combined = addressed.combined();
        returnPath = addressed.ownReturnPath().orElse(null);
        if (stage == Stage.CONNECT) {
            connect(relay.security() == Security.TLS
                    ? SocketFetcher.startTLS(socket, relay.host(), session.getProperties(), "mail.smtp")
                    : socket);
            messageStream = new MessageStream(socket.applicationOutput(relay.security()));
            sizeLimit = SizeLimit.parse(getExtensionParameter("SIZE"));
        }
        stage = Stage.CONNECT; // forgets the last mail, or a failure before MAIL would count as its success
        code = 0;
        reply = "";
        group = mayPipeline && supportsExtension("PIPELINING")
                ? new CommandGroup(new PlainChannel(), addressed.spellings())
                : null;
        messages++;
        sizeLimit.check(addressed.message(), mail);
        sendMessage(addressed.message(), addressed.recipients());
    }

    /** Whether the email failed before its message, in a way that only an attempt without pipelining can explain. */
    boolean hasUnclearFailure() {
        if (!endedInGroup()) {
            return false;
        }
        if (stage == Stage.RCPT && combined != null) { // a slow recipient must not delay the others a second time
            return combined.wasInterrupted() && (!aborted || combined.hasReachedLimit());
        }
        return group.mayHaveCaused(code);
    }

    /** Whether the email was pipelined, and either accepted or stopped before its message. */
    boolean hasTestedPipelining() {
        return endedInGroup() || (group != null && stage == Stage.DOT && code / 100 == 2);
    }

    private boolean endedInGroup() {
        return group != null && stage.compareTo(Stage.MAIL) >= 0 && !hasBegunUpload();
    }

    private boolean hasBegunUpload() {
        return stage == Stage.DOT || (stage == Stage.DATA && code == 354);
    }

    /** Whether the server has the whole message, and so may deliver it. */
    boolean hasEndedMessage() {
        return stage == Stage.DOT;
    }

    private final class PlainChannel implements CommandGroup.Channel {

        @Override
        public void write(String command) throws MessagingException {
            SmtpConnection.super.sendCommand(command);
        }

        @Override
        public void writeTogether(List<String> commands) throws MessagingException {
            try {
                messageStream.writeCommands(commands);
            } catch (IOException e) {
                throw new MessagingException("Could not send the commands", e);
            }
        }

        @Override
        public int read() throws MessagingException {
            return SmtpConnection.super.readServerResponse();
        }
    }

    @Override
    protected void mailFrom() throws MessagingException {
        if (returnPath == null) {
            super.mailFrom();
        } else {
            issueCommand("MAIL FROM:" + returnPath, 250);
        }
    }

    @Override
    protected void rcptTo() throws MessagingException {
        if (combined == null) {
            super.rcptTo();
        } else if (!combined.offerAll(this::offer, group != null)) {
            inStep = false; // the transaction is still open
            throw new MessagingException("the mail server did not take the recipients together");
        }
    }

    private Reply offer(String address) throws MessagingException {
        return new Reply(simpleCommand(CommandGroup.rcptTo(address)), getLastServerResponse());
    }

    /** Like {@link #outcome}, and also tells combined recipients theirs. */
    SendOutcome finish(AddressedMessage message, Exception failure) {
        if (message.combined() != null) {
            message.combined().settle(stage.compareTo(Stage.DATA) >= 0, recipient -> outcome(recipient, failure));
        }
        return outcome(message.recipient(), failure);
    }

    /** The mail client alone would do without a password if the relay does not ask for one. */
    @Override
    protected boolean protocolConnect(String host, int port, String user, String password)
            throws MessagingException {
        super.protocolConnect(host, port, relay.user(), relay.password());
        if (relay.user() != null && code != 235) {
            throw new MessagingException("the mail server does not offer AUTH");
        }
        onLogin.run();
        return true;
    }

    /** @param failure null: there was none */
    private SendOutcome outcome(EmailAddress recipient, Exception failure) {
        lastUsed = nanoTime.getAsLong();
        proved |= stage.compareTo(Stage.RCPT) >= 0;
        return failure instanceof SizeLimit.ExceededException tooLarge
                ? tooLarge.outcome()
                : SmtpOutcomes.of(ending(failure), relay, sender, recipient);
    }

    private boolean usesOAuth() {
        return "XOAUTH2".equals(session.getProperty("mail.smtp.auth.mechanisms"));
    }

    private Ending ending(Exception failure) {
        if (code < 0 || code >= 400 || (stage == Stage.DOT && code / 100 == 2)) {
            return new Ending(stage, code, reply.replace("[EOF]", SmtpOutcomes.CLOSED), false);
        }
        Throwable cause = Causes.of(failure).getLast();
        String why = aborted ? "timed out"
                : cause instanceof GeneralSecurityException ? "certificate not accepted: " + cause.getMessage()
                : String.valueOf(cause.getMessage());
        return new Ending(stage, code, why, lacksEncryption(cause));
    }

    private boolean lacksEncryption(Throwable cause) {
        return switch (stage) {
            case CONNECT -> cause instanceof GeneralSecurityException || cause instanceof SSLException;
            case EHLO -> code / 100 == 2 && relay.security() == Security.STARTTLS && !encrypts;
            default -> false;
        };
    }

    /** Relays close connections between two mails, or take only so many on one. Then the mail in hand needs another. */
    boolean isWornOut() {
        return proved && stage.compareTo(Stage.RCPT) < 0;
    }

    /** Whether earlier emails have used this connection, and a new one might not fail in this way. */
    boolean mayBeStale(SendOutcome outcome, Exception failure) {
        return messages > 1 && (failure instanceof SizeLimit.ExceededException
                || ConnectionRules.deservesNewConnection(outcome, hasBegunUpload()));
    }

    /** Whether the relay waits for the next mail: it has answered all that was said, and not asked to come later. */
    boolean isReusable() {
        return stage.compareTo(Stage.RCPT) >= 0 && inStep && code / 100 != 4 && !socket.isClosed();
    }

    boolean hasReachedLimitOf(SmtpProvider provider) {
        return messages >= provider.messagesPerConnection(greeting);
    }

    /** Whether the whole message was handed over less than this long ago. May be called from another thread. */
    boolean awaitsFinalReplyWithin(Duration timeout) {
        return stage == Stage.DOT && awaitsReply && nanoTime.getAsLong() - stageStart < timeout.toNanos();
    }

    boolean isUnusedFor(Duration time) {
        return nanoTime.getAsLong() - lastUsed > time.toNanos();
    }

    @Override
    protected void sendCommand(String command) throws MessagingException {
        String verb = command.split(" ", 2)[0];
        Stage next = switch (verb) {
            case "EHLO", "STARTTLS", "AUTH", "MAIL", "RCPT", "DATA" -> Stage.valueOf(verb);
            case "HELO" -> Stage.EHLO;
            case "." -> Stage.DOT;
            default -> stage; // such as RSET after a failure
        };
        answersStage = next != stage || (stage == Stage.AUTH && code == 334); // NTLM and SASL take several lines
        encrypts |= next == Stage.STARTTLS;
        if (answersStage) {
            stageStart = nanoTime.getAsLong();
        }
        stage = next;
        if (answersStage) {
            code = 0;
            reply = "";
        }
        awaitsReply = answersStage;
        inStep = false; // until there is an answer
        // The mail client's own setting for this would also change how it decodes replies.
        String line = verb.equals("MAIL") && announcesUtf8 && supportsExtension("SMTPUTF8") ? command + " SMTPUTF8" : command;
        if (command.equals(".")) {
            endMessage();
        } else if (group != null) {
            group.send(line, code);
        } else {
            super.sendCommand(line);
        }
    }

    @Override
    protected OutputStream data() throws MessagingException {
        super.data();
        return messageStream;
    }

    private void endMessage() throws MessagingException {
        try {
            messageStream.endMessage();
        } catch (IOException e) {
            throw new MessagingException("Could not send the end of the message", e);
        }
    }

    @Override
    protected int readServerResponse() throws MessagingException {
        int answer = super.readServerResponse();
        if (answer == 334 && stage == Stage.AUTH && usesOAuth()) {
            // Google describes a rejected token in a challenge, and sends the 535 only after an empty line.
            super.sendCommand("");
            answer = super.readServerResponse();
        }
        inStep = answer >= 200 && answer / 100 != 3; // after a 3xx it is our turn again
        if (answersStage) {
            code = answer;
            reply = SmtpReplies.decode(getLastServerResponse()).strip();
            if (greeting == null) {
                greeting = reply;
            }
        }
        return answer;
    }
}
