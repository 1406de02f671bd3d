package dev.rollcall.conformance.tlc.distributed;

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

/** What workers ask of the server: its one remote object besides the registry that names it. */
public interface ServerApi extends InternRMI {
  /** Its name in the registry. */
  String NAME = "rollcall";

  /**
   * What to work on.
   *
   * @param version of the worker's TLC; values travel between equal ones only
   * @throws IllegalArgumentException if it is not the server's
   */
  Job job(String version) throws RemoteException;

  /** Has the worker called from now on; {@code name} says where it is. */
  void join(TLCWorkerRMI worker, String name) throws IOException;

  /** Sets the bits of those fingerprints that no state has so far. */
  BitVector unseen(LongVec fingerprints) throws IOException;

  /** Returns whether there is nothing left to work on. */
  boolean isOver() throws RemoteException;

  /**
   * A model on its way to a worker, which needs no copy of the spec.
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

    /** Writes the files, and returns the run that checks them. */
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
