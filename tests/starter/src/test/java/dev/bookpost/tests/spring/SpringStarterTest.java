package dev.bookpost.tests.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.spring.MailOutboxAutoConfiguration;
import dev.bookpost.spring.TransactionalOutbox;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.library.HostApplication;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

class SpringStarterTest extends HostApplication {

    private AnnotationConfigApplicationContext context;
    private TransactionTemplate transaction;
    private JavaMailSender sender;

    @BeforeEach
    void startSpring() {
        HikariDataSource dataSource = new HikariDataSource();
        dataSource.setJdbcUrl(DATABASE_URL);
        dataSource.setMaximumPoolSize(3);
        dataSource.setAutoCommit(false); // nothing is committed by accident
        Map<String, Object> properties = Map.of(
                "spring.mail.host",
                "127.0.0.1",
                "spring.mail.port",
                provider.port(),
                "bookpost.outbox.mail-sender",
                "true",
                "bookpost.outbox.poll-interval",
                "1h");
        context = new AnnotationConfigApplicationContext();
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", properties));
        context.registerBean(DataSource.class, () -> dataSource);
        context.register(MailOutboxAutoConfiguration.class);
        context.refresh();
        transaction = new TransactionTemplate(new DataSourceTransactionManager(dataSource));
        sender = context.getBean(JavaMailSender.class);
    }

    @AfterEach
    void stopSpring() {
        context.close();
    }

    private static SimpleMailMessage message(String recipient) {
        SimpleMailMessage message = new SimpleMailMessage();
        message.setFrom("Shop <sales@shop.example>");
        message.setTo(recipient);
        message.setSubject("Welcome");
        message.setText("Hello");
        return message;
    }

    @Test
    void each_recipient_is_tracked_and_bcc_stays_hidden() {
        provider.script =
                (stage, argument) -> stage.equals("RCPT") && argument.startsWith("cc") ? "550 5.1.1 Unknown" : null;
        SimpleMailMessage message = message(ANN);
        message.setCc("cc@mail.example");
        message.setBcc("hidden@mail.example", ANN);
        transaction.executeWithoutResult(status -> sender.send(message));
        Eventually.until(() -> provider.accepted.size() == 2 && outbox.stats().dead() == 1);
        assertThat(provider.recipients()).containsExactlyInAnyOrder(ANN, "hidden@mail.example");
        assertThat(provider.accepted).allSatisfy(copy -> {
            assertThat(copy.sender()).isEqualTo("sales@shop.example");
            assertThat(copy.source()).contains("Cc: cc@mail.example", "Hello").doesNotContain("hidden");
        });
        assertThat(SpringHost.awaitHealth(context).toString()).contains("UP", "dead=1");
    }

    @Test
    void a_rollback_or_a_transaction_on_another_data_source_stores_nothing() {
        transaction.executeWithoutResult(status -> {
            sender.send(message(ANN));
            status.setRollbackOnly();
        });
        TransactionTemplate other = new TransactionTemplate(new DataSourceTransactionManager(pool));
        assertThatThrownBy(() -> other.executeWithoutResult(status -> sender.send(message(ANN))))
                .hasMessageContaining("no transaction");
        assertThatThrownBy(() -> context.getBean(TransactionalOutbox.class).enqueue(welcome(ANN)))
                .hasMessageContaining("@Transactional");
        assertThat(db.fetch("select id from bookpost.email")).isEmpty();
    }

    @Test
    void a_query_during_another_data_sources_transaction_is_not_mistaken_for_a_transaction() {
        new TransactionTemplate(new DataSourceTransactionManager(pool)).executeWithoutResult(status -> {
            new JdbcTemplate(context.getBean(DataSource.class)).execute("select 1");
            assertThatThrownBy(() -> sender.send(message(ANN))).hasMessageContaining("no transaction");
        });
    }

    /** Like the one that Spring Batch uses for steps. */
    private static final class WithoutDatabase extends AbstractPlatformTransactionManager {
        @Override
        protected Object doGetTransaction() {
            return new Object();
        }

        @Override
        protected void doBegin(Object transaction, TransactionDefinition definition) {}

        @Override
        protected void doCommit(DefaultTransactionStatus status) {}

        @Override
        protected void doRollback(DefaultTransactionStatus status) {}
    }

    @Test
    void in_a_transaction_without_a_database_an_email_commits_at_once() {
        new TransactionTemplate(new WithoutDatabase()).executeWithoutResult(status -> {
            sender.send(message(ANN));
            new JdbcTemplate(context.getBean(DataSource.class)).execute("insert into member values ('pending')");
            sender.send(message("bob@mail.example"));

            assertThat(db.fetch("select id from bookpost.email")).hasSize(2);
        });
        assertThat(db.fetch("select theirs from member where theirs = 'pending'"))
                .isEmpty();
    }

    @Test
    void sending_after_a_commit_needs_no_second_connection() throws SQLException {
        DataSource dataSource = context.getBean(DataSource.class);
        try (Connection first = dataSource.getConnection();
                Connection second = dataSource.getConnection()) {
            assertThat(first).isNotSameAs(second);
            transaction.executeWithoutResult(status -> sendAfterCompletion());
            assertThat(db.fetch("select id from bookpost.email")).hasSize(1);
        }
    }

    @Test
    void an_email_from_a_listener_is_sent_despite_a_rollback() {
        transaction.executeWithoutResult(status -> {
            sendAfterCompletion();
            status.setRollbackOnly();
        });

        assertThat(db.fetch("select id from bookpost.email")).hasSize(1);
    }

    @Test
    void sending_after_an_inner_transaction_does_not_commit_the_outer_one() {
        transaction.executeWithoutResult(outer -> {
            new JdbcTemplate(context.getBean(DataSource.class)).execute("insert into member values ('outer')");
            new TransactionTemplate(new DataSourceTransactionManager(pool))
                    .executeWithoutResult(inner -> sendAfterCompletion());
            outer.setRollbackOnly();
        });
        assertThat(db.fetch("select id from bookpost.email")).hasSize(1);
        assertThat(db.fetch("select theirs from member where theirs = 'outer'")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void an_email_from_an_inner_transaction_on_another_data_source_follows_the_outer_one(
            boolean readOnly, boolean commit) {
        String member = UUID.randomUUID().toString();
        TransactionTemplate other = new TransactionTemplate(new DataSourceTransactionManager(pool));
        other.setReadOnly(readOnly);
        transaction.executeWithoutResult(outer -> {
            new JdbcTemplate(context.getBean(DataSource.class)).update("insert into member values (?)", member);
            other.executeWithoutResult(inner -> {
                if (readOnly) {
                    sender.send(message(ANN));
                } else {
                    sendAfterCommit();
                }
            });
            if (!commit) {
                outer.setRollbackOnly();
            }
        });

        assertThat(db.execute("delete from member where theirs = ?", member)).isEqualTo(commit ? 1 : 0);
        assertThat(db.fetch("select id from bookpost.email")).hasSize(commit ? 1 : 0);
    }

    @Test
    void emails_sent_after_our_commit_are_stored_inside_another_data_sources_transaction() {
        new TransactionTemplate(new DataSourceTransactionManager(pool))
                .executeWithoutResult(outer -> transaction.executeWithoutResult(inner -> {
                    sendAfterCommit();
                    sendAfterCommit();
                }));

        assertThat(db.fetch("select id from bookpost.email")).hasSize(2);
    }

    private void sendAfterCommit() {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                sender.send(message(ANN));
            }
        });
    }

    /** This is when Spring calls a TransactionalEventListener. */
    private void sendAfterCompletion() {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCompletion(int outcome) {
                sender.send(message(ANN));
            }
        });
    }

    @Test
    void address_groups_are_expanded() {
        SimpleMailMessage message = message("undisclosed-recipients:;");
        message.setBcc("Team: hidden1@mail.example, hidden2@mail.example;");
        sender.send(message);
        Eventually.until(() -> provider.accepted.size() == 2);
        assertThat(provider.recipients()).containsExactlyInAnyOrder("hidden1@mail.example", "hidden2@mail.example");
        assertThat(provider.accepted)
                .allSatisfy(copy -> assertThat(copy.source()).doesNotContain("hidden"));
    }

    @Test
    void existing_code_can_send_outside_a_writable_transaction() {
        sender.send(message("none@mail.example"));
        transaction.executeWithoutResult(
                status -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        sender.send(message("commit@mail.example"));
                    }

                    @Override
                    public void afterCompletion(int outcome) {
                        sender.send(message("completion@mail.example"));
                    }
                }));
        transaction.setReadOnly(true);
        transaction.executeWithoutResult(status -> sender.send(message("read-only@mail.example")));
        Eventually.until(() -> provider.accepted.size() == 4);
        assertThat(provider.recipients()).doesNotHaveDuplicates();
    }
}
