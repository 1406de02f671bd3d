/**
 * Updates the files that {@code verify --accept} generates only in Rollcall's own source tree, in addition to the
 * engine's pins and traces. Start with {@code ProjectFiles}.
 */
package dev.rollcall.tools.accept;
