package dev.bookpost.tests.spring.databases;

import dev.bookpost.tests.jdbc.H2Database;
import dev.bookpost.tests.spring.pools.PoolsContract;
import dev.bookpost.tests.spring.transaction.CallerTransactionContract;
import dev.bookpost.tests.spring.transaction.PlainConnectionContract;
import dev.bookpost.tests.spring.transaction.RollbackContract;
import dev.bookpost.tests.spring.transaction.TwoManagersContract;
import dev.bookpost.tests.spring.transaction.UnknownManagerContract;
import dev.bookpost.tests.spring.transaction.XaTransactionContract;
import org.junit.jupiter.api.Nested;

class StarterOnH2Test {

    @Nested
    class CallerTransaction extends CallerTransactionContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    class UnknownManager extends UnknownManagerContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    class TwoManagers extends TwoManagersContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    class XaTransaction extends XaTransactionContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    class PlainConnection extends PlainConnectionContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    class Rollback extends RollbackContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    class Pools extends PoolsContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    class StarterSchema extends StarterSchemaContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }

    @Nested
    class Starter extends StarterContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory();
        }
    }
}
