package dev.bookpost.tests.resend;

import dev.bookpost.tests.jdbc.H2Database;
import dev.bookpost.tests.restore.RemovalsContract;
import dev.bookpost.tests.restore.RestoreContract;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

class ResendingOnH2Test {

    @Nested
    class Restores extends RestoreContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    class Removals extends RemovalsContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    @Tag("slow")
    class Resend extends MixedLossesContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    class DeletionSize extends DeletionSizeContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }
}
