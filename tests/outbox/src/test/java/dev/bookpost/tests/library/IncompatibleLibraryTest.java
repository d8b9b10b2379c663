package dev.bookpost.tests.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.runtime.IncompatibleLibraryError;
import dev.bookpost.tests.outbox.FakeGateway;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** PackagedSetupsTest repeats this with real jars that do not fit together. */
class IncompatibleLibraryTest extends HostApplication {

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void an_email_that_cannot_be_composed_keeps_its_attempts_and_delays_no_other(boolean countsAllFailures) {
        FakeGateway working = new FakeGateway();
        outbox = builder()
                .countAllFailures(countsAllFailures)
                .maxAttempts(1)
                .gateway(mail -> {
                    if (mail.recipient().equals(ANN)) {
                        throw new IncompatibleLibraryError(new NoSuchMethodError());
                    }
                    return working.send(mail);
                })
                .build();
        UUID id = commit(welcome(ANN));
        commit(welcome("bob@mail.example"));

        assertThat(outbox.sendDue()).isOne();

        TrackedMail email = outbox.status(id).orElseThrow();
        assertThat(email)
                .extracting(TrackedMail::state, TrackedMail::attempts, TrackedMail::uncertain)
                .containsExactly(MailState.PENDING, 0, false);
        assertThat(email.log().getLast().text()).contains("Simple Java Mail 8.12 or 9");
    }
}
