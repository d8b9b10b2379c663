package dev.bookpost.http.outbox.console.inbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.bookpost.application.outbox.operations.Operator;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.CapturedEmail;
import dev.bookpost.domain.outbox.CapturedMessage;
import dev.bookpost.http.outbox.console.visit.ConsoleResponse;
import dev.bookpost.http.outbox.console.visit.Visit;
import java.util.List;
import java.util.stream.IntStream;

/** Writes a page of the inbox for end-to-end tests. It loads one email at a time. */
final class InboxJson {
    private static final JsonMapper JSON = new JsonMapper();

    private InboxJson() {}

    static ConsoleResponse of(Visit visit, Page<CapturedEmail> page) {
        if (!visit.mayReadContents()) {
            throw new Operator.NotPermitted();
        }
        List<CapturedEmail> emails = page.items();
        String end = "],\"next\":" + JSON.valueToTree(page.next()) + "}";
        return ConsoleResponse.of(200, "application/json", "{\"items\":[".getBytes(UTF_8))
                .followedBy(IntStream.rangeClosed(0, emails.size())
                        .mapToObj(i -> i == emails.size() ? end : (i == 0 ? "" : ",") + describe(visit, emails.get(i)))
                        .map(part -> part.getBytes(UTF_8))
                        .iterator());
    }

    private static ObjectNode describe(Visit visit, CapturedEmail email) {
        ObjectNode json = JSON.createObjectNode()
                .put("id", email.id().toString())
                .put("recipient", email.recipient())
                .put("subject", email.subject())
                .put("capturedAt", email.capturedAt().toString());
        if (email.subject() != null) { // otherwise it was encrypted with another key
            visit.inbox().read(email.id()).ifPresent(message -> {
                json.put("text", message.text()).put("html", message.html());
                json.set("headers", JSON.valueToTree(visit.host().preview().addressHeadersOf(message)));
                json.set(
                        "attachments",
                        JSON.valueToTree(message.attachments().stream()
                                .map(CapturedMessage.Attachment::name)
                                .toList()));
            });
        }
        return json;
    }
}
