package dev.bookpost.providers.outbox.api;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.domain.outbox.providers.RetryAfter;
import java.net.http.HttpHeaders;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** A reply to a request. A long body is cut. */
@NullMarked
public record HttpReply(int status, HttpHeaders headers, byte[] body) {

    public boolean isSuccess() {
        return status / 100 == 2;
    }

    JsonNode json() {
        return JsonBody.read(body);
    }

    Duration retryAfter() {
        return RetryAfter.of(headers::firstValue);
    }
}
