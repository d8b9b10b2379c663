package dev.bookpost.tests.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.tests.store.StoreFixture;
import java.time.ZoneOffset;
import java.util.function.Function;

/** An outbox and its console, with and without the right to read contents. */
public abstract class ConsoleFixture extends StoreFixture {

    protected static final String BOB = "bob@mail.example";

    protected final ConsoleClient console = new ConsoleClient(
            () -> OutboxConsole.builder(outbox).showContents(true).timeZone(ZoneOffset.UTC));
    protected final ConsoleClient withoutContents = new ConsoleClient(() -> OutboxConsole.builder(outbox));

    <R> R manage(Function<OperatorRepository, R> work) {
        return database.store.manage(work);
    }

    protected String ask(String form) {
        return ConsoleClient.textOf(console.post("/check", form));
    }

    protected void confirm(String question) {
        assertThat(console.post("/mails", ConsoleClient.hiddenFieldsOf(question))
                        .status())
                .isEqualTo(303);
    }
}
