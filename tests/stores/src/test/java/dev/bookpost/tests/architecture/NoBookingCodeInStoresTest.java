package dev.bookpost.tests.architecture;

class NoBookingCodeInStoresTest extends NoBookingCodeContract {}
