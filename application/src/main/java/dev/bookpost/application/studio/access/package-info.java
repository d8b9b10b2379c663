/** Who may do what. Each use case asks {@code Access} first. */
package dev.bookpost.application.studio.access;
