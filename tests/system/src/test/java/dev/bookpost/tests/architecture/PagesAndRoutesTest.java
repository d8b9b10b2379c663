package dev.bookpost.tests.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import dev.bookpost.application.outbox.operations.CapturedInbox;
import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.application.studio.console.StaffOperations;
import dev.bookpost.application.studio.pass.Passes;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.outbox.store.OperatorTransactions;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import java.lang.reflect.Field;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pages, templates and routes only call use cases. {@code UseCases} builds them. */
class PagesAndRoutesTest {
    private static final Set<Class<?>> DATABASE_PORTS = Set.of(
            Transactions.class,
            Transaction.class,
            OperatorTransactions.class,
            OutboxTransactions.class,
            OutboxStore.class);

    private static final ArchRule RULE = noClasses()
            .should()
            .accessTargetWhere(describe("a use case is built", PagesAndRoutesTest::buildsUseCase))
            .orShould()
            .accessTargetWhere(describe("transactions are taken or opened", PagesAndRoutesTest::usesTransactions));

    @Test
    void pages_and_routes_neither_build_use_cases_nor_open_transactions() {
        RULE.check(ProductionClasses.ALL.that(JavaClass.Predicates.resideInAPackage("dev.bookpost.http..")));
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                Builds.class,
                BuildsByReference.class,
                BuildsFromAnother.class,
                TakesTransactions.class,
                Opens.class,
                OpensThroughUseCase.class
            })
    void a_planted_violation_breaks_the_rule(Class<?> page) {
        assertThat(RULE.evaluate(new ClassFileImporter().importClasses(page)).hasViolation())
                .isTrue();
    }

    private static boolean buildsUseCase(JavaAccess<?> access) {
        return access.getName().equals(JavaConstructor.CONSTRUCTOR_NAME)
                && isUseCase(access.getTargetOwner().reflect(), new HashSet<>());
    }

    /** A use case is a class of the application module that holds a database port, or another use case. */
    private static boolean isUseCase(Class<?> type, Set<Class<?>> visited) {
        return type.getName().startsWith("dev.bookpost.application.")
                && visited.add(type)
                && Stream.of(type.getDeclaredFields())
                        .map(Field::getType)
                        .anyMatch(held -> DATABASE_PORTS.contains(held) || isUseCase(held, visited));
    }

    private static boolean usesTransactions(JavaAccess<?> access) {
        return access.getTarget() instanceof CodeUnitAccessTarget called
                && DATABASE_PORTS.stream()
                        .anyMatch(port -> called.getRawReturnType().isEquivalentTo(port) || isMethodOf(port, called));
    }

    private static boolean isMethodOf(Class<?> port, CodeUnitAccessTarget called) {
        return Stream.of(port.getMethods()).anyMatch(method -> method.getName().equals(called.getName()))
                && port.isAssignableFrom(called.getOwner().reflect());
    }

    static class Builds {
        Passes show(Transactions transactions) {
            return new Passes(transactions);
        }
    }

    static class BuildsByReference {
        Function<Transactions, Passes> show() {
            return Passes::new;
        }
    }

    static class BuildsFromAnother {
        CapturedInbox show(Operations operations) {
            return new CapturedInbox(operations, null);
        }
    }

    static class TakesTransactions {
        Object show(Passes passes) {
            return passes.transactions();
        }
    }

    static class Opens {
        void show(Transactions transactions) {
            transactions.run(tx -> {});
        }
    }

    static class OpensThroughUseCase {
        Object show(StaffOperations operations) {
            return operations.manage(OperatorRepository::stats);
        }
    }
}
