/** The commands that work on a specification without running an implementation. Start with {@code CheckCommand}. */
package dev.rollcall.tools.spec;
