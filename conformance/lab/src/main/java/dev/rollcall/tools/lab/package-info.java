/**
 * Adds the demo, benchmark and simulation commands to {@code rollcall}. {@code LabCommands} lists them; each command
 * class is in the package of the code that it runs.
 */
package dev.rollcall.tools.lab;
