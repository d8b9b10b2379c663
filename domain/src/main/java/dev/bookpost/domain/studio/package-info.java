/**
 * The studio's transactions. A use case opens one with {@code Transactions}, and gets every repository from the
 * {@code Transaction}. The packages below have the studio's values, rules and ports.
 */
package dev.bookpost.domain.studio;
