package dev.bookpost.tests.spring.job;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** An application that knows nothing of Bookpost, and sends its welcome emails from {@code @Async} methods. */
@Configuration(proxyBeanMethods = false)
@EnableAsync
@EnableTransactionManagement
public class AsyncSignUps {

    /** The beans through which {@link #signUpWithEach} sends. */
    public static final List<String> MAILERS =
            List.of("behindInterface", "nested", "plain", "provided", "transactional");

    /** Sends one email. */
    public interface Welcome {
        void welcome(String address);
    }

    /** Has no interface, so Spring creates a subclass. */
    public static class Mailer {
        private final ObjectProvider<JavaMailSender> sender;

        Mailer(ObjectProvider<JavaMailSender> sender) {
            this.sender = sender;
        }

        @Async
        public void welcome(String address) {
            send(sender.getObject(), address);
        }

        @Async
        public CompletableFuture<String> welcomeAndReport(String address) {
            welcome(address);
            return CompletableFuture.completedFuture(address);
        }
    }

    static class PlainMailer {
        @Autowired
        JavaMailSender sender;

        @Async
        public void welcome(String address) {
            send(sender, address);
        }
    }

    static class InterfaceMailer extends PlainMailer implements Welcome {}

    @Transactional
    static class TransactionalMailer {
        @Autowired
        JavaMailSender sender;

        @Async
        public void welcome(String address) {
            send(sender, address);
        }
    }

    static class NestedMailer {
        @Autowired
        @Lazy
        TransactionalMailer next;

        @Async
        public void welcome(String address) {
            next.welcome(address);
        }
    }

    /** Sends no email. */
    public static class Audit {
        @Async
        public void record(CompletableFuture<String> done) {
            done.complete("recorded");
        }
    }

    /** Using the sender here must not make every bean below count as one that sends. */
    @Autowired
    JavaMailSender unused;

    @Bean
    NestedMailer nested() {
        return new NestedMailer();
    }

    @Bean
    PlainMailer plain() {
        return new PlainMailer();
    }

    @Bean
    Mailer provided(ObjectProvider<JavaMailSender> sender) {
        return new Mailer(sender);
    }

    @Bean
    Welcome behindInterface() {
        return new InterfaceMailer();
    }

    @Bean
    TransactionalMailer transactional() {
        return new TransactionalMailer();
    }

    @Bean
    Audit audit() {
        return new Audit();
    }

    static void send(JavaMailSender sender, String address) {
        Assert.isTrue(!address.startsWith("template-error"), "The template is broken");
        SimpleMailMessage message = new SimpleMailMessage();
        message.setFrom("hello@shop.example");
        message.setTo(address);
        message.setText("Hello");
        sender.send(message);
    }

    /** For each mailer: ten rollbacks, a template error and ten commits. Returns the number of members. */
    public static int signUpWithEach(ApplicationContext context) {
        TransactionTemplate transaction = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
        JdbcTemplate jdbc = new JdbcTemplate(context.getBean(DataSource.class));
        jdbc.execute("drop table if exists async_member; create table async_member (address varchar(99))");
        List<String> outcomes = Stream.of(
                        Collections.nCopies(10, "rollback"),
                        List.of("template-error"),
                        Collections.nCopies(10, "commit"))
                .flatMap(List::stream)
                .toList();
        for (String name : MAILERS) {
            Object mailer = context.getBean(name);
            outcomes.forEach(outcome -> transaction.executeWithoutResult(status -> {
                String address = outcome + "-" + name + "@mail.example";
                jdbc.update("insert into async_member values (?)", address);
                ReflectionUtils.invokeMethod(
                        ClassUtils.getMethod(mailer.getClass(), "welcome", String.class), mailer, address);
                if (outcome.equals("rollback")) {
                    status.setRollbackOnly();
                }
            }));
        }
        transaction.executeWithoutResult(status -> {
            CompletableFuture<String> done = new CompletableFuture<>();
            context.getBean(Audit.class).record(done);
            done.orTimeout(50, TimeUnit.SECONDS).join(); // it must not wait for the commit
        });
        for (int depth = 0; depth < 2; depth++) { // the executor has one thread, and a nested call is queued twice
            CompletableFuture.runAsync(() -> {}, context.getBean("taskExecutor", Executor.class))
                    .join();
        }
        return jdbc.queryForObject("select count(*) from async_member", Integer.class);
    }

    /** Returns the recipients of the sign-ups that commit. */
    public static List<String> committedRecipients() {
        return MAILERS.stream()
                .flatMap(name -> Collections.nCopies(10, "commit-" + name + "@mail.example").stream())
                .toList();
    }

    @Bean
    @ConditionalOnMissingBean(name = "taskExecutor")
    ThreadPoolTaskExecutor taskExecutor() {
        return new ThreadPoolTaskExecutor();
    }

    @Bean
    @ConditionalOnProperty("job.sign-ups")
    ApplicationRunner signUps(ApplicationContext context) {
        return arguments -> System.out.println(signUpWithEach(context) + " members");
    }
}
