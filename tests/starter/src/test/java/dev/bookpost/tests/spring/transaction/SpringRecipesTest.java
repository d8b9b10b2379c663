package dev.bookpost.tests.spring.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.outbox.OutboxEvent;
import dev.bookpost.tests.spring.SpringHost;
import dev.bookpost.tests.spring.operations.SpringOperationsTest;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.transaction.TestTransaction;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.event.TransactionalEventListenerFactory;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.Assert;

/** The Spring recipes in docs/spring.md and docs/transactions.md. */
class SpringRecipesTest extends SpringHost {

    record SignedUp(String address) {}

    record WelcomeEmails(JavaMailSender sender) {

        @EventListener
        public void welcome(SignedUp event) {
            try {
                Assert.isTrue(!event.address().startsWith("template-error"), "The template is broken");
                sender.send(message(event.address()));
            } catch (RuntimeException e) {
                LoggerFactory.getLogger(WelcomeEmails.class).error("Could not queue the welcome email", e);
            }
        }
    }

    @Test
    void a_listener_that_catches_its_exceptions_is_atomic_and_keeps_the_sign_up() {
        start(pool, beans -> beans.registerBean(WelcomeEmails.class), "bookpost.outbox.dispatch=false");
        JdbcTemplate jdbc = new JdbcTemplate(pool);
        jdbc.execute("create table recipe_member (name text)");

        for (String name : List.of("commit", "rollback", "template-error")) {
            new TransactionTemplate(new DataSourceTransactionManager(pool)).executeWithoutResult(status -> {
                jdbc.update("insert into recipe_member values (?)", name);
                context.publishEvent(new SignedUp(name + "@mail.example"));
                if (name.equals("rollback")) {
                    status.setRollbackOnly();
                }
            });
        }

        outbox.sendDue();
        assertThat(provider.recipients()).containsExactly("commit@mail.example");
        assertThat(jdbc.queryForList("select name from recipe_member", String.class))
                .containsExactlyInAnyOrder("commit", "template-error");
    }

    @Test
    void with_the_outbox_off_a_test_that_rolls_back_still_gets_its_email() {
        JavaMailSender sender = start("bookpost.outbox.enabled=false");

        new TransactionTemplate(new DataSourceTransactionManager(pool)).executeWithoutResult(status -> {
            sender.send(message(ANN));
            assertThat(provider.recipients()).containsExactly(ANN);
            status.setRollbackOnly();
        });
    }

    /** Spring Modulith's {@code @ApplicationModuleListener} is a {@code @TransactionalEventListener} like the first. */
    record OutboxEvents(List<String> calls) {

        @TransactionalEventListener
        public void afterCommit(OutboxEvent event) {
            calls.add("transactional");
        }

        @EventListener
        public void always(OutboxEvent event) {
            calls.add("plain");
        }
    }

    @Test
    void events_are_published_outside_transactions_so_they_need_a_plain_listener() {
        OutboxEvents listener = new OutboxEvents(new CopyOnWriteArrayList<>());
        start(pool, beans -> {
            beans.registerBean(TransactionalEventListenerFactory.class);
            beans.registerBean(OutboxEvents.class, () -> listener);
        });

        context.getBean(JavaMailSender.class).send(message(ANN));
        awaitAccepted(1);
        context.close();

        assertThat(listener.calls()).containsOnly("plain");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_worker_without_a_web_server_stays_up_only_with_keep_alive(boolean keepAlive) {
        Set<Thread> earlier = Thread.getAllStackTraces().keySet();

        start("spring.main.keep-alive=" + keepAlive);

        assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> !thread.isDaemon() && !earlier.contains(thread))
                .hasSize(keepAlive ? 1 : 0);
    }

    @Transactional
    @ImportAutoConfiguration(DataSourceTransactionManagerAutoConfiguration.class)
    static class UsersTransactionalTest extends SpringOperationsTest.UsersTest {

        void welcomes() throws InterruptedException {
            sender.send(message(ANN));
            TestTransaction.flagForCommit();
            TestTransaction.end();
            assertThat(gateway.awaitSent(1)).hasSize(1);
        }
    }

    @Test
    void a_transactional_test_gets_its_email_if_it_commits() throws Exception {
        TestContextManager spring = new TestContextManager(UsersTransactionalTest.class);
        UsersTransactionalTest test = new UsersTransactionalTest();
        Method method = UsersTransactionalTest.class.getDeclaredMethod("welcomes");
        spring.prepareTestInstance(test);
        this.<AutoCloseable>closeLater(spring::afterTestClass);
        spring.beforeTestMethod(test, method);
        this.<AutoCloseable>closeLater(() -> spring.afterTestMethod(test, method, null));

        test.welcomes();
    }
}
