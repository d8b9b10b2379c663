/** Lists the studio's routes, in {@code StudioRoutes}. */
package dev.bookpost.http.studio;
