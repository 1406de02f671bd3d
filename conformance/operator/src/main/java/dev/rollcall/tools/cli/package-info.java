/**
 * The root command {@code rollcall}, with the exit codes, options and error handling that all commands share. Each
 * module adds its commands through a {@code CommandSet}. Start with {@code Rollcall}.
 */
package dev.rollcall.tools.cli;
