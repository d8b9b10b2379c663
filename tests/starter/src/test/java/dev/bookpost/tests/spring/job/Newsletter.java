package dev.bookpost.tests.spring.job;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.core.env.Environment;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.transaction.support.TransactionTemplate;

/** Queues {@code job.emails} emails in one transaction. The job then ends, but not while the file {@code job.hold} exists. */
public final class Newsletter implements ApplicationRunner {
    private final JavaMailSender sender;
    private final TransactionTemplate transaction;
    private final Environment settings;

    public Newsletter(JavaMailSender sender, TransactionTemplate transaction, Environment settings) {
        this.sender = sender;
        this.transaction = transaction;
        this.settings = settings;
    }

    @Override
    public void run(ApplicationArguments arguments) throws InterruptedException {
        int emails = settings.getRequiredProperty("job.emails", Integer.class);
        transaction.executeWithoutResult(status -> IntStream.range(0, emails).forEach(this::send));
        String hold = settings.getProperty("job.hold");
        while (hold != null && Files.exists(Path.of(hold))) {
            Thread.sleep(20); // the test deletes that file to let the job end
        }
    }

    private void send(int number) {
        SimpleMailMessage message = new SimpleMailMessage();
        message.setFrom("hello@shop.example");
        message.setTo("member" + number + "@mail.example");
        message.setText("Hello");
        sender.send(message);
    }
}
