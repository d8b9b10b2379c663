package dev.bookpost.tests.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMembers;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAnnotation;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The layout of the packages: two halves, one package for each job, and no circles. */
class DependenciesTest {

    private static final Predicate<String> OUTBOX =
            Pattern.compile("[.](outbox|spring|testkit)[.]").asPredicate();

    /** The studio's tables are generated into the same package as the outbox's. */
    private static final Predicate<String> STUDIO = Pattern.compile(
                    "[.]studio[.]|[.]generated[.].*[.](Booking|Member|Resource|Studio)")
            .asPredicate();

    @Test
    void the_outbox_does_not_reach_the_studio_even_indirectly() {
        assertThat(DependencyGraph.of(ProductionClasses.ALL).paths(OUTBOX, STUDIO))
                .isEmpty();
    }

    @Test
    void an_indirect_dependency_is_reported_with_its_path() {
        var graph = new DependencyGraph().add("x.outbox.A", "x.Shared").add("x.Shared", "x.studio.B");
        assertThat(graph.paths(OUTBOX, STUDIO)).containsExactly("x.outbox.A -> x.Shared -> x.studio.B");
    }

    /** A feature outside both halves would escape the rule above. */
    @Test
    void every_rule_and_use_case_belongs_to_the_outbox_or_to_the_studio() {
        classes()
                .that()
                .resideInAnyPackage("dev.bookpost.domain.*..", "dev.bookpost.application..")
                .should()
                .resideInAnyPackage("dev.bookpost.*.outbox..", "dev.bookpost.*.studio..")
                .check(ProductionClasses.ALL);
    }

    @Test
    void there_is_no_cycle_between_packages() {
        slices().matching("dev.bookpost.(**)")
                .should()
                .beFreeOfCycles()
                .ignoreDependency(describe("generated", ProductionClasses::isGenerated), alwaysTrue())
                .check(ProductionClasses.ALL);
    }

    @Test
    void only_the_starter_has_packages_named_internal() {
        classes()
                .that()
                .resideInAPackage("..internal..")
                .should()
                .resideInAPackage("dev.bookpost.spring..")
                .check(ProductionClasses.ALL);
    }

    /** Code that has a replacement is deleted, and the list of types says what is API. */
    @Test
    void nothing_is_marked_as_deprecated_or_internal() {
        JavaClasses handwritten =
                ProductionClasses.ALL.that(not(describe("generated", ProductionClasses::isGenerated)));
        DescribedPredicate<JavaAnnotation<?>> mark = describe(
                "@Deprecated or @Internal",
                used -> used.getRawType().getSimpleName().matches("Deprecated|Internal"));

        noClasses().should().beAnnotatedWith(mark).check(handwritten);
        noMembers().should().beAnnotatedWith(mark).check(handwritten);
    }
}
