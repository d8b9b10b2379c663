package dev.bookpost.tests;

/** A class of its own, so that another test JVM can run it at the same time. */
class KafkaChaosTest extends ChaosTest {

    @Override
    String roles() {
        return "http,publisher,consumer";
    }
}
