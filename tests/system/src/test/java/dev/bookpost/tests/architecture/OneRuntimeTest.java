package dev.bookpost.tests.architecture;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import dev.bookpost.application.outbox.dispatch.Dispatcher;
import dev.bookpost.application.outbox.dispatch.DispatcherClock;
import dev.bookpost.application.outbox.runtime.OutboxRuntime;
import org.junit.jupiter.api.Test;

/** A host that assembled its own dispatcher would miss the runtime's logs, health checks and housekeeping. */
class OneRuntimeTest {

    private static final ArchRule RULE = noClasses()
            .that()
            .doNotBelongToAnyOf(OutboxRuntime.class, Dispatcher.class) // one of its constructors calls the other
            .and()
            .resideOutsideOfPackage("dev.bookpost.bench..")
            .should()
            .callConstructorWhere(targetOwner(type(Dispatcher.class)));

    @Test
    void only_the_runtime_constructs_a_dispatcher() {
        RULE.check(ProductionClasses.ALL);
    }

    @Test
    void any_other_class_that_does_breaks_the_rule() {
        assertThat(RULE.evaluate(new ClassFileImporter().importClasses(DispatcherClock.class))
                        .hasViolation())
                .isTrue();
    }
}
