/**
 * Explores the threads of two real members without any thread. A {@link dev.rollcall.tools.interleave.Chooser} decides
 * which task runs next, when the application calls, and which faults strike. A list of choices is a whole run.
 */
package dev.rollcall.tools.interleave;
