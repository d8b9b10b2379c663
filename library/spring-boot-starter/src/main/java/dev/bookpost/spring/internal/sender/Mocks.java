package dev.bookpost.spring.internal.sender;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.Method;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.util.ClassUtils;

/** Asks Mockito about a bean, if a test has put it on the class path. A spy has the class and the fields of the real object. */
@NullMarked
final class Mocks {

    private Mocks() {}

    static boolean isMockOrSpy(Object bean) {
        return settingsOf(bean).isPresent();
    }

    /** Whether the calls that are not stubbed reach a real object. */
    static boolean isSpy(Object bean) {
        return settingsOf(bean)
                .filter(settings -> settings.getPropertyValue("spiedInstance") != null
                        || delegates(settings)
                        || callsRealMethods(settings))
                .isPresent();
    }

    /** Returns the class whose code runs on the spy's own fields, or {@code Object} if it forwards its calls instead. */
    static Class<?> spiedClass(Object spy) {
        BeanWrapperImpl settings = settingsOf(spy).orElseThrow();
        return delegates(settings) ? Object.class : (Class<?>) requireNonNull(settings.getPropertyValue("typeToMock"));
    }

    /** As after {@code spy(SomeClass.class)}. An interface has no sending code to call. */
    private static boolean callsRealMethods(BeanWrapperImpl settings) {
        return settings.getPropertyValue("defaultAnswer") instanceof Enum<?> answer
                && answer.name().equals("CALLS_REAL_METHODS")
                && settings.getPropertyValue("typeToMock") instanceof Class<?> type
                && !type.isInterface();
    }

    private static boolean delegates(BeanWrapperImpl settings) {
        Object answer = settings.getPropertyValue("defaultAnswer");
        return answer != null && ClassUtils.getShortName(answer.getClass()).equals("ForwardsInvocations");
    }

    private static Optional<BeanWrapperImpl> settingsOf(Object bean) {
        try {
            Class<?> mockito =
                    Class.forName("org.mockito.Mockito", true, bean.getClass().getClassLoader());
            Method mockingDetails = mockito.getMethod("mockingDetails", Object.class);
            Object details = mockingDetails.invoke(null, bean);
            Class<?> type = mockingDetails.getReturnType();
            // As a bean property, "mock" would be isMock or getMock, whichever the JVM happens to list first.
            return Boolean.TRUE.equals(type.getMethod("isMock").invoke(details))
                    ? Optional.of(new BeanWrapperImpl(requireNonNull(
                            type.getMethod("getMockCreationSettings").invoke(details))))
                    : Optional.empty();
        } catch (ReflectiveOperationException | LinkageError notInATest) {
            return Optional.empty();
        }
    }
}
