package dev.rollcall.conformance.prove;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import com.microsoft.z3.Params;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Status;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Sets up Z3's contexts and solvers, so that their work is limited and repeatable. Stateless. */
final class Solvers {
  private Solvers() {}

  /**
   * Returns a context that frees nothing until it is closed. Z3 reuses the identifiers of freed expressions and its
   * search depends on them, so its work would vary with Java's garbage collector. Reset a solver after use.
   */
  static Context context() {
    Context z3 = new Context();
    try {
      // The binding has no option for this.
      Object references = field(Context.class, "m_RefQueue").get(z3);
      Class<?> reference = Class.forName(references.getClass().getName() + "$Reference");
      field(references.getClass(), "referenceQueue").set(references, new Retaining(field(reference, "nativePtr")));
    } catch (ReflectiveOperationException | InaccessibleObjectException e) {
      System.getLogger(Solvers.class.getName()).log(System.Logger.Level.WARNING,
          "Z3's work may vary between runs; put tools.aqua:z3-turnkey 4.14.1 on the class path (" + e + ")");
    }
    return z3;
  }

  private static Field field(Class<?> owner, String name) throws NoSuchFieldException {
    Field field = owner.getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  /** Withholds one reference to each native object. The others are released, so repeated reads take no memory. */
  private static final class Retaining extends ReferenceQueue<Object> {
    private final Field address;
    private final Set<Long> retained = new HashSet<>();

    Retaining(Field address) {
      this.address = address;
    }

    @Override
    public Reference<?> poll() {
      try {
        Reference<?> next = super.poll();
        while (next != null && retained.add(address.getLong(next))) {
          next = super.poll();
        }
        return next;
      } catch (IllegalAccessException e) {
        throw new IllegalStateException("cannot read " + address, e);
      }
    }
  }

  /** Returns a solver with Z3's preprocessing. It gives up after so much work, in Z3's own unit. */
  static Solver general(Context z3, int work) {
    return limited(z3.mkSolver(), z3.mkParams(), work);
  }

  /** The same without preprocessing, and with these further parameters. */
  static Solver simple(Context z3, int work, Params params) {
    return limited(z3.mkSimpleSolver(), params, work);
  }

  private static Solver limited(Solver solver, Params params, int work) {
    params.add("rlimit", work);
    // Otherwise Z3 handles Ctrl-C itself, and gives up only one formula.
    params.add("ctrl_c", false);
    solver.setParameters(params);
    return solver;
  }

  /** Checks the formulas, and frees the solver's memory. */
  static Status checkOnce(Solver solver, List<BoolExpr> formulas) {
    solver.add(formulas.toArray(BoolExpr[]::new));
    Status status = solver.check();
    solver.reset();
    return status;
  }
}
