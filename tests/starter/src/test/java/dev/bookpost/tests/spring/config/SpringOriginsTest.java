package dev.bookpost.tests.spring.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.WaitingOrigin;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.smtp.MockProvider;
import dev.bookpost.tests.spring.SpringHost;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.mail.javamail.JavaMailSender;

/** Spring Boot applications that share one database. */
class SpringOriginsTest extends SpringHost {

    private static final String BOB = "bob@other.example";

    @Test
    void each_application_sends_its_own_emails_and_a_worker_those_of_a_process_that_does_not_send() {
        MockProvider blogServer = closeLater(new MockProvider());
        start("spring.application.name=web", "bookpost.outbox.dispatch=false").send(message("cy@mail.example"));
        JavaMailSender shop = start("spring.application.name=shop");
        awaitAccepted(1);
        JavaMailSender blog = start("spring.application.name=blog", "spring.mail.port=" + blogServer.port());

        for (int i = 0; i < 10; i++) {
            shop.send(message(ANN));
            blog.send(message(BOB));
        }

        Eventually.until(() -> provider.accepted.size() + blogServer.accepted.size() == 21);
        assertThat(blogServer.recipients()).hasSize(10).containsOnly(BOB);
    }

    @Test
    void an_email_from_before_the_start_of_sending_has_the_application_s_origin() {
        start(
                pool,
                beans -> beans.registerBean(SmartInitializingSingleton.class, () -> () -> {
                    beans.getBean(JdbcMailOutbox.class).pause();
                    beans.getBean(JavaMailSender.class).send(message(ANN));
                }),
                "spring.application.name=shop");
        context.close();

        start("spring.application.name=blog", "bookpost.outbox.url=capture://default");

        JdbcMailOutbox blog = context.getBean(JdbcMailOutbox.class);
        blog.resume();
        assertThat(blog.waitingOrigins())
                .extracting(WaitingOrigin::description)
                .containsExactly("shop, 127.0.0.1:" + provider.port());
    }
}
