package dev.bookpost.tests.spring.sender;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.tests.spring.SpringHost;
import jakarta.mail.internet.MimeMessage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.mail.MailException;
import org.springframework.mail.MailParseException;
import org.springframework.mail.MailSendException;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.MimeMailMessage;
import org.springframework.mail.javamail.MimeMessagePreparator;
import org.springframework.transaction.support.TransactionTemplate;

/** Makes the same calls with the starter on and off. Each difference here is listed in docs/spring.md. */
@Tag("slow")
class DirectOrQueuedTest extends SpringHost {

    private static final String BOB = "bob@mail.example";

    /** Jakarta Mail parses it, and both the outbox and the mail server refuse it. */
    private static final String BAD = "josé@example.test";

    /** Spring has each of these for one message and for several. */
    private enum Overload {
        SIMPLE,
        MIME,
        PREPARATOR
    }

    private record Call(String name, List<SimpleMailMessage> messages, Result direct, Result queued) {
        Call(String name, List<SimpleMailMessage> messages, Result both) {
            this(name, messages, both, both);
        }
    }

    /** The failed messages are given by their places in the call. */
    private record Result(List<String> arrived, Class<?> thrown, List<Integer> failed) {
        static Result allButOne(int failed, String... arrived) {
            return new Result(List.of(arrived), MailSendException.class, List.of(failed));
        }
    }

    private static List<Call> calls() {
        SimpleMailMessage badCc = message("eve@mail.example");
        badCc.setCc(BAD);
        SimpleMailMessage badFrom = message("eve@mail.example");
        badFrom.setFrom(BAD);
        Result refusedAtOnce = new Result(List.of(), MailParseException.class, List.of());
        return List.of(
                new Call("one", List.of(message(ANN)), new Result(List.of(ANN), null, List.of())),
                new Call("two", List.of(message(ANN), message(BOB)), new Result(List.of(ANN, BOB), null, List.of())),
                new Call("bad first", List.of(message(BAD), message(ANN), message(BOB)), Result.allButOne(0, ANN, BOB)),
                new Call("bad last", List.of(message(ANN), message(BOB), message(BAD)), Result.allButOne(2, ANN, BOB)),
                new Call("bad in Cc", List.of(message(ANN), badCc, message(BOB)), Result.allButOne(1, ANN, BOB)),
                new Call("bad From", List.of(message(ANN), badFrom, message(BOB)), Result.allButOne(1, ANN, BOB)),
                new Call("no recipient", List.of(message(ANN), message(), message(BOB)), Result.allButOne(1, ANN, BOB)),
                new Call(
                        "all bad",
                        List.of(message(BAD), message()),
                        new Result(List.of(), MailSendException.class, List.of(0, 1))),
                new Call("cannot be parsed", List.of(message(ANN), message("bob@")), refusedAtOnce),
                new Call("only a bad one", List.of(message(BAD)), Result.allButOne(0), refusedAtOnce),
                new Call("only one without a recipient", List.of(message()), Result.allButOne(0), refusedAtOnce));
    }

    @Test
    void a_bad_address_fails_only_its_own_message() {
        provider.script = (stage, argument) ->
                stage.matches("MAIL|RCPT") && argument.startsWith("jos") ? "553 5.1.3 Bad address" : null;
        JavaMailSender direct = start("bookpost.outbox.enabled=false");
        JavaMailSender queueing = start("bookpost.outbox.dispatch=false");

        for (Call call : calls()) {
            for (Overload overload : Overload.values()) {
                for (boolean inTransaction : List.of(false, true)) {
                    String name = "%s, %s, in a transaction: %s".formatted(call.name(), overload, inTransaction);
                    assertThat(resultOf(direct, overload, call, inTransaction))
                            .as("direct: " + name)
                            .isEqualTo(call.direct());
                    assertThat(resultOf(queueing, overload, call, inTransaction))
                            .as("queued: " + name)
                            .isEqualTo(call.queued());
                }
            }
        }
    }

    @Test
    void the_other_messages_roll_back_with_a_transaction_that_does_not_catch_the_exception() {
        JavaMailSender sender = start("bookpost.outbox.dispatch=false");

        assertThatThrownBy(() -> transaction().executeWithoutResult(status -> sender.send(message(ANN), message(BAD))))
                .isInstanceOf(MailSendException.class);

        assertThat(context.getBean(JdbcMailOutbox.class).sendDue()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void so_does_any_other_invalid_message_and_a_refused_address_is_named(boolean inTransaction) {
        JavaMailSender sender = start("bookpost.outbox.dispatch=false");
        SimpleMailMessage noSender = message("eve@mail.example");
        noSender.setFrom(null);
        SimpleMailMessage tooMany = message(IntStream.rangeClosed(0, 1_000)
                .mapToObj(n -> n + "@mail.example")
                .toArray(String[]::new));
        SimpleMailMessage badRecipient = message(BAD);
        Runnable send = () -> assertThatExceptionOfType(MailSendException.class)
                .isThrownBy(() -> sender.send(message(ANN), noSender, badRecipient, tooMany, message(BOB)))
                .withMessageContaining(BAD)
                .satisfies(thrown -> assertThat(thrown.getFailedMessages().keySet())
                        .containsExactly(noSender, badRecipient, tooMany));

        if (inTransaction) {
            transaction().executeWithoutResult(status -> send.run());
        } else {
            send.run();
        }

        context.getBean(JdbcMailOutbox.class).sendDue();
        assertThat(provider.recipients()).containsExactlyInAnyOrder(ANN, BOB);
    }

    @Test
    void if_the_call_cannot_be_stored_every_message_has_failed() {
        JavaMailSender sender = start("bookpost.outbox.dispatch=false");
        SimpleMailMessage[] messages = {message(ANN), message(BAD), message(BOB)};
        db.execute("alter table bookpost.email_outbox add constraint not_bob check (recipient <> '" + BOB + "')");
        try {
            assertThatExceptionOfType(MailSendException.class)
                    .isThrownBy(() -> sender.send(messages))
                    .satisfies(thrown ->
                            assertThat(thrown.getFailedMessages().keySet()).containsExactly((Object[]) messages));
        } finally {
            db.execute("alter table bookpost.email_outbox drop constraint not_bob");
        }

        assertThat(outbox.sendDue()).isZero();
    }

    private TransactionTemplate transaction() {
        return new TransactionTemplate(new DataSourceTransactionManager(pool));
    }

    private Result resultOf(JavaMailSender sender, Overload overload, Call call, boolean inTransaction) {
        provider.accepted.clear();
        List<Object> given = new ArrayList<>();
        MailException thrown = inTransaction
                ? transaction().execute(status -> sendAndCatch(sender, overload, call.messages(), given))
                : sendAndCatch(sender, overload, call.messages(), given);
        outbox.sendDue();
        Stream<Object> failed =
                thrown instanceof MailSendException some ? some.getFailedMessages().keySet().stream() : Stream.empty();
        return new Result(
                provider.recipients().stream().sorted().toList(),
                thrown == null ? null : thrown.getClass(),
                failed.map(given::indexOf).toList());
    }

    /** Adds to {@code given} the objects by which the caller would know her messages. */
    private static MailException sendAndCatch(
            JavaMailSender sender, Overload overload, List<SimpleMailMessage> messages, List<Object> given) {
        MimeMessagePreparator[] preparators = messages.stream()
                .<MimeMessagePreparator>map(message -> mime -> {
                    message.copyTo(new MimeMailMessage(mime));
                    given.add(mime);
                })
                .toArray(MimeMessagePreparator[]::new);
        Runnable send = switch (overload) {
            case SIMPLE -> () -> sendSimple(sender, messages, given);
            case MIME -> () -> sendMime(sender, messages, given);
            case PREPARATOR ->
                messages.size() == 1 ? () -> sender.send(preparators[0]) : () -> sender.send(preparators);
        };
        try {
            send.run();
            return null;
        } catch (MailException e) {
            return e;
        }
    }

    private static void sendSimple(JavaMailSender sender, List<SimpleMailMessage> messages, List<Object> given) {
        given.addAll(messages);
        if (messages.size() == 1) {
            sender.send(messages.getFirst());
        } else {
            sender.send(messages.toArray(SimpleMailMessage[]::new));
        }
    }

    private static void sendMime(JavaMailSender sender, List<SimpleMailMessage> messages, List<Object> given) {
        MimeMessage[] mimes = new MimeMessage[messages.size()];
        for (int i = 0; i < mimes.length; i++) {
            mimes[i] = sender.createMimeMessage();
            messages.get(i).copyTo(new MimeMailMessage(mimes[i]));
        }
        given.addAll(Arrays.asList(mimes));
        if (mimes.length == 1) {
            sender.send(mimes[0]);
        } else {
            sender.send(mimes);
        }
    }
}
