package dev.bookpost.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.mail.MessagingException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.MimeMessageHelper;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * A Spring Boot application that calls {@code JavaMailSender.send}, in a transaction for each email. Each line of input has the number of
 * emails and their size, and gets one line in reply, with the nanoseconds that the calls took.
 */
@NullMarked
@EnableAutoConfiguration
@SuppressWarnings("PrivateConstructorForUtilityClass") // Spring creates an instance.
final class SpringPeer {

    /** Takes Spring's properties. */
    public static void main(String[] arguments) throws IOException {
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        Map<Integer, List<VariedEmail>> bySize = new HashMap<>();
        try (ConfigurableApplicationContext context = SpringApplication.run(SpringPeer.class, arguments)) {
            JavaMailSender sender = context.getBean(JavaMailSender.class);
            TransactionTemplate transactions = context.getBean(TransactionTemplate.class);
            for (String command = commands.readLine(); command != null; command = commands.readLine()) {
                int space = command.indexOf(' ');
                int count = Integer.parseInt(command.substring(0, space));
                List<VariedEmail> emails =
                        bySize.computeIfAbsent(Integer.valueOf(command.substring(space + 1)), VariedEmail::ofSize);
                long start = System.nanoTime();
                for (int i = 0; i < count; i++) {
                    VariedEmail email = emails.get(i % emails.size());
                    transactions.executeWithoutResult(status ->
                            sender.send(message -> fill(new MimeMessageHelper(message, true, "UTF-8"), email)));
                }
                System.out.println(System.nanoTime() - start);
            }
        }
    }

    private static void fill(MimeMessageHelper message, VariedEmail email) throws MessagingException {
        message.setFrom(LibraryPeer.FROM);
        message.setTo(email.to());
        message.setSubject(email.subject());
        message.setText(email.text(), email.html());
    }
}
