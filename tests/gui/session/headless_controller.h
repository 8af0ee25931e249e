// Provides a Controller without a front end, and a description of a run for comparing it with a reopened one.
#pragma once

#include <filesystem>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/strings/split.h"
#include "base/text.h"
#include "gui/session/controller.h"
#include "platform/files.h"
#include "platform/temp_directory.h"

namespace orrery::gui {

inline constexpr std::string_view kTwoPartLab = R"(cluster 3
until leader != none
say A leader is elected.
put a 1
say It is written.
task Write b.
put b 2
goal any m: m.value("b") == "2"

# Part 2
task Write c.
put c 3
goal any m: m.value("c") == "3"
)";

class HeadlessController : public Controller {
 public:
  using Controller::Policy;

  HeadlessController() : Controller({}) {}
  explicit HeadlessController(Policy policy) : Controller(policy) {}

  // Executes the commands between the bars, each of which must succeed.
  void type(std::string_view lines) {
    for (const std::string_view line : split_fields(lines, "|")) {
      EXPECT_TRUE(execute(line)) << line << ": " << error_message();
    }
  }
  std::string output_of(std::string_view line) {
    console.clear();
    execute(line);
    return console.substr(console.find('\n') + 1);
  }
  std::string path(std::string_view name) const { return text("{}/{}", scratch_.folder(), name); }
  std::string write(std::string_view name, std::string_view bytes) const {
    EXPECT_TRUE(platform::write_file(path(name), bytes, {.is_synced = false}));
    return path(name);
  }
  std::string write_lab() const {
    std::filesystem::create_directory(path("77-small"));
    write("77-small/lab.md", "# Lab 77: a small one\n\n## Part 1: b\n\n## Part 2: c\n");
    write("77-small/scenario.crank", kTwoPartLab);
    return path("77-small");
  }
  std::vector<std::string> run_names() const {
    std::vector<std::string> out;
    for (const OpenRun& one : switcher().open_runs())
      out.push_back(one.name + (one.is_edited ? "*" : ""));
    return out;
  }

  // Does what a front end's event loop would do next. Returns false if nothing was waiting.
  bool run_deferred() {
    const std::vector<std::function<void()>> tasks = std::exchange(deferred_, {});
    for (const auto& task : tasks) task();
    return !tasks.empty();
  }

  std::string console;
  int runs_notifications = 0;
  bool presses_escape = false;  // during long work
  bool presses_escape_after_preview = false;
  std::vector<std::size_t> preview_lengths;

 private:
  void print(LineKind /*kind*/, const std::string& text) override { console += text + "\n"; }
  void notify(Change change) override {
    runs_notifications += change == Change::Runs ? 1 : 0;
    if (change != Change::Preview) return;
    preview_lengths.push_back(branch().length());
    presses_escape = presses_escape_after_preview;
  }
  void defer(std::function<void()> task) override { deferred_.push_back(std::move(task)); }
  void report_progress(std::uint64_t /*done*/, std::uint64_t /*all*/) override {
    if (presses_escape) stop();
  }
  Result<std::string> listen(const script::Listen& /*command*/,
                             script::Interpreter& /*run*/) override {
    return fail(Errc::Unsupported, "the tests do not listen");
  }

  std::vector<std::function<void()>> deferred_;
  platform::TempDirectory scratch_;
};

// Everything that saving must keep, read from the interpreter and not from the code that saves.
inline std::string contents_of(const Controller& controller) {
  const script::Interpreter& run = controller.interpreter();
  std::string out = text("at {} {} {:x}\n", controller.branch().name, controller.position(),
                         controller.world().digest());
  sim::Timeline copy = controller.timeline();
  for (const BranchRow& one : controller.branches()) {
    EXPECT_TRUE(copy.switch_to(one.name));
    out += text("branch {} of {}, {} to {}, {:x}\n", one.name, one.parent, one.fork, one.length,
                copy.world().digest());
  }
  for (const auto& one : run.marks().all())
    out += text("mark {} {} {}\n", one.name, one.branch, one.position);
  for (const auto& one : run.breakpoints()) {
    out += text("break {} from hit {}: {}\n", one.number, one.stops_from,
                script::to_text(one.trigger));
  }
  for (const auto& one : run.pins().all())
    out += text("pin {} {}\n", one.number, script::to_text(one.expression));
  for (const auto& one : run.invariants())
    out += text("always {} {}\n", one.name, script::to_text(one.invariant));
  return out;
}

}  // namespace orrery::gui
