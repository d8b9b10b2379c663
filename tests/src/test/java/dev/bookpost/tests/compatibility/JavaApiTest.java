package dev.bookpost.tests.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import dev.bookpost.tests.architecture.ProductionClasses;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Code that calls or implements the released Java API must still compile and link. */
class JavaApiTest {

    private static final List<Class<?>> TYPES = ProductionClasses.ALL.stream()
            .filter(type -> !ProductionClasses.isGenerated(type))
            .<Class<?>>map(JavaClass::reflect)
            .filter(JavaApiTest::isPublic)
            .toList();

    @Test
    void released_signatures_still_exist() throws IOException {
        Released.assertKept(
                "java-api.txt",
                TYPES.stream()
                        .flatMap(type -> features(type).stream().map(feature -> entry(type, feature)))
                        .toList());
    }

    @Test
    void released_types_have_no_new_abstract_methods() throws IOException {
        Set<String> released = Set.copyOf(Released.lines("java-api.txt"));
        Stream<String> abstractMethods = TYPES.stream()
                .filter(type -> released.contains(entry(type, "extensible")))
                .flatMap(type -> Stream.of(type.getMethods())
                        .filter(method -> isOurs(method) && Modifier.isAbstract(method.getModifiers()))
                        .map(method -> entry(type, signature(method))));
        assertThat(abstractMethods.filter(method -> !released.contains(method)))
                .as("new methods that need a default")
                .isEmpty();
    }

    private static List<String> features(Class<?> type) {
        List<String> features = new ArrayList<>();
        features.add(type.isInterface() ? "interface" : "class");
        if (!Modifier.isFinal(type.getModifiers()) && !type.isSealed()) {
            features.add("extensible");
        }
        supertypes(type)
                .filter(parent -> parent != Object.class)
                .forEach(parent -> features.add("is " + parent.getName()));
        Stream.of(type.getConstructors()).forEach(constructor -> features.add("new" + parameters(constructor)));
        Stream.of(type.getFields()).filter(JavaApiTest::isOurs).forEach(field -> {
            features.add(name(field) + ": " + field.getGenericType().getTypeName());
            if (!Modifier.isFinal(field.getModifiers())) {
                features.add("writable " + name(field));
            }
        });
        Stream.of(type.getMethods()).filter(JavaApiTest::isOurs).forEach(method -> {
            features.add(signature(method));
            if (type.isInterface() && method.isDefault()) {
                features.add("default " + signature(method));
            }
        });
        return features;
    }

    private static Stream<Class<?>> supertypes(Class<?> type) {
        return Stream.<Class<?>>concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .flatMap(parent -> parent.getName().startsWith("java.lang.")
                        ? Stream.of(parent)
                        : Stream.concat(Stream.of(parent), supertypes(parent)));
    }

    private static String signature(Method method) {
        return name(method) + parameters(method) + ": "
                + method.getGenericReturnType().getTypeName();
    }

    private static String name(Member member) {
        return (Modifier.isStatic(member.getModifiers()) ? "static " : "") + member.getName();
    }

    private static String parameters(Executable executable) {
        Type[] exceptions = executable.getGenericExceptionTypes();
        return "(" + names(executable.getGenericParameterTypes()) + ")"
                + (exceptions.length == 0 ? "" : " throws " + names(exceptions));
    }

    private static String names(Type[] types) {
        return Stream.of(types).map(Type::getTypeName).collect(Collectors.joining(", "));
    }

    private static String entry(Class<?> type, String feature) {
        return (type.getName() + " " + feature).replaceAll("dev\\.bookpost\\.|java\\.(lang|util|time)\\.", "");
    }

    private static boolean isOurs(Member member) {
        return member.getDeclaringClass().getName().startsWith("dev.bookpost.")
                && !member.isSynthetic()
                && !member.getName().matches("equals|hashCode|toString");
    }

    private static boolean isPublic(Class<?> type) {
        return type == null || (Modifier.isPublic(type.getModifiers()) && isPublic(type.getEnclosingClass()));
    }
}
