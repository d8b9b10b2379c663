package dev.bookpost.http.server;

import dev.bookpost.domain.outbox.providers.Loopback;

/**
 * @param managementPort where health and metrics are; null: on the port of everything else
 * @param trustedProxies whose {@code X-Forwarded-For} is believed: addresses and networks, with commas between
 * @param throttleFactor how many times the usual limits
 * @param publicUrl where people find the service; its path stands before every link
 */
public record HttpSettings(
        String host, int port, Integer managementPort, String trustedProxies, int throttleFactor, String publicUrl,
        boolean publicMetrics) {

    /** A proxy speaks it, not this process. */
    public boolean https() {
        return publicUrl.startsWith("https:");
    }

    /** Whether people reach the service from this machine only, as in a demo. */
    public boolean isLocal() {
        return Loopback.matches(publicUrl.replaceFirst("^https?://([^/]*?)(:\\d+)?(/.*)?$", "$1"));
    }

    public String basePath() {
        return publicUrl.replaceFirst("https?://[^/]*", "");
    }
}
