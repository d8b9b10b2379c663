package dev.bookpost.tests.spring.sender;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.doCallRealMethod;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;

import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.spring.MailOutboxCustomizer;
import dev.bookpost.testkit.RecordEmails;
import dev.bookpost.testkit.RecordingGateway;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.spring.SpringHost;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.util.Properties;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.AdditionalAnswers;
import org.mockito.MockMakers;
import org.mockito.Mockito;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.mail.MailException;
import org.springframework.mail.MailSendException;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.mail.javamail.MimeMailMessage;

/** A test that spies on the sender and restricts delivery never reaches the mail server. */
@Tag("slow")
class SpiedSenderTest extends SpringHost {

    private static final String CAPTURE = "bookpost.outbox.url=capture://default";

    @RecordEmails
    static class Recording {}

    enum Restriction {
        CAPTURE(beans -> {}, SpiedSenderTest.CAPTURE),
        ALLOW_LIST(beans -> {}, "bookpost.outbox.allowed-recipients=*@shop.example"),
        RECORD_EMAILS(beans -> beans.registerBean(Recording.class), "unused=true"),
        ALLOW_LIST_IN_CODE(
                beans -> beans.registerBean(
                        MailOutboxCustomizer.class, () -> builder -> builder.allowedRecipients("*@shop.example")),
                "unused=true");

        @SuppressWarnings("ImmutableEnumChecker") // the lambdas have no state
        private final Consumer<GenericApplicationContext> beans;

        private final String property;

        Restriction(Consumer<GenericApplicationContext> beans, String property) {
            this.beans = beans;
            this.property = property;
        }
    }

    private <T extends JavaMailSenderImpl> T connected(T sender) {
        sender.setHost("127.0.0.1");
        sender.setPort(provider.port());
        return sender;
    }

    private void start(JavaMailSender sender, Restriction restriction) {
        start(
                pool,
                restriction.beans.andThen(beans -> beans.registerBean("own", JavaMailSender.class, () -> sender)),
                restriction.property);
    }

    private void awaitKeptFromTheServer(int emails) {
        RecordingGateway recorder =
                context.getBeanProvider(RecordingGateway.class).getIfAvailable();
        JdbcMailOutbox started = context.getBean(JdbcMailOutbox.class);
        Eventually.until(() -> provider.accepted.size()
                        + (recorder == null ? started.listCaptured(null, 10).items() : recorder.sent()).size()
                == emails);
        assertThat(provider.recipients()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void real_calls_are_captured_and_the_spy_can_be_verified_stubbed_and_reset(Restriction restriction) {
        JavaMailSenderImpl spy = Mockito.spy(connected(new JavaMailSenderImpl()));
        start(spy, restriction);
        assertThat(context.getBean("own")).isSameAs(spy);
        verifyNoInteractions(spy);
        doThrow(new MailSendException("stubbed")).when(spy).send(message("bob@mail.example"));
        doCallRealMethod().when(spy).send(message("cy@mail.example"));

        spy.send(message(ANN));
        assertThatThrownBy(() -> spy.send(message("bob@mail.example"))).hasMessage("stubbed");
        spy.send(message("cy@mail.example"));

        verify(spy).send(message(ANN));
        Mockito.reset(spy);
        spy.send(mime -> message(ANN).copyTo(new MimeMailMessage(mime)));
        awaitKeptFromTheServer(3);
    }

    private void startAndSendMeanwhile(
            JavaMailSender spy, Consumer<GenericApplicationContext> more, String... properties) {
        start(
                pool,
                more.andThen(beans -> {
                    beans.registerBean("own", JavaMailSender.class, () -> spy);
                    beans.registerBean(
                            InitializingBean.class,
                            () -> () -> beans.getBean(JavaMailSender.class)
                                    .send(message(ANN), message("bob@mail.example")));
                }),
                properties);
    }

    @ParameterizedTest
    @EnumSource
    void emails_that_a_bean_sends_during_startup_are_captured(Restriction restriction) {
        startAndSendMeanwhile(
                Mockito.spy(connected(new JavaMailSenderImpl())), restriction.beans, restriction.property);

        awaitKeptFromTheServer(2);
    }

    @Test
    void beside_a_customizer_that_restricts_nothing_a_spy_sends_directly() {
        JavaMailSenderImpl spy = Mockito.spy(connected(new JavaMailSenderImpl()));
        Session session = spy.getSession();
        startAndSendMeanwhile(
                spy,
                beans -> beans.registerBean(MailOutboxCustomizer.class, () -> builder -> {}),
                "bookpost.outbox.dispatch=false");

        spy.send(message("cy@mail.example"));

        assertThat(provider.recipients()).containsExactly(ANN, "bob@mail.example", "cy@mail.example");
        assertThat(spy.getSession()).isSameAs(session);
        assertThat(spy.getProtocol()).isNull();
    }

    @Test
    void a_spy_that_is_a_subclass_is_captured_too() {
        JavaMailSenderImpl spy = Mockito.mock(
                JavaMailSenderImpl.class,
                Mockito.withSettings()
                        .mockMaker(MockMakers.SUBCLASS)
                        .spiedInstance(connected(new JavaMailSenderImpl()))
                        .defaultAnswer(Mockito.CALLS_REAL_METHODS));
        start(spy, Restriction.CAPTURE);

        spy.send(message(ANN));

        awaitKeptFromTheServer(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_spy_without_an_instance_is_captured_too(boolean isConstructed) {
        JavaMailSenderImpl spy = isConstructed
                ? Mockito.spy(JavaMailSenderImpl.class)
                : Mockito.mock(JavaMailSenderImpl.class, Mockito.CALLS_REAL_METHODS);
        start(connected(spy), Restriction.CAPTURE);

        spy.send(message(ANN));

        awaitKeptFromTheServer(1);
    }

    @Test
    void an_allowed_recipient_is_reached_through_the_spys_own_server() {
        usesMailProperties = false;
        try {
            JavaMailSenderImpl spy = Mockito.spy(connected(new JavaMailSenderImpl()));
            start(spy, Restriction.ALLOW_LIST);

            spy.send(message(ANN, "team@shop.example"));

            JdbcMailOutbox started = context.getBean(JdbcMailOutbox.class);
            Eventually.until(() -> started.listCaptured(null, 10).items().size() == 1);
            awaitAccepted(1);
            assertThat(provider.recipients()).containsExactly("team@shop.example");
        } finally {
            usesMailProperties = true;
        }
    }

    @Test
    void a_spy_that_is_given_new_properties_fails_instead_of_sending() {
        JavaMailSenderImpl spy = Mockito.spy(connected(new JavaMailSenderImpl()));
        start(spy, Restriction.CAPTURE);

        spy.setJavaMailProperties(new Properties());

        assertThatThrownBy(() -> spy.send(message(ANN))).isInstanceOf(MailException.class);
        assertThat(provider.recipients()).isEmpty();
    }

    static class OwnSending extends JavaMailSenderImpl {
        @Override
        protected void doSend(MimeMessage[] messages, Object[] originals) {
            super.doSend(messages, originals);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_spy_whose_real_calls_cannot_be_captured_stops_the_start(boolean delegates) {
        JavaMailSender spy = delegates
                ? Mockito.mock(JavaMailSender.class, AdditionalAnswers.delegatesTo(connected(new JavaMailSenderImpl())))
                : Mockito.spy(connected(new OwnSending()));

        assertThatThrownBy(() -> start(spy, Restriction.CAPTURE))
                .rootCause()
                .hasMessageContaining("'own' is a spy", "directly");
    }

    @Test
    void a_mock_is_left_as_it_is() {
        JavaMailSender mock = Mockito.mock(JavaMailSender.class);
        start(mock, Restriction.CAPTURE);

        context.getBean(JavaMailSender.class).send(message(ANN));

        verify(mock).send(message(ANN));
    }
}
