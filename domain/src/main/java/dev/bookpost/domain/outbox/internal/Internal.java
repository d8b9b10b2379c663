package dev.bookpost.domain.outbox.internal;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;

/**
 * Marks a method or constructor that only Bookpost uses. Like an {@code internal} package, it is not API: it can change in any
 * release, so do not call or override it.
 */
@NullMarked
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.CONSTRUCTOR})
public @interface Internal {}
