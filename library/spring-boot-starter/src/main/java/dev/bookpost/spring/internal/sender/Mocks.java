package dev.bookpost.spring.internal.sender;

import static java.util.Objects.requireNonNull;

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
                .filter(settings -> settings.getPropertyValue("spiedInstance") != null || delegates(settings))
                .isPresent();
    }

    /** Returns the class whose code runs on the spy's own fields, or {@code Object} if it forwards its calls instead. */
    static Class<?> spiedClass(Object spy) {
        BeanWrapperImpl settings = settingsOf(spy).orElseThrow();
        return delegates(settings) ? Object.class : (Class<?>) requireNonNull(settings.getPropertyValue("typeToMock"));
    }

    private static boolean delegates(BeanWrapperImpl settings) {
        Object answer = settings.getPropertyValue("defaultAnswer");
        return answer != null && ClassUtils.getShortName(answer.getClass()).equals("ForwardsInvocations");
    }

    private static Optional<BeanWrapperImpl> settingsOf(Object bean) {
        try {
            Class<?> mockito =
                    Class.forName("org.mockito.Mockito", true, bean.getClass().getClassLoader());
            BeanWrapperImpl details = new BeanWrapperImpl(
                    mockito.getMethod("mockingDetails", Object.class).invoke(null, bean));
            return Boolean.TRUE.equals(details.getPropertyValue("mock"))
                    ? Optional.of(new BeanWrapperImpl(requireNonNull(details.getPropertyValue("mockCreationSettings"))))
                    : Optional.empty();
        } catch (ReflectiveOperationException | LinkageError notInATest) {
            return Optional.empty();
        }
    }
}
