package dev.bookpost.tests.providers;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

@ParameterizedClass
@ValueSource(strings = {"smtp", "smtp with pipelining", "ses", "resend", "postmark"})
@Tag("slow")
class GatewayContractTest extends GatewayContract {

    GatewayContractTest(String provider) {
        super(
                provider.startsWith("smtp")
                        ? new ContractServer.Smtp(provider.endsWith("pipelining"))
                        : new ContractServer.Api(StandIn.of(provider)));
    }
}
