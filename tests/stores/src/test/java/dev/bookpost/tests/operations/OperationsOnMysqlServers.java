package dev.bookpost.tests.operations;

import dev.bookpost.tests.alerts.LossContract;
import dev.bookpost.tests.jdbc.MysqlServer;
import dev.bookpost.tests.resend.NeverSentContract;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** What operators see and do on MariaDB and on MySQL. */
abstract class OperationsOnMysqlServers {

    abstract MysqlServer server();

    @Nested
    class Incidents extends IncidentContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    @Tag("slow")
    class ReadOnlyServer extends ReadOnlyServerContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class Support extends SupportContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class Webhooks extends WebhookContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class WebhookBatches extends WebhookBatchContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class WebhookEvidence extends WebhookEvidenceContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class Losses extends LossContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class Provisional extends ProvisionalContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class NeverSent extends NeverSentContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class Console extends ConsoleContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class CurrentConsole extends CurrentConsoleContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class LargeConsole extends LargeConsoleContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }

    @Nested
    class Capture extends CaptureContract {
        @Override
        protected String createDatabase() {
            return server().createDatabase();
        }
    }
}
