package dev.bookpost.tests.bounces;

/** Small bounces and complaints that quote the headers of an original message. */
public final class Reports {

    private Reports() {}

    public static String bounce(String recipient, String action, String status, String originalHeaders) {
        String fields = "Reporting-MTA: dns; mx.example\n\nFinal-Recipient: rfc822; %s\nAction: %s\nStatus: %s";
        return report("delivery-status", fields.formatted(recipient, action, status), originalHeaders);
    }

    static String complaint(String feedbackType, String originalHeaders) {
        return report("feedback-report", "Feedback-Type: " + feedbackType, originalHeaders);
    }

    static String text(String from, String subject, String body) {
        return "From: %s\nTo: studio@hangang.example\nSubject: %s\n\n%s\n".formatted(from, subject, body);
    }

    private static String report(String type, String fields, String originalHeaders) {
        return """
                From: MAILER-DAEMON@mx.example
                To: studio@hangang.example
                Subject: Report
                Content-Type: multipart/report; report-type=%1$s; boundary=part

                --part

                See the attached report.
                --part
                Content-Type: message/%1$s

                %2$s

                --part
                Content-Type: text/rfc822-headers

                %3$s

                --part--
                """.formatted(type, fields, originalHeaders).replaceAll("\\R", "\r\n");
    }
}
