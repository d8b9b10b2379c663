package dev.bookpost.tests.spring.job;

import java.io.OutputStream;
import java.lang.reflect.InvocationTargetException;

/** Writes a text with the content handlers of {@code javax.mail}, which is only on the class path of its set-up. */
public final class JavaxMailUser {
    public JavaxMailUser() throws ReflectiveOperationException {
        Class<?> type = Class.forName("javax.mail.internet.MimeBodyPart");
        Object part = type.getConstructor().newInstance();
        type.getMethod("setText", String.class).invoke(part, "Hello");
        try {
            type.getMethod("writeTo", OutputStream.class).invoke(part, OutputStream.nullOutputStream());
            System.out.println("javax.mail works");
        } catch (InvocationTargetException e) {
            System.out.println("javax.mail throws " + e.getCause());
        }
    }
}
