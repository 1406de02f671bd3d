package dev.rollcall.tools.bench;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Times several workloads in alternation, after one warm-up round. Each is compared with the first workload of the same
 * round, so that a temporary slowdown of the machine affects both.
 */
public final class Comparison {
  private static final long SAMPLE_MILLIS = 20;

  private final List<Contender> contenders;
  private final Consumer<String> progress;

  /**
   * A workload to be timed.
   *
   * @param work runs the workload once and returns the number of transitions explored
   */
  public record Contender(String name, LongSupplier work) {}

  /**
   * The measurements of one of the compared workloads. Each list has one entry per measured round.
   *
   * @param cpuSeconds CPU time of the whole process, which excludes other load on the machine
   * @param ratios elapsed time relative to the first workload
   * @param cpuRatios CPU time relative to the first workload
   * @param peakBytes peak live heap after a garbage collection in any round, or 0 if there was no collection
   */
  public record Row(
      String name, long transitions, List<Double> seconds, List<Double> cpuSeconds, List<Double> ratios,
      List<Double> cpuRatios, long peakBytes) {
    public double medianSeconds() {
      return median(seconds);
    }

    public double medianRatio() {
      return median(ratios);
    }

    public double medianCpuRatio() {
      return median(cpuRatios);
    }
  }

  private record Run(double seconds, double cpuSeconds, long transitions, long peakBytes) {}

  public Comparison(List<Contender> contenders, Consumer<String> progress) {
    this.contenders = List.copyOf(contenders);
    this.progress = progress;
  }

  /** Runs one warm-up round and the given number of measured rounds, which must be at least 1. */
  public List<Row> run(int rounds) {
    Map<Contender, List<Run>> runs = new LinkedHashMap<>();
    contenders.forEach(contender -> runs.put(contender, new ArrayList<>()));
    for (int round = 0; round <= rounds; round++) {
      for (Contender contender : contenders) {
        progress.accept(round == 0 ? contender.name() + ", warming up" : contender.name() + ", round " + round);
        Run run = once(contender);
        if (round > 0) {
          runs.get(contender).add(run);
        }
      }
    }
    List<Run> base = runs.get(contenders.get(0));
    return contenders.stream().map(contender -> row(contender, runs.get(contender), base)).toList();
  }

  private static Run once(Contender contender) {
    try (HeapWatch heap = new HeapWatch()) {
      long start = System.nanoTime();
      long cpuStart = cpuNanos();
      long transitions = contender.work().getAsLong();
      return new Run((System.nanoTime() - start) / 1e9, (cpuNanos() - cpuStart) / 1e9, transitions, heap.peakBytes);
    }
  }

  private static long cpuNanos() {
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
  }

  private static Row row(Contender contender, List<Run> runs, List<Run> base) {
    return new Row(contender.name(), runs.get(0).transitions, runs.stream().map(Run::seconds).toList(),
        runs.stream().map(Run::cpuSeconds).toList(), ratios(runs, base, Run::seconds),
        ratios(runs, base, Run::cpuSeconds), runs.stream().mapToLong(Run::peakBytes).max().orElse(0));
  }

  private static List<Double> ratios(List<Run> runs, List<Run> base, ToDoubleFunction<Run> of) {
    return IntStream.range(0, runs.size())
        .mapToObj(i -> of.applyAsDouble(runs.get(i)) / of.applyAsDouble(base.get(i))).toList();
  }

  private static double median(List<Double> values) {
    double[] sorted = values.stream().mapToDouble(Double::doubleValue).sorted().toArray();
    int middle = sorted.length / 2;
    return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
  }

  /** Tracks the peak live heap by sampling it after garbage collections. Records nothing if no collection occurs. */
  private static final class HeapWatch implements AutoCloseable {
    private final Thread sampler = new Thread(this::sample, "heap-watch");
    private volatile boolean closed;
    private volatile long peakBytes;

    HeapWatch() {
      System.gc();
      sampler.setDaemon(true);
      sampler.start();
    }

    private void sample() {
      while (!closed) {
        peakBytes = Math.max(peakBytes, usedAfterCollection());
        try {
          Thread.sleep(SAMPLE_MILLIS);
        } catch (InterruptedException e) {
          return;
        }
      }
    }

    private static long usedAfterCollection() {
      return ManagementFactory.getMemoryPoolMXBeans().stream()
          .filter(pool -> pool.getType() == MemoryType.HEAP && pool.getCollectionUsage() != null)
          .mapToLong(pool -> pool.getCollectionUsage().getUsed()).sum();
    }

    @Override
    public void close() {
      closed = true;
      sampler.interrupt();
    }
  }
}
