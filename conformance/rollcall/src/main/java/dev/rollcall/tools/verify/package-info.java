/**
 * The commands that check an implementation against its specification, and report the result. Start with
 * {@code VerifyCommand}, which {@code scripts/verify} runs, and {@code Production}, which lists the verified systems.
 */
package dev.rollcall.tools.verify;
