package dev.rollcall.comparison.candidate;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;

/** Curator's {@link LeaderLatch}, with the retry policy of Curator's getting-started page. */
final class CuratorRecipe implements Recipe {
  private final CuratorFramework client;
  private final LeaderLatch latch;

  CuratorRecipe(String id, String address, Duration session) throws Exception {
    int millis = Math.toIntExact(session.toMillis());
    client = CuratorFrameworkFactory.newClient(address, millis, millis, new ExponentialBackoffRetry(1000, 3));
    client.start();
    client.blockUntilConnected();
    createCounter(true);
    createCounter(false);
    latch = new LeaderLatch(client, "/latch", id);
    latch.start();
  }

  private void createCounter(boolean fenced) throws Exception {
    try {
      client.create().forPath(path(fenced), bytes(0));
    } catch (KeeperException.NodeExistsException e) {
      // An earlier candidate has already created the counter.
    }
  }

  @Override
  public boolean isLeader() {
    return latch.hasLeadership();
  }

  @Override
  public long increment(boolean fenced) throws Exception {
    String counter = path(fenced);
    Stat stat = new Stat();
    byte[] stored = client.getData().storingStatIn(stat).forPath(counter);
    long value = Long.parseLong(new String(stored, StandardCharsets.UTF_8)) + 1;
    try {
      if (!fenced) {
        client.setData().withVersion(stat.getVersion()).forPath(counter, bytes(value));
        return value;
      }
      // Curator documents no fenced write, so make the write conditional on the latch's znode, which exists for as long
      // as the latch has leadership.
      String node = latch.getLastPathIsLeader();
      if (node == null) {
        return REJECTED;
      }
      client.transaction().forOperations(client.transactionOp().check().forPath(node),
          client.transactionOp().setData().withVersion(stat.getVersion()).forPath(counter, bytes(value)));
      return value;
    } catch (KeeperException.BadVersionException | KeeperException.NoNodeException e) {
      return REJECTED; // Another process has written since the read, or the latch's node is gone.
    }
  }

  @Override
  public void leave() throws IOException {
    latch.close();
    client.close();
  }

  private static String path(boolean fenced) {
    return "/" + Recipe.counter(fenced);
  }

  private static byte[] bytes(long value) {
    return Long.toString(value).getBytes(StandardCharsets.UTF_8);
  }
}
