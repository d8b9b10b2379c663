package dev.bookpost.smtp.outbox.client;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolver.LookupPolicy;
import java.net.spi.InetAddressResolverProvider;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** The names that tests use, in place of DNS. */
public final class TestNames extends InetAddressResolverProvider {

    @Override
    public InetAddressResolver get(Configuration configuration) {
        return new InetAddressResolver() {
            @Override
            public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
                return switch (host) {
                    case "relay.example", "other.example", "reverse.example" -> Stream.of(loopback(1));
                    case "twofold.example" -> Stream.of(loopback(2), loopback(1));
                    case "unknown.example" -> throw new UnknownHostException(host);
                    case "slow.example" -> {
                        while (true) {
                            LockSupport.park();
                        }
                    }
                    default -> configuration.builtinResolver().lookupByName(host, policy);
                };
            }

            @Override
            public String lookupByAddress(byte[] address) {
                return "reverse.example";
            }
        };
    }

    private static InetAddress loopback(int last) throws UnknownHostException {
        return InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) last});
    }

    @Override
    public String name() {
        return "names for tests";
    }
}
