package dev.bookpost.tests;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.domain.outbox.health.MailFlow;
import dev.bookpost.domain.outbox.providers.RelayCheck;
import dev.bookpost.domain.outbox.resend.ResendRefusal;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.http.studio.pages.demo.InboxPages.Fault;
import dev.bookpost.tests.install.Shell;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.Test;

class WordsTest {

    /** Of the catalogue; the rest of some keys is a state. */
    private static final Pattern KEY =
            Pattern.compile("(?:\\b(?:text|texts\\.get|format)\\([^(\"]*\"|\"(?=fault\\.))([a-z][\\w.-]*\\w)(?:\"[,)]|[|])");

    @Test
    void whatever_a_page_or_mail_asks_for_is_in_the_catalogue() throws IOException {
        Set<String> keys;
        try (Stream<Path> modules = Files.list(Shell.PROJECT)) {
            keys = modules.filter(module -> module.getFileName().toString().matches("adapters-.*|domain"))
                    .flatMap(module -> FileUtils.listFiles(
                            module.resolve("src/main").toFile(), new String[] {"jte", "java"}, true).stream())
                    .map(File::toPath)
                    .flatMap(file -> KEY.matcher(read(file)).results().map(key -> key.group(1)))
                    .collect(toSet());
        }
        assertThat(keys).hasSizeGreaterThan(100);
        ResourceBundle standalone = ResourceBundle.getBundle("dev.bookpost.http.outbox.console.standalone");
        assertThat(keys.stream().filter(key -> !new Texts(Locale.ENGLISH).has(key) && !standalone.containsKey(key)))
                .isEmpty();
    }

    @Test
    void every_state_and_reason_has_its_words() {
        Stream<String> keys = Stream.of(
                        keys("refusal.%s", Refusal.Code.values()), keys("reason.%s", Reason.values()),
                        keys("flow.%s", MailFlow.values()), keys("relay.%s", RelayCheck.Finding.values()),
                        keys("act.%s", LoggedAction.values()), keys("objection.%s", OperatorRepository.Objection.values()),
                        keys("objection.%s.one", OperatorRepository.Objection.values()),
                        keys("objection.%s.many", OperatorRepository.Objection.values()), keys("inbox.%s", Fault.values()),
                        keys("resend.refusal.%s", ResendRefusal.values()))
                .flatMap(some -> some);
        assertThat(keys.filter(key -> !new Texts(Locale.ENGLISH).has(key))).isEmpty();
    }

    private static Stream<String> keys(String pattern, Enum<?>... constants) {
        return Arrays.stream(constants)
                .map(constant -> constant instanceof Refusal.Code code ? code.text() : constant.name())
                .map(pattern::formatted);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
