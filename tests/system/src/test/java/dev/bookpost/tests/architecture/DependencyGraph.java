package dev.bookpost.tests.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Dependencies between Bookpost's hand-written classes. */
final class DependencyGraph {

    private final Map<String, Set<String>> edges = new TreeMap<>();

    static DependencyGraph of(JavaClasses classes) {
        DependencyGraph graph = new DependencyGraph();
        for (JavaClass origin : classes) {
            // Every generated table refers to all the others through the schema.
            if (!ProductionClasses.isGenerated(origin)) {
                origin.getDirectDependenciesFromSelf().stream()
                        .map(dependency -> dependency.getTargetClass().getBaseComponentType())
                        .filter(target -> target.getName().startsWith("dev.bookpost."))
                        .forEach(target -> graph.add(origin.getName(), target.getName()));
            }
        }
        return graph;
    }

    DependencyGraph add(String from, String to) {
        if (!from.equals(to)) {
            edges.computeIfAbsent(from, key -> new TreeSet<>()).add(to);
        }
        return this;
    }

    /** Returns one path for each origin that reaches a target. */
    List<String> paths(Predicate<String> origin, Predicate<String> target) {
        return edges.keySet().stream()
                .filter(origin)
                .flatMap(from -> shortestPath(from, target).stream())
                .toList();
    }

    private Optional<String> shortestPath(String from, Predicate<String> target) {
        Map<String, String> paths = new HashMap<>(Map.of(from, from));
        Deque<String> queue = new ArrayDeque<>(List.of(from));
        while (!queue.isEmpty()) {
            String node = queue.remove();
            if (target.test(node)) {
                return Optional.of(paths.get(node));
            }
            for (String next : edges.getOrDefault(node, Set.of())) {
                if (paths.putIfAbsent(next, paths.get(node) + " -> " + next) == null) {
                    queue.add(next);
                }
            }
        }
        return Optional.empty();
    }
}
