package dev.rollcall.conformance.prove;

import java.util.List;
import java.util.stream.Stream;

/** Enumerates Cartesian products in lexicographic order. */
final class Cartesian {
  private Cartesian() {}

  static <T> List<List<T>> product(List<List<T>> factors) {
    List<List<T>> tuples = List.of(List.of());
    for (List<T> factor : factors) {
      tuples = tuples.stream().flatMap(first -> factor.stream()
          .map(last -> Stream.concat(first.stream(), Stream.of(last)).toList())).toList();
    }
    return tuples;
  }
}
