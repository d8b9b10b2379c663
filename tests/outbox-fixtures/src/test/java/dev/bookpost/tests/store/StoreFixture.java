package dev.bookpost.tests.store;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.outbox.TestOutboxes;
import dev.bookpost.smtp.outbox.MessageComposer;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.outbox.OutboxContract;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;

/** Gives each test an empty outbox, whose emails go to a fake gateway. A subclass chooses its databases with {@code @OnDatabases}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class StoreFixture {

    public static final String ANN = "ann@mail.example";

    @Parameter
    protected Dbms dbms;

    protected StoreUnderTest database;
    protected FakeGateway gateway;
    protected JdbcMailOutbox outbox;

    /** Returns the URL of a new database. */
    protected String createDatabase() {
        return dbms.createLibraryDatabase();
    }

    @BeforeParameterizedClassInvocation
    void create() {
        database = new StoreUnderTest(createDatabase());
    }

    @BeforeEach
    void open() {
        database.empty();
        gateway = new FakeGateway();
        outbox = builder().build();
    }

    @AfterEach
    void close() {
        outbox.close();
    }

    @AfterParameterizedClassInvocation
    void drop() {
        database.close();
    }

    protected MailOutboxBuilder builder() {
        return builderFor(database.store);
    }

    protected MailOutboxBuilder builderFor(OutboxStore store) {
        return TestOutboxes.builderFor(store).gateway(gateway).from("hello@shop.example");
    }

    public static OutgoingEmail welcome(String address) {
        return OutgoingEmail.to(address).subject("Welcome").text("Hello");
    }

    protected Connection begin() throws SQLException {
        return Jdbc.begin(database.pool);
    }

    protected UUID commit(OutgoingEmail email) {
        try (Connection connection = begin()) {
            UUID id = outbox.enqueue(connection, email);
            connection.commit();
            return id;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    protected TrackedMail status(UUID id) {
        return outbox.status(id).orElseThrow();
    }

    protected List<MessageContent> sent() {
        return gateway.given().stream().map(StoreFixture::read).toList();
    }

    private static MessageContent read(Mail mail) {
        try {
            return MessageComposer.read(mail);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Enqueues an email that the mail server then refuses for good. */
    protected UUID dead(OutgoingEmail email, Reason reason, String reply) {
        return dead(email, reason, new Reply(550, reply));
    }

    protected UUID dead(OutgoingEmail email, Reason reason, Reply reply) {
        return end(commit(email), OutboxContract.ended(MailState.DEAD, reason), reply);
    }

    protected UUID end(UUID id, MailProgress progress, Reply reply) {
        return database.store.call(tx -> {
            tx.save(tx.lockDue(100).stream()
                    .filter(mail -> mail.id().equals(id))
                    .map(mail -> mail.with(progress, reply))
                    .toList());
            return id;
        });
    }
}
