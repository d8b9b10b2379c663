package dev.bookpost.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class SystemClockRuleTest {

    @Test
    void every_way_to_read_the_system_clock_is_a_violation() {
        assertThat(violations(SystemTime.class)).hasSize(SystemTime.readings().size());
    }

    @Test
    void an_injected_clock_and_an_interval_are_allowed() {
        assertThat(violations(InjectedTime.class)).isEmpty();
    }

    private static List<String> violations(Class<?> type) {
        return SystemClockRule.RULE
                .evaluate(new ClassFileImporter().importClasses(type))
                .getFailureReport()
                .getDetails();
    }

    interface SystemTime {
        @SuppressWarnings("JavaUtilDate") // The rule must find the obsolete forms too.
        static List<Object> readings() {
            Supplier<Instant> reference = Instant::now;
            return List.of(
                    reference,
                    Instant.now(),
                    LocalDate.now(ZoneOffset.UTC),
                    InstantSource.system(),
                    Clock.systemUTC(),
                    Clock.tickSeconds(ZoneOffset.UTC),
                    System.currentTimeMillis(),
                    new Date(),
                    new GregorianCalendar(),
                    Calendar.getInstance());
        }
    }

    interface InjectedTime {
        static List<Object> readings(Clock clock) {
            return List.of(clock.instant(), LocalDate.now(clock), System.nanoTime());
        }
    }
}
