package dev.rollcall.conformance.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckoutTest {
  @TempDir
  private Path root;
  private Path spec;

  @BeforeEach
  void there_is_a_spec() throws IOException {
    spec = Files.createDirectory(root.resolve("tla"));
    Files.writeString(spec.resolve("Door.tla"), "");
    Files.writeString(root.resolve("Door.java"), "");
  }

  private String git(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(
        List.of("git", "-c", "user.name=Test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false"));
    command.addAll(List.of(arguments));
    Process git = new ProcessBuilder(command).directory(root.toFile()).redirectErrorStream(true).start();
    String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    assertThat(git.waitFor()).as(output).isZero();
    return output;
  }

  private String commit(String files) throws IOException, InterruptedException {
    git("init");
    git("add", files);
    git("commit", "-m", "Add a door");
    return git("rev-parse", "HEAD");
  }

  @Test
  @Tag("slow")
  void a_changed_file_outside_the_spec_directory_makes_the_checkout_dirty() throws IOException, InterruptedException {
    String head = commit(".");
    assertThat(Checkout.of(spec)).isEqualTo(new Checkout(head, false));
    Files.writeString(root.resolve("Door.java"), "class Door {}");
    assertThat(Checkout.of(spec)).isEqualTo(new Checkout(head, true));
  }

  @Test
  @Tag("slow")
  void an_untracked_file_makes_the_checkout_dirty() throws IOException, InterruptedException {
    String head = commit("tla");
    assertThat(Checkout.of(spec)).isEqualTo(new Checkout(head, true));
  }

  @Test
  void the_commit_is_unknown_outside_a_git_repository() throws InterruptedException {
    assertThat(Checkout.of(spec)).isEqualTo(Checkout.UNKNOWN);
    assertThat(Checkout.of(root.resolve("missing"))).isEqualTo(Checkout.UNKNOWN);
  }

  @Test
  @Tag("slow")
  void the_commit_is_unknown_for_an_archive_unpacked_in_an_unrelated_repository()
      throws IOException, InterruptedException {
    commit("Door.java");
    assertThat(Checkout.of(spec)).isEqualTo(Checkout.UNKNOWN);
  }
}
