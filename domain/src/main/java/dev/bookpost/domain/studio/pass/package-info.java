/** Passes, each of which is a number of visits, and their ports. */
package dev.bookpost.domain.studio.pass;
