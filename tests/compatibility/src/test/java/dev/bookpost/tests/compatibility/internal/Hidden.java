package dev.bookpost.tests.compatibility.internal;

/** An internal type, for the test of the rule that no API may mention one. */
public interface Hidden {}
