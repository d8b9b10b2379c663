package dev.bookpost.tests.jdbc;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsProvider;
import org.junit.jupiter.params.support.ParameterDeclarations;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Chooses the databases on which a class with {@link OnDatabases} runs in this build.
 *
 * <p>JUnit has tags only for a class or a method, and not for one database. So this class adds each database's tags to those of the test
 * class, and applies Maven's {@code groups} and {@code excludedGroups} to the result. For example, {@code verify --slow} asks for the groups
 * {@code slow,on-databases}. JUnit then finds every such class, and one without the tag {@code slow} runs only on MariaDB.
 * The property {@code test.dbms} narrows the choice to one database.
 */
final class DatabasesOfRun implements ArgumentsProvider {

    static final String TAG = "on-databases";
    private static final String SLOW = "slow";

    @Override
    public Stream<Arguments> provideArguments(ParameterDeclarations parameters, ExtensionContext context) {
        Class<?> type = context.getRequiredTestClass();
        if (!context.getTags().contains(SLOW) && hasSlowMethod(type)) {
            throw new IllegalStateException(
                    type + " has a method with the tag slow, which CI would skip. Move it to a class with that tag.");
        }
        String only = System.getProperty("test.dbms", "");
        return choose(
                        type.getAnnotation(OnDatabases.class),
                        context.getTags(),
                        System.getProperty("test.groups", ""),
                        System.getProperty("test.excludedGroups", "mysql"))
                .filter(dbms -> only.isEmpty() || dbms == Dbms.valueOf(only.toUpperCase(Locale.ROOT)))
                .map(Arguments::of);
    }

    /** Takes the groups as Maven does, separated by commas. */
    static Stream<Dbms> choose(OnDatabases databases, Set<String> classTags, String groups, String excludedGroups) {
        List<String> wanted = List.of(groups.split(","));
        return Stream.of(databases.value()).filter(dbms -> {
            Set<String> tags = new HashSet<>(classTags);
            tags.remove(TAG);
            tags.addAll(tagsOf(dbms, databases));
            return Collections.disjoint(tags, List.of(excludedGroups.split(",")))
                    && !(wanted.contains(TAG) && Collections.disjoint(tags, wanted));
        });
    }

    private static Set<String> tagsOf(Dbms dbms, OnDatabases databases) {
        return switch (dbms) {
            case POSTGRESQL, H2 -> List.of(databases.slowOn()).contains(dbms) ? Set.of(SLOW) : Set.of();
            case MARIADB -> Set.of(SLOW);
            case MYSQL -> Set.of("full", "mysql");
        };
    }

    private static boolean hasSlowMethod(Class<?> type) {
        return ReflectionSupport.streamMethods(type, _ -> true, HierarchyTraversalMode.TOP_DOWN)
                .flatMap(method -> AnnotationSupport.findRepeatableAnnotations(method, Tag.class).stream())
                .anyMatch(tag -> tag.value().equals(SLOW));
    }
}
