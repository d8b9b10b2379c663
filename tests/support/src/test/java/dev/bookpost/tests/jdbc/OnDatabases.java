package dev.bookpost.tests.jdbc;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ArgumentsSource;

/**
 * Runs a test class once on each database, which it gets in a field {@code @Parameter Dbms dbms}. Prepare and release what its tests share
 * with {@code @BeforeParameterizedClassInvocation} and {@code @AfterParameterizedClassInvocation}, because {@code @BeforeAll} runs only once.
 *
 * <p>The run on MariaDB counts as {@code slow}, and the one on MySQL is in the part {@code mysql}. See {@link DatabasesOfRun}.
 */
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ParameterizedClass(name = "{0}", allowZeroInvocations = true)
@ArgumentsSource(DatabasesOfRun.class)
@Tag(DatabasesOfRun.TAG)
public @interface OnDatabases {

    /** By default, all of them. */
    Dbms[] value() default {Dbms.POSTGRESQL, Dbms.H2, Dbms.MARIADB, Dbms.MYSQL};

    /** Further databases on which the class counts as {@code slow}. */
    Dbms[] slowOn() default {};
}
