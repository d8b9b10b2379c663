package dev.bookpost.tests.spring.job;

import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.spring.TransactionalOutbox;
import java.time.Duration;
import java.time.Instant;
import org.springframework.boot.ApplicationRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.transaction.support.TransactionTemplate;

/** Enqueues an email with every option, once with a body that the outbox encodes and once with one that Simple Java Mail does. */
@Configuration(proxyBeanMethods = false)
public class EveryOption {

    @Bean
    ApplicationRunner enqueue(TransactionalOutbox outbox, TransactionTemplate transaction) {
        return arguments -> transaction.executeWithoutResult(status -> {
            outbox.enqueue(email("receipt.pdf"));
            outbox.enqueue(email("영수증 1.pdf"));
        });
    }

    private static OutgoingEmail email(String fileName) {
        return OutgoingEmail.to("to@mail.example", "김, 민지")
                .cc("cc@mail.example", "Cc Name")
                .bcc("bcc@mail.example")
                .from("hello@shop.example", "한강 가게")
                .replyTo("reply+AbC9@shop.example")
                .envelopeFrom("bounces@shop.example")
                .subject("주문 확정")
                .text("안녕하세요")
                .html("<img src=\"cid:logo.png\">")
                .header("List-Unsubscribe", "<https://shop.example/unsubscribe>")
                .attach("logo.png", "image/png", new byte[] {1})
                .attach(fileName, "application/pdf", new byte[] {2})
                .kind("receipt")
                .reference("order:1")
                .group("order:1")
                .dedupKey(fileName)
                .dueAt(Instant.EPOCH)
                .expiresAt(Instant.now().plus(Duration.ofDays(1)))
                .bulk();
    }
}
