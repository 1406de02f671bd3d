package dev.rollcall.protocol;

import dev.rollcall.Refusal;
import java.util.function.Predicate;

/**
 * A precondition of an action. Guards are values so that tools can list, report and mutate them. Immutable.
 *
 * @param name the name in the spec's mutants: the mutant {@code MarkNodeFailed.quorum} drops the guard {@code quorum}
 *     of that action
 * @param refusal the result of the action if the condition does not hold
 * @param test the condition; it uses the reads of the transaction and the state of the process
 * @param <A> the kind of attempt that it checks
 */
public record Guard<A extends Attempt>(String name, Refusal refusal, Predicate<A> test) {}
