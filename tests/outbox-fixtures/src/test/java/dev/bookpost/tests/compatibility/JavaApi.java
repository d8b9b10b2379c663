package dev.bookpost.tests.compatibility;

import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes what an application can call, extend or implement. */
final class JavaApi {

    private final List<Class<?>> types;

    JavaApi(Stream<Class<?>> classes) {
        types = classes.filter(JavaApi::isPublic).toList();
    }

    List<String> entries() {
        return types.stream()
                .flatMap(type -> features(type).stream().map(feature -> entry(type, feature)))
                .toList();
    }

    /** Returns the methods that an existing subclass of a released type would lack. */
    List<String> newAbstractMethods(Set<String> released) {
        return types.stream()
                .filter(type -> released.contains(entry(type, "extensible")))
                .flatMap(type -> members(type, Class::getMethods, Class::getDeclaredMethods)
                        .filter(method -> Modifier.isAbstract(method.getModifiers()))
                        .map(method -> entry(type, signature(method))))
                .filter(method -> !released.contains(method))
                .toList();
    }

    private static List<String> features(Class<?> type) {
        List<String> features = new ArrayList<>();
        features.add(type.isInterface() ? "interface" : "class");
        if (isExtensible(type)) {
            features.add("extensible");
        }
        supertypes(type)
                .filter(parent -> parent != Object.class)
                .forEach(parent -> features.add("is " + parent.getName()));
        members(type, Class::getConstructors, Class::getDeclaredConstructors)
                .filter(constructor -> constructor.getDeclaringClass() == type)
                .forEach(constructor -> features.add(access(constructor) + "new" + parameters(constructor)));
        members(type, Class::getFields, Class::getDeclaredFields).forEach(field -> {
            features.add(name(field) + ": " + field.getGenericType().getTypeName());
            if (!Modifier.isFinal(field.getModifiers())) {
                features.add("writable " + name(field));
            }
        });
        members(type, Class::getMethods, Class::getDeclaredMethods).forEach(method -> {
            features.add(signature(method));
            if (type.isInterface() && method.isDefault()) {
                features.add("default " + signature(method));
            }
        });
        return features;
    }

    /** Returns the public members, and the protected ones if the type can be extended. */
    private static <M extends Member> Stream<M> members(
            Class<?> type, Function<Class<?>, M[]> publicOnes, Function<Class<?>, M[]> declared) {
        Stream<M> protectedOnes = Stream.concat(Stream.of(type), supertypes(type))
                .filter(owner -> isExtensible(type))
                .flatMap(owner -> Stream.of(declared.apply(owner)))
                .filter(member -> Modifier.isProtected(member.getModifiers()));
        return Stream.concat(Stream.of(publicOnes.apply(type)), protectedOnes).filter(JavaApi::isOurs);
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
        return access(member) + (Modifier.isStatic(member.getModifiers()) ? "static " : "") + member.getName();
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

    private static String access(Member member) {
        return Modifier.isProtected(member.getModifiers()) ? "protected " : "";
    }

    private static boolean isExtensible(Class<?> type) {
        return !Modifier.isFinal(type.getModifiers()) && !type.isSealed();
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
