#include "script/runs/run_writer.h"

#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "script/runs/run_file.h"

namespace orrery::script {

RunWriter::RunWriter(const sim::WorldConfig& config, const std::string& command) {
  SavedRun head = run_head(config);
  head.growing = true;
  head.has_ended = false;
  head.commands.push_back({.text = command, .actions = {}, .line = 0});
  text_ = to_text(head);
}

void RunWriter::action(const sim::Action& action, const sim::World& after) {
  check(steps_ == 0, "the steps before an action are said before it happens");
  ++actions_;
  text_ += text("  {}  {:08x}\n", sim::to_text(action), low_digest(after.digest()));
}

void RunWriter::step(const sim::World& after) {
  ++actions_;
  if (++steps_ == kFoldMax) say_steps(after);
}

void RunWriter::say_steps(const sim::World& now) {
  if (steps_ == 0) return;
  text_ += text("  next x{}  {:08x}\n", std::exchange(steps_, 0), low_digest(now.digest()));
}

std::string RunWriter::take(const sim::World& now) {
  say_steps(now);
  return std::exchange(text_, {});
}

std::string RunWriter::end() const {
  return text("\nend {}\n", actions_);
}

}  // namespace orrery::script
