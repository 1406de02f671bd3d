/**
 * Annotations that map the methods of a class to the actions and variables of a specification. Start at
 * {@link dev.rollcall.conformance.adopt.AnnotatedSystem}, which uses them to call the class and read its state. For
 * maximum speed, implement {@link dev.rollcall.conformance.explore.ExplorableSystem} instead.
 */
package dev.rollcall.conformance.adopt;
