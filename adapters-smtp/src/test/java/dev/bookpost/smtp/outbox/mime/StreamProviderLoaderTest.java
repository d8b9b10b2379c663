package dev.bookpost.smtp.outbox.mime;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.mail.util.StreamProvider;
import org.junit.jupiter.api.Test;

class StreamProviderLoaderTest {

    @Test
    void jakarta_mail_finds_our_provider_only_during_the_call() {
        assertThat(new StreamProviderLoader().call(StreamProvider::provider)).isInstanceOf(FastStreams.class);
        assertThat(StreamProvider.provider()).isNotInstanceOf(FastStreams.class);
    }
}
