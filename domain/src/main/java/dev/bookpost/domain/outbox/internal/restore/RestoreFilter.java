package dev.bookpost.domain.outbox.internal.restore;

/** Chooses among dead emails by whether a restore has set them aside. */
public enum RestoreFilter {
    ANY,
    SET_ASIDE,
    OTHERS;

    public boolean matches(boolean isSetAside) {
        return this == ANY || isSetAside == (this == SET_ASIDE);
    }
}
