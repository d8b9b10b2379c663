package dev.bookpost.tests.operations;

import dev.bookpost.tests.alerts.LossContract;
import dev.bookpost.tests.jdbc.H2Database;
import dev.bookpost.tests.resend.NeverSentContract;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

class OperationsOnH2Test {

    @Nested
    class Incidents extends IncidentContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    @Tag("slow")
    class Support extends SupportContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    @Tag("slow")
    class Webhooks extends WebhookContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    @Tag("slow")
    class WebhookBatches extends WebhookBatchContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    @Tag("slow")
    class WebhookEvidence extends WebhookEvidenceContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    class Losses extends LossContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    class Provisional extends ProvisionalContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    class NeverSent extends NeverSentContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    @Tag("slow")
    class Console extends ConsoleContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    class CurrentConsole extends CurrentConsoleContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    class Capture extends CaptureContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }
}
