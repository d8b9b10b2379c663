package dev.bookpost.tests.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.lang.ArchRule;
import java.util.regex.Pattern;

/** Only a composition root may choose the system's clock. Measuring an interval with {@code nanoTime} is allowed. */
public final class SystemClockRule {

    private static final Pattern SYSTEM_CLOCK = Pattern.compile(String.join(
            "|",
            "java.time.InstantSource.system\\(.*",
            "java.time.Clock.(system\\w*|tick(Millis|Seconds|Minutes))\\(.*",
            "java.time.[\\w.]+.(now|dateNow)\\((java.time.ZoneId)?\\)",
            "java.lang.System.currentTimeMillis\\(\\)",
            "java.util.(Date|GregorianCalendar).<init>\\(\\)",
            "java.util.Calendar.getInstance\\(.*"));

    private static final Pattern ALLOWED = Pattern.compile(String.join(
            "|",
            "dev.bookpost.(bootstrap|bench)\\..*",
            "dev.bookpost.outbox.MailOutboxBuilder\\..*",
            "dev.bookpost.spring.MailOutboxAutoConfiguration\\..*",
            // Its released constructors take no clock.
            "dev.bookpost.application.outbox.dispatch.Dispatcher.<init>.*",
            // Version 7 UUIDs contain the real time by definition, and are compared with the database's clock.
            "dev.bookpost.persistence.outbox.mysql.RowIds.next.*"));

    /** It covers method references as well as calls. */
    public static final ArchRule RULE = noClasses()
            .should()
            .accessTargetWhere(DescribedPredicate.<JavaAccess<?>>describe(
                    "the system's clock is read outside a composition root",
                    access -> SYSTEM_CLOCK
                                    .matcher(access.getTarget().getFullName())
                                    .matches()
                            && !ALLOWED.matcher(access.getOrigin().getFullName())
                                    .matches()));

    private SystemClockRule() {}
}
