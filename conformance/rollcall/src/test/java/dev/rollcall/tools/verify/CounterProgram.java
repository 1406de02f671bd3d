package dev.rollcall.tools.verify;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;

/**
 * A program that implements the specification in {@link CounterFiles}. It runs as a child process, and cannot save or
 * restore its state. Its arguments are the bug to simulate, and a file to which it writes its process id at its first
 * step.
 */
public final class CounterProgram {
  private CounterProgram() {}

  public static void main(String[] args) throws IOException, InterruptedException {
    String fault = args[0];
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    int[] count = new int[2];
    int max = 0;
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      String refused = "";
      if (line.contains("\"reset\"")) {
        count = new int[2];
        max = line.substring(line.indexOf("Max")).chars().filter(Character::isDigit).findFirst().orElseThrow() - '0';
      } else if (line.contains("\"perform\"")) {
        misbehave(fault, Path.of(args[1]));
        int n = line.contains("\"a\"") ? 0 : 1;
        if (fault.equals("asymmetric") && n == 0 && count[0] < count[1]) {
          refused = "\"refused\": \"behind\", ";
        } else if (line.contains("\"Up\"") && (count[n] < max || fault.equals("unguarded"))) {
          count[n]++;
        } else if (line.contains("\"Clear\"") && count[n] == 2) {
          count[n] = fault.equals("wrong") ? 1 : 0;
        } else {
          refused = "\"refused\": \"guard\", ";
        }
      }
      System.out.println("{" + refused + "\"state\": {\"count\": {\"a\": " + count[0] + ", \"b\": " + count[1] + "}}}");
    }
  }

  private static void misbehave(String fault, Path pid) throws IOException, InterruptedException {
    if (!Files.exists(pid)) {
      Path written = Files.writeString(Path.of(pid + ".new"), Long.toString(ProcessHandle.current().pid()));
      Files.move(written, pid);
    }
    if (fault.equals("crashes")) {
      throw new IllegalStateException("out of counters");
    } else if (fault.equals("hangs")) {
      new CountDownLatch(1).await();
    }
  }
}
