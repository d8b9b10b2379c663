package dev.bookpost.tests.spring.job;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.outbox.MailOutbox;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.task.TaskExecutor;
import org.springframework.core.task.TaskRejectedException;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.MimeMessageHelper;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.Assert;

/**
 * An application that runs each {@link RollbackCase}, with whatever database and transaction manager it is given. Give it a pool of
 * {@link #POOL_SIZE}, and a long poll interval: an email that is sent has then been sent at once.
 */
@Configuration(proxyBeanMethods = false)
@EnableAsync
@EnableTransactionManagement
public class Rollbacks {

    public static final int POOL_SIZE = 6;

    static final String JOINS = "";

    /** Runs what it is given. */
    static class Methods {

        @Async("threads")
        public CompletableFuture<String> run(Runnable... steps) {
            Stream.of(steps).forEach(Runnable::run);
            return CompletableFuture.completedFuture("done");
        }

        @Async("threads")
        @Transactional
        public CompletableFuture<String> runInTransaction(Runnable... steps) {
            return run(steps);
        }

        @Async("caller")
        public void runOnCallersThread(Runnable step) {
            step.run();
        }

        @Async("full")
        public void runNever(Runnable step) {
            step.run();
        }
    }

    @Bean
    Methods methods() {
        return new Methods();
    }

    @Bean
    TaskExecutor threads() {
        return task -> Thread.ofPlatform().daemon().start(task);
    }

    @Bean
    TaskExecutor caller() {
        return Runnable::run;
    }

    @Bean
    TaskExecutor full() {
        return task -> {
            throw new TaskRejectedException("Full");
        };
    }

    @Bean
    @ConditionalOnProperty("job.rollbacks")
    ApplicationRunner everyCase(ApplicationContext context) {
        return arguments -> {
            createTable(context.getBean(DataSource.class));
            Stream.of(RollbackCase.values()).forEach(each -> check(context, each));
            System.out.println(RollbackCase.values().length + " cases passed with "
                    + context.getBean(PlatformTransactionManager.class)
                            .getClass()
                            .getSimpleName());
        };
    }

    public static void createTable(DataSource pool) {
        new JdbcTemplate(pool).execute("create table if not exists invitation (id varchar(36) primary key)");
    }

    /** Throws unless the case has its result. */
    public static void check(ApplicationContext context, RollbackCase each) {
        Run run = new Run(context, each);
        each.steps.accept(run);
        run.calls.forEach(CompletableFuture::join);
        String joined = run.manager instanceof JtaTransactionManager ? "ROLLED_BACK SENT" : "SENT";
        run.await(each.result.equals(JOINS) ? joined : each.result);
    }

    /** On PostgreSQL, lets the database run a statement that fails the caller's commit. Throws unless the email ends in this state. */
    public static void checkFailedCommit(ApplicationContext context, String atCommit, String result) {
        Run run = new Run(context, RollbackCase.values()[0]);
        try {
            run.commit(() -> {
                run.async(run::send).join();
                run.jdbc.execute("""
                        create temporary table doomed (id int);
                        create function pg_temp.fail() returns trigger language plpgsql as 'begin %s; return null; end';
                        create constraint trigger fail after insert on doomed initially deferred for each row execute function pg_temp.fail();
                        insert into doomed values (1)""".formatted(atCommit));
            });
        } catch (DataAccessException | TransactionException expected) {
            run.await(result);
            return;
        }
        throw new IllegalStateException("The commit has succeeded");
    }

    /** PostgreSQL turns the commit into a rollback if any statement has failed, and its driver reports success. */
    public static void checkSwallowedError(ApplicationContext context) {
        Run run = new Run(context, RollbackCase.values()[0]);
        run.commit(() -> {
            run.async(run::send).join();
            try {
                run.jdbc.execute("select 1 / 0");
            } catch (DataAccessException swallowed) {
                run.async(run::send).join();
            }
        });
        run.await("ROLLED_BACK ROLLED_BACK");
    }

    /** The steps of which a case is made. Its emails go to an address of its own. */
    static final class Run {

        private final ApplicationContext context;
        private final RollbackCase name;
        private final PlatformTransactionManager manager;
        private final Methods methods;
        private final JdbcTemplate jdbc;
        private final String id = UUID.randomUUID().toString();
        private final List<CompletableFuture<?>> calls = new CopyOnWriteArrayList<>();

        Run(ApplicationContext context, RollbackCase name) {
            this.context = context;
            this.name = name;
            manager = context.getBean(PlatformTransactionManager.class);
            methods = context.getBean(Methods.class);
            jdbc = new JdbcTemplate(context.getBean(DataSource.class));
        }

        void commit(Runnable work) {
            new TransactionTemplate(manager).executeWithoutResult(status -> work.run());
        }

        void rollBack(Runnable work) {
            rollBack(new TransactionTemplate(manager), work);
        }

        private static void rollBack(TransactionTemplate transaction, Runnable work) {
            transaction.executeWithoutResult(status -> {
                work.run();
                status.setRollbackOnly();
            });
        }

        void rollBackReadOnly(Runnable work) {
            TransactionTemplate readOnly = new TransactionTemplate(manager);
            readOnly.setReadOnly(true);
            rollBack(readOnly, work);
        }

        /** Runs where Spring runs its listeners, and calls a {@code @Transactional} service from there. */
        void afterCompletion(Runnable work) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                    commit(work);
                }
            });
        }

        CompletableFuture<?> async(Runnable... steps) {
            return noted(methods.run(steps));
        }

        CompletableFuture<?> asyncInTransaction(Runnable... steps) {
            return noted(methods.runInTransaction(steps));
        }

        CompletableFuture<?> onNewThread(Runnable step) {
            return noted(CompletableFuture.runAsync(step, context.getBean("threads", TaskExecutor.class)));
        }

        private CompletableFuture<?> noted(CompletableFuture<?> call) {
            calls.add(call.orTimeout(2, TimeUnit.MINUTES));
            return call;
        }

        void onCallersThread(Runnable step) {
            methods.runOnCallersThread(step);
        }

        void callFullExecutor(Runnable step) {
            try {
                methods.runNever(step);
            } catch (TaskRejectedException asWithoutTheOutbox) {
                return;
            }
            throw new IllegalStateException("The caller must learn that its call was rejected");
        }

        void sendAsTheTransactionEnds() {
            CompletableFuture<String> isEnding = new CompletableFuture<>();
            async(isEnding::join, this::send);
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCompletion() {
                    isEnding.complete("");
                }
            });
        }

        void sendAfter(Consumer<Runnable> transaction) {
            CompletableFuture<String> hasEnded = new CompletableFuture<>();
            transaction.accept(() -> async(hasEnded::join, this::send));
            hasEnded.complete("");
        }

        /** Each caller waits for its email, and keeps its connection until all have one. A JTA pool has no spares, so there they send first. */
        void fillThePool() {
            Phaser together = new Phaser(POOL_SIZE);
            Runnable takeConnection = () -> {
                read();
                together.arriveAndAwaitAdvance();
            };
            Runnable caller = () -> {
                if (!(manager instanceof JtaTransactionManager)) {
                    takeConnection.run();
                }
                async(this::send).join();
                together.arriveAndAwaitAdvance();
                takeConnection.run();
            };
            for (int i = 0; i < POOL_SIZE / 2; i++) {
                onNewThread(() -> commit(caller));
                onNewThread(() -> rollBack(caller));
            }
        }

        void read() {
            jdbc.queryForObject("select count(*) from invitation", Integer.class);
        }

        void write() {
            if (manager.getClass().getSimpleName().startsWith("Jpa")) {
                Invitation.Saver.save(context);
            } else {
                jdbc.update(
                        "insert into invitation values (?)", UUID.randomUUID().toString());
            }
        }

        void send() {
            send(Map.of());
        }

        private void send(Map<String, String> headers) {
            context.getBean(JavaMailSender.class).send(message -> {
                MimeMessageHelper helper = new MimeMessageHelper(message);
                helper.setFrom("hello@shop.example");
                helper.setTo(id + "@mail.example");
                helper.setText("Hello");
                message.setHeader("X-Bookpost-Reference", id);
                for (Map.Entry<String, String> header : headers.entrySet()) {
                    message.setHeader(header.getKey(), header.getValue());
                }
            });
        }

        void sendWithKey() {
            send(Map.of("X-Bookpost-Dedup-Key", id));
        }

        private List<TrackedMail> emails() {
            return context.getBean(MailOutbox.class).findByReference(id);
        }

        void requireNotDue() {
            TrackedMail email = emails().getFirst();
            Assert.state(
                    email.state() == MailState.PENDING
                            && email.dueAt().isAfter(email.enqueuedAt().plusSeconds(240)),
                    () -> name + " must be stored, but not due: " + email);
        }

        void await(String result) {
            long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
            for (String found = states(); !found.equals(result); found = states()) {
                Assert.state(System.nanoTime() - end < 0, name + " must end as " + result + ", but is " + found);
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
            }
        }

        private String states() {
            return emails().stream()
                    .map(email -> email.state() == MailState.DEAD
                            ? email.reason().name()
                            : email.state().name())
                    .sorted()
                    .collect(Collectors.joining(" "));
        }
    }
}
