import dev.rollcall.conformance.adopt.SpecAction;
import dev.rollcall.conformance.adopt.SpecVariable;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.NoSuchElementException;
import org.apache.commons.pool2.BasePooledObjectFactory;
import org.apache.commons.pool2.PooledObject;
import org.apache.commons.pool2.impl.DefaultPooledObject;
import org.apache.commons.pool2.impl.GenericObjectPool;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;

/** Maps Commons Pool's GenericObjectPool to the actions and variables of Pool.tla. */
public class PoolAdapter {
  private final Deque<Object> borrowed = new ArrayDeque<>();
  private final GenericObjectPool<Object> pool;

  public PoolAdapter() {
    var config = new GenericObjectPoolConfig<Object>();
    config.setMaxTotal(3);
    config.setMaxIdle(2);
    config.setBlockWhenExhausted(false);
    config.setJmxEnabled(false);
    pool = new GenericObjectPool<>(new BasePooledObjectFactory<>() {
      @Override public Object create() { return new Object(); }
      @Override public PooledObject<Object> wrap(Object object) { return new DefaultPooledObject<>(object); }
    }, config);
  }

  @SpecAction(refusedBy = NoSuchElementException.class)
  void borrow() throws Exception { borrowed.push(pool.borrowObject()); }
  @SpecAction(value = "Return", environment = true) void giveBack() { pool.returnObject(borrowed.pop()); }
  @SpecAction(environment = true) void invalidate() throws Exception { pool.invalidateObject(borrowed.pop()); }
  @SpecAction void add() throws Exception { pool.addObject(); }
  @SpecAction void removeIdleLimit() { pool.setMaxIdle(-1); }

  @SpecVariable int active() { return pool.getNumActive(); }
  @SpecVariable int idle() { return pool.getNumIdle(); }
  @SpecVariable int maxIdle() { return pool.getMaxIdle(); }
}
