package dev.bookpost.tests.spring.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.OutboxEvent;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.spring.SpringHost;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.mail.javamail.JavaMailSender;

@Tag("slow")
class ListenersAtShutdownTest extends SpringHost {

    @Test
    void a_process_that_does_not_send_gives_its_listeners_time_before_their_beans_are_destroyed() {
        List<OutboxEvent> heard = new CopyOnWriteArrayList<>();
        CountDownLatch closing = new CountDownLatch(1);
        start(
                pool,
                beans -> beans.registerBean("slow", SlowListener.class, () -> new SlowListener(closing, heard)),
                "bookpost.outbox.dispatch=false",
                "bookpost.outbox.shutdown-wait=50s");
        provider.answer("RCPT", "550 5.1.1 Unknown");
        Stream.of("a", "b", "c")
                .forEach(name -> context.getBean(JavaMailSender.class).send(message(name + "@mail.example")));
        context.getBean(JdbcMailOutbox.class).sendDue();

        context.close();

        assertThat(heard).hasSize(3);
    }

    /** Handles its events only once the context is closing, and takes longer than closing the outbox would wait. */
    private record SlowListener(CountDownLatch closing, List<OutboxEvent> heard)
            implements ApplicationListener<ApplicationEvent> {
        @Override
        public void onApplicationEvent(ApplicationEvent event) {
            if (event instanceof ContextClosedEvent) {
                closing.countDown();
            } else if (event instanceof PayloadApplicationEvent<?> wrapped
                    && wrapped.getPayload() instanceof OutboxEvent failure) {
                Eventually.until(() -> closing.getCount() == 0);
                LockSupport.parkNanos(1_000_000_000);
                heard.add(failure);
            }
        }
    }
}
