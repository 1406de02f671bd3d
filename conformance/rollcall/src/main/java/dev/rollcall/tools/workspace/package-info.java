/**
 * The options that locate specifications, traces and results, and the progress display. Start with {@code Workspace}.
 */
package dev.rollcall.tools.workspace;
