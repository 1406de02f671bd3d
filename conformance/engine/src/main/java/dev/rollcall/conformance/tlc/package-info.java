/**
 * TLC, in this JVM, with typed results: the only package that knows TLC's classes. Start at {@link
 * dev.rollcall.conformance.tlc.Tlc}, or for several machines at {@link dev.rollcall.conformance.tlc.Distributed}.
 *
 * <p>TLC keeps its state in static fields and never resets them all. Each run therefore loads a copy of TLC and of the
 * sub-packages {@code engine} and {@code distributed} through a class loader of its own; everything else here is loaded
 * once and is the border between the two. The bytes of TLC's classes come from the class path, or from
 * {@code -Dtla2tools.jar=PATH}. {@code LinkCheck} refuses a jar that lacks what they use.
 *
 * <p>{@code TlcHooks} has all that TLC calls here in place of something else. What differs between versions of TLC is known
 * to it and to {@code TlcVersion} only.
 *
 * <p>Not here: what a spec means. No class of this package knows an action or a variable by name.
 */
package dev.rollcall.conformance.tlc;
