package dev.rollcall.example;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Runs each {@link Scenario} under each {@link Fault}. They mostly wait for leases, so they run in parallel. */
@Tag("realtime")
public class SamplesUnderFaultsTest {
  /** The longest scenarios come first. */
  private static final List<Class<?>> SCENARIOS =
      List.of(ActorScenarios.class, MemberScenarios.class, ElectionScenarios.class, LockScenarios.class);
  private static final int PARALLEL_RUNS = 14;

  /** Returns the methods of the scenario classes that are not private and take only a {@link Scenario}. */
  public static List<Method> scenarios() {
    return SCENARIOS.stream()
        .flatMap(type -> Arrays.stream(type.getDeclaredMethods()).sorted(Comparator.comparing(Method::getName)))
        .filter(method -> !Modifier.isPrivate(method.getModifiers())
            && List.of(method.getParameterTypes()).equals(List.of(Scenario.class)))
        .toList();
  }

  @TestFactory
  List<DynamicTest> each_sample_keeps_the_promises_of_its_page() {
    ExecutorService threads = Executors.newFixedThreadPool(PARALLEL_RUNS);
    List<DynamicTest> tests = new ArrayList<>();
    for (Method method : scenarios()) {
      for (Fault fault : Fault.values()) {
        String name = method.getName() + ", " + fault;
        Future<?> run = threads.submit(() -> {
          try (Scenario scenario = new Scenario(fault)) {
            return method.invoke(null, scenario);
          }
        });
        tests.add(DynamicTest.dynamicTest(name, () -> await(name, run)));
      }
    }
    threads.shutdown();
    return tests;
  }

  /** Puts the name into the failure, because Maven only numbers dynamic tests. */
  private static void await(String name, Future<?> run) throws Exception {
    try {
      run.get(5, TimeUnit.MINUTES);
    } catch (ExecutionException e) {
      Throwable failure = e.getCause() instanceof InvocationTargetException thrown ? thrown.getCause() : e.getCause();
      throw new AssertionError(name + ": " + failure, e);
    }
  }
}
