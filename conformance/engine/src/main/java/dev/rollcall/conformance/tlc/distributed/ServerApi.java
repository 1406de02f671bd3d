package dev.rollcall.conformance.tlc.distributed;

import dev.rollcall.conformance.tlc.TlcMessage;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.rmi.RemoteException;
import java.util.LinkedHashMap;
import java.util.Map;
import tlc2.tool.distributed.InternRMI;
import tlc2.tool.distributed.TLCWorkerRMI;
import tlc2.util.BitVector;
import tlc2.util.LongVec;

/** The remote interface through which workers call the server. */
public interface ServerApi extends InternRMI {
  /** The server's name in the RMI registry. */
  String NAME = "rollcall";

  /**
   * Returns the model to check.
   *
   * @param version the worker's TLC version; serialized values are compatible only within a version
   * @throws IllegalArgumentException if the version differs from the server's
   */
  Job job(String version) throws RemoteException;

  /** Registers a worker to receive states; {@code name} contains its address. */
  void join(TLCWorkerRMI worker, String name) throws IOException;

  /** Returns a bit vector that marks the fingerprints that the server has not seen yet. */
  BitVector unseen(LongVec fingerprints) throws IOException;

  /** Passes a worker's warning or output on to the user. */
  void report(TlcMessage message) throws RemoteException;

  boolean isOver() throws RemoteException;

  /**
   * A model that is sent to a worker, so that the worker needs no local copy of the spec.
   *
   * @param modules the text of the modules that do not come with TLC, by file name
   * @param configuration the text of the configuration file
   * @param deadlock whether a state without successor is an error
   * @param fingerprint as in {@link TlcRun#fingerprint}
   */
  record Job(
      String rootModule, Map<String, byte[]> modules, byte[] configuration, boolean deadlock, int fingerprint)
      implements Serializable {

    static Job of(TlcRun run, Map<String, Path> modules, boolean deadlock) throws IOException {
      Map<String, byte[]> texts = new LinkedHashMap<>();
      for (Map.Entry<String, Path> module : modules.entrySet()) {
        texts.put(module.getKey(), Files.readAllBytes(module.getValue()));
      }
      byte[] configuration = Files.readAllBytes(run.configFile());
      return new Job(run.rootModule(), texts, configuration, deadlock, run.fingerprint());
    }

    /** Writes the model's modules and configuration to a directory, and returns a TLC run that checks them. */
    TlcRun unpack(Path directory) throws IOException {
      for (Map.Entry<String, byte[]> module : modules.entrySet()) {
        Path file = directory.resolve(module.getKey());
        if (!directory.equals(file.normalize().getParent())) {
          throw new IOException("the server sent a module with the name " + module.getKey());
        }
        Files.write(file, module.getValue());
      }
      Path config = Files.write(directory.resolve("model.cfg"), configuration);
      return TlcRun.of(directory, rootModule, config).withFingerprint(fingerprint);
    }
  }
}
