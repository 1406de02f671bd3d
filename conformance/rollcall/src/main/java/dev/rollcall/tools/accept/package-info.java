/** What {@code verify --accept} does in Rollcall's own source tree, beyond the engine's pins and traces. */
package dev.rollcall.tools.accept;
