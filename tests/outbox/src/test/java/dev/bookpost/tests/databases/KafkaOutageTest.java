package dev.bookpost.tests.databases;

import dev.bookpost.outbox.KafkaTransport;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.TestKafka;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The promises also hold when emails pass through Kafka. */
@Tag("full")
@Tag("databases")
class KafkaOutageTest extends OutageContract {

    private TestKafka broker;

    @BeforeAll
    void startBroker(@TempDir Path folder) throws IOException {
        broker = TestKafka.start(folder);
    }

    @AfterAll
    void stopBroker() throws IOException {
        broker.close();
    }

    @Override
    String createDatabase() {
        return TestDatabase.createEmpty("kafka_outages");
    }

    @Override
    MailOutboxBuilder sendingTo(String url) {
        String name = UUID.randomUUID().toString();
        Map<String, String> client = Map.of("bootstrap.servers", broker.address(), "group.id", name);
        return super.sendingTo(url).kafka(new KafkaTransport(name, client, KafkaTransport.Mode.BOTH));
    }
}
