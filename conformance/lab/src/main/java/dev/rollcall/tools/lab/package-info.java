/**
 * Adds the laboratory's commands to {@code rollcall}. {@code LabCommands} lists them; each lives beside its code.
 */
package dev.rollcall.tools.lab;
