package dev.bookpost.http.server;

import io.javalin.http.Context;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.eclipse.jetty.util.InetAddressSet;

/** Tells where a request comes from. */
final class Sources {

    private static final Pattern LITERAL = Pattern.compile("[0-9.]{7,15}|[0-9a-fA-F:.]{2,45}"); // no name: no look-up
    private static final Pattern PORT = Pattern.compile("^(?:\\[(.*)](?::\\d+)?|([0-9.]+):\\d+)$");
    private static final int NETWORK_BYTES = 8;

    private final InetAddressSet proxies = new InetAddressSet();

    Sources(String trustedProxies) {
        Arrays.stream(trustedProxies.split(",")).map(String::strip).filter(it -> !it.isEmpty()).forEach(proxies::add);
    }

    /** One IPv4 address, or the network of an IPv6 one: people are given whole networks of those. */
    String of(Context ctx) {
        InetAddress client = client(ctx);
        return client instanceof Inet6Address
                ? HexFormat.of().formatHex(client.getAddress(), 0, NETWORK_BYTES)
                : client.getHostAddress();
    }

    /** From the right, where the nearest proxy wrote. What stands left of the first stranger is what they say. */
    private InetAddress client(Context ctx) {
        InetAddress client = parse(ctx.req().getRemoteAddr());
        // Some proxies add a line of their own to that of the client.
        String[] hops = String.join(",", Collections.list(ctx.req().getHeaders("X-Forwarded-For"))).split(",");
        for (int i = hops.length - 1; i >= 0 && proxies.test(client); i--) {
            String hop = PORT.matcher(hops[i].strip()).replaceFirst("$1$2");
            if (!LITERAL.matcher(hop).matches()) {
                break;
            }
            client = parse(hop);
        }
        return client;
    }

    private static InetAddress parse(String literal) {
        try {
            return InetAddress.getByName(literal);
        } catch (UnknownHostException e) {
            return InetAddress.getLoopbackAddress(); // a proxy of ours wrote nonsense
        }
    }
}
