/** Mutation testing for specs: dropping a guard must violate a property. Start with {@code SpecMutants}. */
package dev.rollcall.conformance.mutate;
