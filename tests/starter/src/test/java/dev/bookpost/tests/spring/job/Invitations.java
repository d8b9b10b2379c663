package dev.bookpost.tests.spring.job;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.task.TaskExecutor;
import org.springframework.core.task.VirtualThreadTaskExecutor;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.Assert;

/** An application that invites 50 people in a transaction that rolls back, and 50 in one that commits. */
@Configuration(proxyBeanMethods = false)
@EnableAsync
public class Invitations {

    private static final int PEOPLE = 50;

    /** The values of the property {@code job.invitations}. */
    public enum Setup {
        CALLER_RUNS,
        VIRTUAL_THREADS,
        /** The transaction runs on the executor's only thread, so waiting for room would never end. */
        ON_THE_EXECUTOR,
        /** For a pool with one connection, which the transaction still holds when the calls start. */
        FULL_POOL
    }

    static class Inviter {
        @Autowired
        JavaMailSender sender;

        @Async
        public void invite(String address, CountDownLatch done) {
            AsyncSignUps.send(sender, address);
            done.countDown();
        }
    }

    @Value("${job.invitations}")
    Setup setup;

    public static List<String> committedRecipients() {
        return recipients("commit");
    }

    private static List<String> recipients(String outcome) {
        return IntStream.range(0, PEOPLE)
                .mapToObj(number -> outcome + number + "@mail.example")
                .toList();
    }

    @Bean
    Inviter inviter() {
        return new Inviter();
    }

    @Bean
    TaskExecutor taskExecutor() {
        if (setup == Setup.VIRTUAL_THREADS) {
            return new VirtualThreadTaskExecutor();
        }
        ThreadPoolTaskExecutor executor = new ThreadPoolTaskExecutor();
        executor.setMaxPoolSize(setup == Setup.ON_THE_EXECUTOR ? 1 : 3);
        executor.setQueueCapacity(11);
        executor.setRejectedExecutionHandler(new ThreadPoolExecutor.CallerRunsPolicy());
        return executor;
    }

    @Bean
    ApplicationRunner invite(Inviter inviter, PlatformTransactionManager manager, TaskExecutor taskExecutor) {
        CountDownLatch done = new CountDownLatch(2 * PEOPLE);
        Runnable transactions = () -> List.of("rollback", "commit")
                .forEach(outcome -> new TransactionTemplate(manager).executeWithoutResult(status -> {
                    recipients(outcome).forEach(address -> inviter.invite(address, done));
                    if (outcome.equals("rollback")) {
                        status.setRollbackOnly();
                    }
                }));
        return arguments -> {
            CompletableFuture.runAsync(transactions, setup == Setup.ON_THE_EXECUTOR ? taskExecutor : Runnable::run)
                    .join();
            Assert.state(done.await(50, TimeUnit.SECONDS), () -> done.getCount() + " invitations were lost");
        };
    }
}
