/**
 * The studio's text in English and Korean. {@code Texts} reads the catalogue, {@code Times} writes dates, and {@code Typed}
 * cleans what people type.
 */
package dev.bookpost.domain.studio.text;
