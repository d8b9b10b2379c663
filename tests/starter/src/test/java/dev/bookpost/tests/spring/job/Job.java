package dev.bookpost.tests.spring.job;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** An application that knows nothing of Bookpost. It starts, sends an email if it is asked to, and exits. */
@EnableAutoConfiguration
public final class Job {

    private Job() {}

    public static void main(String[] arguments) throws ReflectiveOperationException {
        try (ConfigurableApplicationContext context = SpringApplication.run(Job.class, arguments)) {
            if (context.getEnvironment().containsProperty("job.send")) {
                Sender.send(context);
            }
        }
    }

    /** A class of its own, because some set-ups lack these types. */
    private static final class Sender {

        static void send(ConfigurableApplicationContext context) throws ReflectiveOperationException {
            SimpleMailMessage message = new SimpleMailMessage();
            message.setFrom("hello@shop.example");
            message.setTo("ann@mail.example");
            message.setText("Hello");
            String type = context.getEnvironment().getProperty("job.transaction-manager");
            PlatformTransactionManager manager = type == null
                    ? context.getBean(PlatformTransactionManager.class)
                    : Class.forName(type)
                            .asSubclass(PlatformTransactionManager.class)
                            .getConstructor()
                            .newInstance();
            new TransactionTemplate(manager)
                    .executeWithoutResult(
                            status -> context.getBean(JavaMailSender.class).send(message));
        }
    }
}
