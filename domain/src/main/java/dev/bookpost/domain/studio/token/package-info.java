/** API tokens, their port and the email about a new one. Start at {@link dev.bookpost.domain.studio.token.ApiToken}. */
@NullMarked
package dev.bookpost.domain.studio.token;

import org.jspecify.annotations.NullMarked;
