package dev.bookpost.tests.operations;

import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.alerts.LossContract;
import dev.bookpost.tests.resend.NeverSentContract;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

class OperationsOnPostgresTest {

    @Nested
    class Incidents extends IncidentContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("incident_contract");
        }
    }

    @Nested
    @Tag("slow")
    class ReadOnlyServer extends ReadOnlyServerContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("read_only_server");
        }
    }

    @Nested
    @Tag("slow")
    class Support extends SupportContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("support_contract");
        }
    }

    @Nested
    @Tag("slow")
    class Webhooks extends WebhookContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("webhooks_contract");
        }
    }

    @Nested
    @Tag("slow")
    class WebhookBatches extends WebhookBatchContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("batches_contract");
        }
    }

    @Nested
    @Tag("slow")
    class WebhookEvidence extends WebhookEvidenceContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("evidence_contract");
        }
    }

    @Nested
    class Losses extends LossContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("loss_contract");
        }
    }

    @Nested
    class Provisional extends ProvisionalContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("provisional_contract");
        }
    }

    @Nested
    class NeverSent extends NeverSentContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("never_sent_contract");
        }
    }

    @Nested
    class Console extends ConsoleContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("console_contract");
        }
    }

    @Nested
    class CurrentConsole extends CurrentConsoleContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("current_console_contract");
        }
    }

    @Nested
    class LargeConsole extends LargeConsoleContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("large_console");
        }
    }

    @Nested
    class Capture extends CaptureContract {
        @Override
        protected String createDatabase() {
            return TestDatabase.createEmpty("capture_contract");
        }
    }
}
