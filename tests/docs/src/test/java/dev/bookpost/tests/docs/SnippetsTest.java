package dev.bookpost.tests.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.compatibility.PackagedJars;
import dev.bookpost.tests.install.Shell;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compiles the Java in the docs. A block that starts with {@code package} is a whole file, one that starts with an annotation
 * is a member of a class, and any other is the body of a method.
 */
@Tag("slow")
class SnippetsTest {

    private static final String CLASS_PATH = System.getProperty("java.class.path");

    private static final String IMPORTS = """
            com.sun.net.httpserver dev.bookpost.domain.outbox dev.bookpost.outbox dev.bookpost.spring
            dev.bookpost.testkit io.micrometer.observation java.net java.time java.util java.util.concurrent org.junit.jupiter.api
            org.springframework.beans.factory.annotation org.springframework.boot.test.context
            org.springframework.mail.javamail org.springframework.scheduling.annotation
            org.springframework.transaction.annotation org.springframework.transaction.event
            """.transform(names -> names.replaceAll("(\\S+)\\s", "import $1.*; "))
            + "import static org.junit.jupiter.api.Assertions.*; import org.springframework.context.event.EventListener;"
            + "import org.springframework.context.annotation.Bean;"
            + "import java.sql.Connection; import java.sql.SQLException; import org.hibernate.Session;"
            + "import org.springframework.test.context.transaction.TestTransaction;";

    /** What the snippets assume that the reader's application has. */
    private static final String GIVEN = """
            javax.sql.DataSource dataSource; java.sql.Connection connection; JdbcMailOutbox outbox; JavaMailSender sender;
            org.springframework.mail.SimpleMailMessage simpleMessage;

            jakarta.servlet.http.HttpServletRequest request; jakarta.servlet.http.HttpServletResponse response;
            String address, body, code, user, password; UUID id;
            OutgoingEmail email; jakarta.persistence.EntityManager entityManager; org.jooq.DSLContext dsl; org.slf4j.Logger log;
            MailOutboxBuilder builder; interface Orders { void markDeliveryFailed(String id, String why); } Orders orders;
            record MailSettings(String host, int port, String user, String password) {}
            interface MailSettingsRepository { Optional<MailSettings> findCurrent(); }
            record SignedUp(String address) {} MimeMessagePreparator welcomeMessage(String address) { return null; }
            static class SignUpService { SignUpService(MailOutbox outbox) {} void signUp(String address) {} }
            """.replace('\n', ' ');

    /** A block whose lines have the same numbers as on its page. */
    private static final class Snippet extends SimpleJavaFileObject {
        private final String page;
        private final String source;

        Snippet(String page, Page.Block block, int number) {
            super(URI.create("snippet:/" + number + ".java"), Kind.SOURCE);
            this.page = page;
            String code = "\n".repeat(block.line() - 1) + block.code();
            String member = block.code().strip().startsWith("@") ? code : "void run() throws Exception {" + code + "}";
            String service = block.code().contains("new Bookpost(") ? "import dev.bookpost.bootstrap.*;" : "";
            source = block.code().startsWith("package ")
                    ? code
                    : "%s class Snippet%d { %s %s }".formatted(service + IMPORTS, number, GIVEN, member);
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return source;
        }

        @Override
        public boolean isNameCompatible(String simpleName, Kind fileKind) {
            return !simpleName.endsWith("-info"); // a public class can have any name
        }

        @Override
        public String getName() {
            return page;
        }
    }

    @TempDir
    Path classes;

    private List<String> errorsIn(List<Page> pages, String classPath) {
        List<Snippet> snippets = new ArrayList<>();
        pages.forEach(page -> page.blocks().stream()
                .filter(block -> block.language().equals("java"))
                .forEach(block -> snippets.add(new Snippet(page.name(), block, snippets.size()))));
        assertThat(snippets).isNotEmpty();
        var diagnostics = new DiagnosticCollector<JavaFileObject>();
        List<String> options =
                List.of("-proc:none", "-Xlint:deprecation,removal", "-d", classes.toString(), "-cp", classPath);
        ToolProvider.getSystemJavaCompiler()
                .getTask(null, null, diagnostics, options, null, snippets)
                .call();
        return diagnostics.getDiagnostics().stream()
                .map(each -> "%s:%d: %s"
                        .formatted(
                                each.getSource() == null
                                        ? "javac"
                                        : each.getSource().getName(),
                                each.getLineNumber(),
                                each.getMessage(Locale.ROOT)))
                .toList();
    }

    @Test
    void every_java_block_compiles_and_uses_nothing_deprecated() throws IOException {
        assertThat(errorsIn(Page.all(), CLASS_PATH)).isEmpty();
    }

    @Test
    void every_java_block_of_the_released_manual_compiles_with_the_packaged_jars() throws IOException {
        List<String> jars = new ArrayList<>();
        for (String module : List.of("outbox", "spring-boot-starter", "testkit")) {
            jars.add(PackagedJars.of(module).toString());
        }
        Stream.of(CLASS_PATH.split(File.pathSeparator))
                .filter(entry -> !Path.of(entry).startsWith(Shell.PROJECT))
                .forEach(jars::add);

        assertThat(errorsIn(released("manual.md"), String.join(File.pathSeparator, jars)))
                .isEmpty();
    }

    /** It needs the service's modules, which are in no published jar. */
    @Test
    void the_released_recipe_for_the_service_compiles() throws IOException {
        assertThat(errorsIn(released("service-recipe.md"), CLASS_PATH)).isEmpty();
    }

    private static List<Page> released(String file) throws IOException {
        return List.of(Page.read(Shell.PROJECT.resolve("tests/compatibility/src/test/resources/released/" + file)));
    }

    /** Otherwise a block of Java could escape the compiler. */
    @Test
    void every_block_is_closed_and_names_a_known_language() throws IOException {
        for (Page page : Page.all()) {
            assertThat(page.prose().lines().filter(line -> line.matches(".*(```|~~~).*")))
                    .as(page.name())
                    .isEmpty();
            for (Page.Block block : page.blocks()) {
                assertThat(block.language())
                        .as("%s:%d", page.name(), block.line())
                        .matches("java|xml|kotlin|groovy|dockerfile|properties|yaml|sh|bash|sql|json|csv|mermaid|text");
            }
        }
    }
}
