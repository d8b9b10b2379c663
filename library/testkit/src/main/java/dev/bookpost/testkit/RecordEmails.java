package dev.bookpost.testkit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;
import org.springframework.context.annotation.Import;

/**
 * Makes the outbox of a Spring Boot test send to a {@link RecordingGateway} instead of the mail server. The test can
 * inject that gateway. Emails still go through the database, so a rollback sends nothing.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@Import(RecordingConfiguration.class)
@NullMarked
public @interface RecordEmails {}
