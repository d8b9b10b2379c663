package dev.bookpost.spring.internal.sender;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.mail.MailSender;
import org.springframework.util.ClassUtils;

/** Finds out whether a bean is used, without creating any. It cannot see a lookup through the application context. */
@NullMarked
public record BeanUsage(ConfigurableListableBeanFactory beans) {

    /** Whether there is a singleton of this class, which need not be on the class path. */
    public boolean hasBeanOf(String className) {
        ClassLoader loader = beans.getBeanClassLoader();
        return ClassUtils.isPresent(className, loader)
                && beans.getBeanNamesForType(ClassUtils.resolveClassName(className, loader), false, false).length > 0;
    }

    /** Whether any bean uses this one, apart from Spring's own, such as its connection test. */
    boolean isUsedByApplication(String bean) {
        return Stream.of(beans.getDependentBeans(bean))
                        .anyMatch(name -> !typeOf(name).getName().startsWith("org.springframework.boot."))
                || Stream.of(beans.getBeanDefinitionNames())
                        .flatMap(this::unresolvedFieldTypes)
                        .anyMatch(type -> beans.isTypeMatch(bean, type));
    }

    /**
     * Returns the types of the fields for which Spring has recorded no dependency, as for an {@code ObjectProvider}, a
     * {@code @Lazy} one, or a bean that does not exist yet. Looking up a type reads all beans, so the others are left out.
     */
    private Stream<Class<?>> unresolvedFieldTypes(String bean) {
        List<Class<?>> injected = Stream.of(beans.getDependenciesForBean(bean))
                .<Class<?>>map(this::typeOf)
                .toList();
        return fieldTypes(typeOf(bean)).stream()
                .filter(type -> MailSender.class.isAssignableFrom(type) || !isFramework(type))
                .filter(type -> injected.stream().noneMatch(type::isAssignableFrom));
    }

    private static List<Class<?>> fieldTypes(Class<?> bean) {
        try {
            return Stream.<Class<?>>iterate(bean, type -> type != null && !isFramework(type), Class::getSuperclass)
                    .flatMap(type -> Stream.of(type.getDeclaredFields()))
                    .filter(field -> !field.isSynthetic())
                    .map(ResolvableType::forField)
                    .<Class<?>>map(type -> isFramework(type.toClass()) && type.hasGenerics()
                            ? type.getGeneric(0).toClass()
                            : type.toClass())
                    .toList();
        } catch (NoClassDefFoundError | TypeNotPresentException optionalDependency) {
            return List.of();
        }
    }

    /** Returns the bean's class behind any proxy, or {@code Object} if that is unknown. */
    public Class<?> typeOf(String bean) {
        Object instance = beans.containsSingleton(bean) ? beans.getSingleton(bean) : null;
        if (instance != null) {
            return AopProxyUtils.ultimateTargetClass(instance);
        }
        return requireNonNullElse(beans.containsBean(bean) ? beans.getType(bean, false) : null, Object.class);
    }

    /** Returns Spring's AOP proxies around a bean, starting with the outermost. */
    public static Stream<Advised> proxiesOf(@Nullable Object bean) {
        return bean instanceof Advised proxy
                ? Stream.concat(Stream.of(proxy), proxiesOf(AopProxyUtils.getSingletonTarget(proxy)))
                : Stream.empty();
    }

    private static boolean isFramework(Class<?> type) {
        return Stream.of("java.", "jakarta.", "org.springframework.", "dev.bookpost.spring")
                .anyMatch(type.getPackageName()::startsWith);
    }
}
