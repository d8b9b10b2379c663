package dev.bookpost.testkit;

import dev.bookpost.spring.MailOutboxCustomizer;
import org.jspecify.annotations.NullMarked;
import org.springframework.context.annotation.Bean;

/** The beans behind {@link RecordEmails}. It has no stereotype, so no component scan can pick it up. */
@NullMarked
final class RecordingConfiguration {

    @Bean
    RecordingGateway bookpostRecordingGateway() {
        return new RecordingGateway();
    }

    @Bean
    MailOutboxCustomizer bookpostRecordingCustomizer(RecordingGateway gateway) {
        return builder -> builder.gateway(gateway).fallbackUrl(null); // a simulated outage must not reach a provider
    }
}
