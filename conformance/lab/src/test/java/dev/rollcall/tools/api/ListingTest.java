package dev.rollcall.tools.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Tests that API listings detect breaking changes and allow additions. */
class ListingTest {
  /** The released version of a sample class. */
  public static class Door {
    public static final int HANDLES = 2;

    public void open() throws IOException {}

    public int width() {
      return 0;
    }

    public int height() {
      return 0;
    }

    protected void creak() {}
  }

  /** A version of {@link Door} in which every member has changed incompatibly. */
  public static class BrokenDoor {
    public static final int HANDLES = 1;

    public BrokenDoor(int width) {}

    public void open() {}

    public long width() {
      return 0;
    }

    public static int height() {
      return 0;
    }
  }

  /** A version of {@link Door} with only compatible changes. */
  public static class BetterDoor extends Hinged {
    public static final int HANDLES = 2;

    public void open() throws IOException {}

    public void open(int angle) {}

    public int width() {
      return 0;
    }

    @Override
    public void creak() {}
  }

  /** A new superclass, to which members of {@link Door} have moved. */
  public static class Hinged {
    public int height() {
      return 0;
    }

    protected void creak() {}
  }

  /** The released version of a sample interface that users implement. */
  public interface Guest {
    void enters();

    default void leaves() {}
  }

  /** A version of {@link Guest} with more abstract methods. */
  public interface DemandingGuest {
    void enters();

    void leaves();

    void pays();
  }

  /** A version of {@link Guest} with only default methods. */
  public interface ModestGuest {
    default void enters() {}

    default void leaves() {}

    default void pays() {}
  }

  /** The released version of a sample settings record. */
  public record Size(int width) {
    public static final Size DEFAULT = new Size(7);
  }

  /** A version of {@link Size} that changes the default and drops the old constructor. */
  public record BrokenSize(int width, int height) {
    public static final BrokenSize DEFAULT = new BrokenSize(8, 9);
  }

  /** A version of {@link Size} that adds a component and keeps the old constructor. */
  public record BetterSize(int width, int height) {
    public static final BetterSize DEFAULT = new BetterSize(7);

    public BetterSize(int width) {
      this(width, 9);
    }
  }

  @Command(name = "walk", footer = "Exit codes: 0 arrived, 1 lost.")
  static class Walk {
    @Option(names = {"-s", "--steps"}, defaultValue = "5")
    int steps;

    @Option(names = "--fast")
    boolean fast;
  }

  @Command(name = "walk", footer = "Exit codes: 0 arrived.")
  static class BrokenWalk {
    @Option(names = "--steps", defaultValue = "6")
    int steps;

    @Option(names = "--fast")
    String fast;

    @Option(names = "--where", required = true)
    String where;
  }

  @Command(name = "walk", footer = "Exit codes: 0 arrived, 1 lost, 2 tired.")
  static class BetterWalk extends Walk {
    @Option(names = "--where")
    String where;

    @Parameters(arity = "0..1")
    String who;
  }

  /** Lists every class as {@code T}, so that two classes can stand for two versions of one. */
  private static BiConsumer<Class<?>, Listing> underOneName(BiConsumer<Class<?>, Listing> lister) {
    return (type, listing) -> {
      Listing own = new Listing();
      lister.accept(type, own);
      own.lines().stream().map(line -> line.replace(type.getName(), "T")).forEach(listing.lines()::add);
    };
  }

  /** Returns the breaking changes between two versions. */
  private static <T> List<String> broken(T before, T after, BiConsumer<T, Listing> lister) {
    Listing promised = new Listing();
    lister.accept(before, promised);
    Listing now = new Listing();
    lister.accept(after, now);
    return promised.brokenBy(now);
  }

  private static List<String> broken(Class<?> before, Class<?> after) {
    return broken(before, after, underOneName(ClassListing::add));
  }

  private static List<String> broken(Object before, Object after) {
    return broken(before, after, (command, listing) -> CommandListing.add("walk", new CommandLine(command), listing));
  }

  private static List<String> broken(String before, String after) {
    return broken(before, after, (properties, listing) -> {
      try {
        FieldListing.add("f", new ObjectMapper().readTree("{\"properties\":{" + properties + "}}"), listing);
      } catch (IOException e) {
        throw new AssertionError(e);
      }
    });
  }

  @Test
  void each_breaking_change_to_a_class_is_reported() {
    assertThat(broken(Door.class, BrokenDoor.class)).containsExactly(
        "no longer offered: T: HANDLES = 2",
        "no longer offered: T: int height()",
        "no longer offered: T: int width()",
        "no longer offered: T: new()",
        "no longer offered: T: protected void creak()",
        "no longer offered: T: super()",
        "no longer offered: T: void open() throws java.io.IOException");
  }

  @Test
  void adding_members_or_moving_them_to_a_supertype_is_compatible() {
    assertThat(broken(Door.class, BetterDoor.class)).isEmpty();
  }

  @Test
  void a_new_abstract_method_in_an_interface_is_a_breaking_change() {
    assertThat(broken(Guest.class, DemandingGuest.class)).containsExactly(
        "newly required: T requires an implementation of void leaves()",
        "newly required: T requires an implementation of void pays()");
    assertThat(broken(Guest.class, ModestGuest.class)).isEmpty();
  }

  @Test
  void a_record_with_a_new_component_must_keep_its_old_constructor_and_defaults() {
    assertThat(broken(Size.class, BrokenSize.class)).containsExactly(
        "no longer offered: T: DEFAULT.width = 7", "no longer offered: T: new(int)");
    assertThat(broken(Size.class, BetterSize.class)).isEmpty();
  }

  @Test
  void a_record_whose_components_are_listed_cannot_gain_one_even_if_it_keeps_its_old_constructor() {
    assertThat(broken(Size.class, BetterSize.class, underOneName(ClassListing::addComponents)))
        .containsExactly("no longer offered: T: exactly the components [width]");
  }

  @Test
  void each_breaking_change_to_a_command_is_reported() {
    assertThat(broken(new Walk(), new BrokenWalk())).containsExactly(
        "no longer offered: walk: --fast without a value",
        "no longer offered: walk: --steps = 5 by default",
        "no longer offered: walk: -s = 5 by default",
        "no longer offered: walk: -s with a value",
        "no longer offered: walk: exit code 1",
        "newly required: walk requires --where");
    assertThat(broken(new Walk(), new BetterWalk())).isEmpty();
  }

  @Test
  void removing_an_output_field_or_changing_its_type_is_a_breaking_change() {
    String field = "\"a\":{\"type\":\"string\"}";
    String list = "\"b\":{\"type\":\"array\",\"items\":{\"properties\":{\"c\":{\"type\":\"integer\"}}}}";
    assertThat(broken(field + "," + list, "\"a\":{\"type\":\"number\"}")).containsExactly(
        "no longer offered: f: a is of type string", "no longer offered: f: b is of type array",
        "no longer offered: f: b[].c is of type integer");
    assertThat(broken(field, field + "," + list)).isEmpty();
  }
}
