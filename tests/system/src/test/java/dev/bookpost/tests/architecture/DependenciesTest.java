package dev.bookpost.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class DependenciesTest {

    private static final Predicate<String> OUTBOX =
            Pattern.compile("\\.outbox\\.").asPredicate();

    private static final Predicate<String> BOOKING =
            Pattern.compile(BookingCode.CLASS_NAMES).asMatchPredicate();

    @Test
    void outbox_code_does_not_reach_booking_code_even_indirectly() {
        assertThat(DependencyGraph.of(ProductionClasses.ALL, JavaClass::getName).paths(OUTBOX, BOOKING))
                .isEmpty();
    }

    @Test
    void there_are_no_new_package_cycles() throws IOException {
        List<String> released = Files.readAllLines(Path.of("src/test/resources/package-cycles.txt"));
        assertThat(DependencyGraph.of(ProductionClasses.ALL, JavaClass::getPackageName)
                        .cyclicEdges())
                .filteredOn(edge -> !released.contains(edge))
                .as("new dependencies that are part of a cycle")
                .isEmpty();
    }

    @Test
    void an_indirect_dependency_is_reported_with_its_path() {
        var graph = new DependencyGraph().add("x.outbox.A", "x.Shared").add("x.Shared", "x.booking.B");
        assertThat(graph.paths(OUTBOX, BOOKING)).containsExactly("x.outbox.A -> x.Shared -> x.booking.B");
    }

    @Test
    void a_feature_that_no_rule_names_counts_as_booking_code() {
        assertThat(BOOKING)
                .accepts("dev.bookpost.domain.payment.Invoice")
                .rejects("dev.bookpost.domain.outbox.Mail", "dev.bookpost.domain.Page");
    }

    @Test
    void only_the_edges_of_a_cycle_are_reported() {
        var graph =
                new DependencyGraph().add("a", "b").add("b", "c").add("c", "a").add("c", "d");
        assertThat(graph.cyclicEdges()).containsExactly("a -> b", "b -> c", "c -> a");
    }

    @Test
    void a_package_and_its_own_internal_packages_may_use_each_other() {
        var graph = new DependencyGraph()
                .add("a", "a.internal")
                .add("a.internal", "a.internal.x")
                .add("a.internal.x", "a");

        assertThat(graph.cyclicEdges()).isEmpty();
    }

    @Test
    void two_jobs_of_one_package_may_not_use_each_other() {
        var graph = new DependencyGraph().add("a.internal.x", "a.internal.y").add("a.internal.y", "a.internal.x");

        assertThat(graph.cyclicEdges()).containsExactly("a.internal.x -> a.internal.y", "a.internal.y -> a.internal.x");
    }

    @Test
    void an_internal_package_does_not_hide_a_cycle_with_another_package() {
        var graph = new DependencyGraph()
                .add("a", "a.internal")
                .add("a.internal", "a.b")
                .add("a.b", "a");

        assertThat(graph.cyclicEdges()).containsExactly("a.b -> a", "a.internal -> a.b");
    }
}
