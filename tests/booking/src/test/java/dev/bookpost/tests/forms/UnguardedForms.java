package dev.bookpost.tests.forms;

import java.util.List;
import java.util.stream.Stream;

/** The forms that do not use {@code SavedValues}, by the reason why they cannot overwrite a change that their sender has not seen. */
final class UnguardedForms {
    /** These add a record or send an email, and replace no value that someone else has saved. */
    private static final List<String> ONLY_ADD = List.of(
            "signin: sign in",
            "signin: sign up",
            "signin: forgot",
            "newlink: confirmation",
            "feeds: create",
            "book: book",
            "book: newcomer",
            "taken: waitlist",
            "series: weeks",
            "series: skip",
            "call: book",
            "classadd: by address",
            "classadd: a match",
            "classadd: walk-in",
            "classadd: a second seat",
            "members: add",
            "memberpage: invite",
            "passform: issue",
            "newdetails: of a class",
            "newdetails: of all",
            "resourcesettings: carry passes",
            "apiaccess: create",
            "setup: class",
            "setup: class with a warning");

    /** The button names the whole result, such as a revoked pass, and the form has no other saved value to send back. */
    private static final List<String> ONE_RESULT = List.of(
            "signout: sign out",
            "account: sign out",
            "part: erase",
            "part: other devices",
            "otherlanguage: language",
            "question: unsubscribe",
            "feeds: revoke",
            "waitlist: leave",
            "booking: accept",
            "classcancel: cancel",
            "classnotheld: not held",
            "closedoffer: cancel",
            "teachertimes: close",
            "leftbehind: move",
            "memberpage: erase",
            "passedit: revoke",
            "apiaccess: revoke",
            "outbox/overview: pause");

    /** These need the current password, or a link that works once. */
    private static final List<String> NEED_A_SECRET =
            List.of("part: password", "part: email", "question: confirm", "question: reset");

    /** These send what they showed in a field of their own, such as a revision or a list of dates. */
    private static final List<String> OWN_FIELD = List.of(
            "courserest: other dates",
            "book: course",
            "book: newcomer's course",
            "booking: resend",
            "decide: approve",
            "decide: reject",
            "callrows: told");

    private UnguardedForms() {}

    static List<String> all() {
        return Stream.of(ONLY_ADD, ONE_RESULT, NEED_A_SECRET, OWN_FIELD)
                .flatMap(List::stream)
                .toList();
    }
}
