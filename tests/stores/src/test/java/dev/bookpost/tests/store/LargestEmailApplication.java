package dev.bookpost.tests.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchIllegalArgumentException;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Jdbc;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.io.InputStream;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.mail.javamail.MimeMessageHelper;

/** Sends the largest emails that its heap allows, and checks that slightly larger ones are refused. */
final class LargestEmailApplication {

    private LargestEmailApplication() {}

    /** Takes the URLs of the database and the provider, and the expected limit in MiB. */
    public static void main(String[] arguments) throws Exception {
        int limit = Integer.parseInt(arguments[2]) << 20;
        assertThatIllegalArgumentException()
                .isThrownBy(() -> withAttachment(limit + 1))
                .withMessageContaining("at most " + arguments[2] + " MiB");
        for (int size : List.of(limit, Integer.MAX_VALUE)) {
            AtomicLong read = new AtomicLong();
            System.out.println(catchIllegalArgumentException(() -> completeMessage(size, read))
                    .getMessage());
            assertThat(read).hasValueLessThan(limit);
        }
        try (HikariDataSource pool = Jdbc.pool(arguments[0], 4);
                JdbcMailOutbox outbox = MailOutbox.builder(pool)
                        .url(arguments[1])
                        .from("hello@shop.example")
                        .secretKey("k".repeat(32))
                        .lease(Duration.ofMinutes(10))
                        .open()) {
            for (int number = 0; number < 3; number++) { // later ones are enqueued while an earlier one is being sent
                try (Connection connection = Jdbc.begin(pool)) {
                    outbox.enqueue(
                            connection,
                            number == 1 ? withAttachment(limit) : completeMessage(limit - 1_000, new AtomicLong()));
                    connection.commit();
                }
            }
            Eventually.within(
                    Duration.ofMinutes(10),
                    () -> outbox.list(Set.of(MailState.SENT, MailState.DEAD), null, 9)
                                    .items()
                                    .size()
                            == 3);
            assertThat(outbox.list(Set.of(MailState.DEAD), null, 9).items()).isEmpty();
        }
    }

    private static OutgoingEmail withAttachment(int bytes) {
        byte[] file = new byte[bytes];
        new Random(1).nextBytes(file);
        return StoreFixture.welcome(StoreFixture.ANN).subject("보고서").attach("report.pdf", "application/pdf", file);
    }

    /** Takes the size of the attachment after encoding, which turns 57 bytes into a line of 78. */
    private static OutgoingEmail completeMessage(int encodedBytes, AtomicLong read)
            throws MessagingException, IOException {
        MimeMessageHelper helper = new MimeMessageHelper(
                new JavaMailSenderImpl().createMimeMessage(), MimeMessageHelper.MULTIPART_MODE_MIXED);
        helper.setTo(StoreFixture.ANN);
        helper.setSubject("Report");
        helper.setText("Hello");
        helper.addAttachment(
                "report.pdf",
                () -> new InputStream() {
                    private final SplittableRandom random = new SplittableRandom(1);
                    private int remaining = encodedBytes / 78 * 57;

                    @Override
                    public int read() {
                        byte[] one = new byte[1];
                        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
                    }

                    @Override
                    public int read(byte[] into, int offset, int length) {
                        byte[] next = new byte[Math.min(length, remaining)];
                        random.nextBytes(next);
                        System.arraycopy(next, 0, into, offset, next.length);
                        remaining -= next.length;
                        read.addAndGet(next.length);
                        return next.length == 0 ? -1 : next.length;
                    }
                },
                "application/pdf");
        return OutgoingEmail.of(helper.getMimeMessage());
    }
}
