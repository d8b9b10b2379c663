package dev.bookpost.tests.compatibility;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noCodeUnits;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.internal.Internal;
import dev.bookpost.tests.architecture.ProductionClasses;
import dev.bookpost.tests.install.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Members that are marked {@link Internal} stay out of an application's sight. */
class InternalMembersTest {

    @Test
    void the_types_that_applications_use_declare_none() {
        noCodeUnits()
                .that()
                .areDeclaredInClassesThat()
                .resideInAnyPackage("dev.bookpost.outbox..", "dev.bookpost.spring..", "dev.bookpost.testkit..")
                .should()
                .beAnnotatedWith(Internal.class)
                .check(ProductionClasses.ALL);
    }

    @Test
    void the_published_javadoc_hides_them() throws IOException {
        List<String> published = Pattern.compile("dev/bookpost/[\\w/]+\\.java")
                .matcher(Files.readString(Shell.PROJECT.resolve("library/outbox/pom.xml")))
                .results()
                .map(MatchResult::group)
                .toList();

        assertThat(published)
                .isNotEmpty()
                .allSatisfy(file -> assertThat(sourceOf(file).replaceAll("@hidden\\s+\\*/\\s+@Internal", ""))
                        .withFailMessage("In %s, end the comment of each marked member with @hidden", file)
                        .doesNotContain("@Internal"));
    }

    private static String sourceOf(String file) throws IOException {
        return Files.readString(Stream.of("library/outbox", "domain", "adapters-smtp", "adapters-kafka")
                .map(module -> Shell.PROJECT.resolve(module + "/src/main/java/" + file))
                .filter(Files::exists)
                .findFirst()
                .orElseThrow());
    }
}
