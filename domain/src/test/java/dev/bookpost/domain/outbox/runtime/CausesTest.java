package dev.bookpost.domain.outbox.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class CausesTest {

    @Test
    void listsTheFailureAndThenItsCauses() {
        IOException root = new IOException("root");
        RuntimeException failure = new RuntimeException(root);

        assertThat(Causes.of(failure)).containsExactly(failure, root);
        assertThat(Causes.ofType(IOException.class, failure)).containsExactly(root);
    }

    @Test
    void endsWhenCausesFormACycle() {
        IOException first = new IOException("first");
        first.initCause(new RuntimeException(first));

        assertThat(Causes.of(first)).hasSize(20);
    }
}
