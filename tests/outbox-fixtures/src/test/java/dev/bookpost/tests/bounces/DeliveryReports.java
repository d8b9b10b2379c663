package dev.bookpost.tests.bounces;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** Writes the standard report that a mail server sends about a failed email. */
public final class DeliveryReports {

    /** A text of the returned email, which must never be stored. */
    public static final String RETURNED_TEXT = "Your code is 471100";

    private DeliveryReports() {}

    /** Takes the address that failed, which differs from the email's recipient if that one forwards. */
    public static InputStream about(Mail email, String failedAddress, String status, String diagnostic) {
        return new ByteArrayInputStream("""
                From: MAILER-DAEMON@mail.example
                Content-Type: multipart/report; report-type=delivery-status; boundary=b

                --b
                Content-Type: text/plain

                Your email could not be delivered. It said: %1$s

                --b
                Content-Type: message/delivery-status

                Original-Recipient: rfc822;%2$s
                Final-Recipient: rfc822;%3$s
                Action: failed
                Status: %4$s
                Diagnostic-Code: smtp; %5$s

                --b
                Content-Type: message/rfc822

                X-Bookpost-Id: %6$s

                %1$s
                --b--
                """.formatted(
                        RETURNED_TEXT,
                        email.recipient(),
                        failedAddress,
                        status,
                        diagnostic,
                        new TrackingCode(email.id(), email.trackingId()).text())
                .getBytes(StandardCharsets.UTF_8));
    }
}
