package dev.bookpost.tests;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import dev.bookpost.persistence.studio.Database;
import dev.bookpost.tests.architecture.ProductionClasses;
import dev.bookpost.tests.architecture.SystemClockRule;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The house: who may know whom. */
class ArchitectureTest {

    private static final JavaClasses BOOKPOST = ProductionClasses.ALL;

    private static final DescribedPredicate<JavaClass> CORE =
            resideInAnyPackage("dev.bookpost.domain..", "dev.bookpost.application..");

    /** The packages that assemble adapters. Any package that is in neither list is an adapter. */
    private static final DescribedPredicate<JavaClass> HOSTS = resideInAnyPackage(
            "dev.bookpost.bootstrap..", "dev.bookpost.outbox..", "dev.bookpost.spring..", "dev.bookpost.testkit..",
            "dev.bookpost.bench..", "dev.bookpost.wiring..");

    /** Each rule with a class that breaks it. */
    private enum Rule {
        /** Business rules outlive every library. */
        THE_DOMAIN_KNOWS_ONLY_THE_JDK(
                dev.bookpost.domain.outbox.Offender.class,
                classes().that().resideInAPackage("dev.bookpost.domain..")
                        .should().onlyDependOnClassesThat().resideInAnyPackage("dev.bookpost.domain..", "java..", "org.jspecify..")),

        /** So every adapter can be exchanged. */
        USE_CASES_KNOW_NO_TECHNOLOGY(
                dev.bookpost.application.Offender.class,
                classes().that().resideInAPackage("dev.bookpost.application..")
                        .should().onlyDependOnClassesThat()
                        .resideInAnyPackage(
                                "dev.bookpost.application..", "dev.bookpost.domain..", "java..", "org.slf4j..", "org.jspecify..")),

        /** What two adapters share belongs into the domain. */
        ADAPTERS_NEVER_MEET(
                dev.bookpost.newadapter.outbox.Offender.class,
                slices().matching("dev.bookpost.(*)..").should().notDependOnEachOther()
                        .ignoreDependency(alwaysTrue(), CORE)
                        .ignoreDependency(HOSTS, alwaysTrue())),

        /** The outbox can move into another program. */
        THE_OUTBOX_NEVER_USES_THE_STUDIO(
                dev.bookpost.domain.outbox.Offender.class,
                noClasses().that().resideInAPackage("dev.bookpost..outbox..")
                        .should().dependOnClassesThat()
                        .resideInAPackage("dev.bookpost..studio..")),

        /** Or no test could choose the time. */
        TIME_IS_INJECTED(
                dev.bookpost.domain.outbox.Offender.class,
                SystemClockRule.RULE);

        private final Class<?> offender;
        private final ArchRule rule;

        Rule(Class<?> offender, ArchRule rule) {
            this.offender = offender;
            this.rule = rule;
        }
    }

    @ParameterizedTest
    @EnumSource
    void bookpost_keeps(Rule rule) {
        rule.rule.check(BOOKPOST);
    }

    @ParameterizedTest
    @EnumSource
    void an_offender_breaks(Rule rule) {
        JavaClasses offender = new ClassFileImporter().importClasses(rule.offender, Database.class);
        assertThat(rule.rule.evaluate(offender).hasViolation()).isTrue();
    }
}
