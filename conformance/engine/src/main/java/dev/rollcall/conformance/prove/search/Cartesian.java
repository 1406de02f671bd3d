package dev.rollcall.conformance.prove.search;

import java.util.List;
import java.util.stream.Stream;

/** Enumerates Cartesian products in lexicographic order. */
public final class Cartesian {
  private Cartesian() {}

  public static <T> List<List<T>> product(List<List<T>> factors) {
    List<List<T>> tuples = List.of(List.of());
    for (List<T> factor : factors) {
      tuples = tuples.stream().flatMap(first -> factor.stream()
          .map(last -> Stream.concat(first.stream(), Stream.of(last)).toList())).toList();
    }
    return tuples;
  }
}
