package dev.bookpost.tests.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.jdbc.Sql;
import org.junit.jupiter.api.Test;

/** The tests of this module show that the outbox works without the booking service. Other tests go in tests/booking. */
class NoBookingCodeTest {
    private static final String BOOKING_CODE = String.join(
            "|", BookingCode.CLASS_NAMES, "dev.bookpost.persistence.Database", "dev.bookpost.db.Migrations");

    @Test
    void no_test_uses_the_booking_code_or_its_tables() {
        JavaClasses tests = new ClassFileImporter()
                .importUrl(getClass().getProtectionDomain().getCodeSource().getLocation());

        noClasses()
                .should()
                .dependOnClassesThat()
                .haveNameMatching(BOOKING_CODE)
                .orShould()
                .callMethod(TestDatabase.class, "create", String.class)
                .orShould()
                .callMethod(TestDatabase.class, "shared")
                .orShould()
                .callMethod(Sql.class, "sampleDatabase")
                .check(tests);
    }
}
