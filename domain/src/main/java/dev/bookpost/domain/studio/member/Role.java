package dev.bookpost.domain.studio.member;

/** What a member may do; viewers see what operators see, and change nothing. */
public enum Role {
    MEMBER, VIEWER, OPERATOR, FRONT_DESK;

    /** Whether this role can change members and their bookings. */
    public boolean runsDesk() {
        return this == OPERATOR || this == FRONT_DESK;
    }
}
