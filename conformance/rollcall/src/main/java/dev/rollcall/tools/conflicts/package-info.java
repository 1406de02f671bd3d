/**
 * Checks what the specifications assume about transactions: that each step is atomic, and that only actions change the
 * specified keys. {@code ConflictRule} checks the reads of single steps, of groups of steps, and of steps that use a
 * cached read version. {@code MemberTransactions} checks the reads and writes of whole members. {@code ReadExemption}
 * and {@code WriteExemption} list the exceptions, with their reasons. {@code AdviceRule} checks that an action reads no
 * key that is only advice.
 */
package dev.rollcall.tools.conflicts;
