package dev.rollcall.conformance.prove.smt;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import com.microsoft.z3.Model;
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
import java.util.function.Supplier;

/** Creates all Z3 contexts and solvers, so that their resource use is limited and reproducible. */
public final class Solvers {
  private Solvers() {}

  /**
   * Returns a context that frees nothing until it is closed, which makes Z3 deterministic. Z3's search depends on
   * expression IDs, and Z3 reuses freed IDs, so Java's garbage collector would otherwise affect the search. Reset each
   * solver after use.
   */
  public static Context context() {
    Context z3 = new Context();
    try {
      // Z3's Java binding has no option to keep objects alive, so its reference queue is replaced.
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

  /** Keeps one reference to each native Z3 object and releases duplicates, so repeated reads use no extra memory. */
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

  /** Returns a solver with Z3's preprocessing and the given resource limit (rlimit). */
  public static Solver general(Context z3, int rlimit) {
    return limited(z3.mkSolver(), z3.mkParams(), rlimit);
  }

  /** Returns a solver without preprocessing, with the given resource limit (rlimit) and additional parameters. */
  public static Solver simple(Context z3, int rlimit, Params params) {
    return limited(z3.mkSimpleSolver(), params, rlimit);
  }

  private static Solver limited(Solver solver, Params params, int rlimit) {
    params.add("rlimit", rlimit);
    // By default Z3 intercepts Ctrl-C and cancels only the current check.
    params.add("ctrl_c", false);
    solver.setParameters(params);
    return solver;
  }

  /** Checks the formulas, and frees the solver's memory. */
  public static Status checkOnce(Solver solver, List<BoolExpr> formulas) {
    solver.add(formulas.toArray(BoolExpr[]::new));
    Status status = solver.check();
    solver.reset();
    return status;
  }

  public static void add(Solver solver, BoolExpr formula) {
    solver.add(new BoolExpr[] {formula});
  }

  /**
   * Returns SATISFIABLE if the formula is true in the Z3 model. Uses the solver if quantifiers over integers remain.
   */
  public static Status evaluate(Model model, BoolExpr formula, Supplier<Solver> solver) {
    BoolExpr value = (BoolExpr) model.eval(formula, true);
    return value.isTrue() ? Status.SATISFIABLE
        : value.isFalse() ? Status.UNSATISFIABLE : checkOnce(solver.get(), List.of(value));
  }
}
