package dev.bookpost.tests.spring.job;

import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.spring.TransactionalOutbox;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** Stores a member and an email in one transaction, in which it also catches the error of an invalid email. */
public final class SignUpWithEmail {
    public SignUpWithEmail(JdbcTemplate jdbc, TransactionTemplate transaction, TransactionalOutbox emails) {
        jdbc.execute("create table member (id int)");
        transaction.executeWithoutResult(status -> {
            jdbc.update("insert into member values (1)");
            emails.enqueue(OutgoingEmail.to("ann@mail.example")
                    .from("hello@shop.example")
                    .subject("Welcome")
                    .text("Hello"));
            try {
                emails.enqueue(OutgoingEmail.to("bob@mail.example"));
            } catch (IllegalArgumentException e) {
                System.out.println(e.getMessage());
            }
        });
        System.out.println(
                "Members: " + jdbc.queryForList("select id from member").size());
    }
}
