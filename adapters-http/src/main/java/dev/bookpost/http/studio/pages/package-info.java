/**
 * What all the studio's pages share. {@code Pages} finds the visitor and renders a template from {@code src/main/jte},
 * {@code Page} is what every template knows, and {@code Form} keeps what was typed. The pages themselves are in the packages
 * below.
 */
package dev.bookpost.http.studio.pages;
