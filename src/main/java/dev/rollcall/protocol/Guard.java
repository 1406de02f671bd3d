package dev.rollcall.protocol;

import dev.rollcall.Refusal;
import java.util.function.Predicate;

/**
 * A precondition of an action. Guards are objects so that tools can list, report and mutate them. Immutable.
 *
 * @param name the guard's name in mutation tests of the spec. For example, the mutant {@code MarkNodeFailed.quorum}
 *     drops the guard {@code quorum}
 * @param refusal the result of the action if the condition does not hold
 * @param test the condition, evaluated on the transaction's reads and the process state
 * @param <A> the type of attempt that the guard checks
 */
public record Guard<A extends Attempt>(String name, Refusal refusal, Predicate<A> test) {}
