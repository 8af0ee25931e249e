#include "script/runs/saved_run.h"

#include "base/assert.h"
#include "base/text.h"
#include "script/language/text/source_location.h"

namespace orrery::script {

namespace {

void check_line(std::string_view line) {
  check(!line.contains('\n'), "what is one line in the file has no line break");
}

std::string action_line(const RecordedAction& action) {
  check_line(action.text);
  const std::string what = action.text.empty() ? text("next x{}", action.times) : action.text;
  return text("  {}  {:08x}\n", what, action.digest);
}

std::string command_lines(const RecordedCommand& command) {
  std::string out;
  for (const SourceLine& line : lines_of("", command.text)) {
    out += (out.empty() ? "> " : "| ") + line.text + "\n";
  }
  for (const RecordedAction& action : command.actions) out += action_line(action);
  return out;
}

// requires: run.position
std::string version_2_lines(const SavedRun& run) {
  std::string out;
  for (const RecordedBranch& branch : run.branches) {
    out += text("\nbranch {} {} {}\n", branch.name, branch.parent, branch.fork);
    for (const RecordedCommand& command : branch.commands) out += "\n" + command_lines(command);
  }
  out += '\n';
  for (const RecordedMark& mark : run.setup.marks) {
    check_line(mark.flags);
    out += text("mark {} {} {}{}\n", mark.name, mark.at.branch, mark.at.step, mark.flags);
  }
  for (const RecordedProbe& probe : run.setup.probes) {
    check_line(probe.text);
    out += text("{} {} {}\n", kProbeCommands.at(static_cast<std::size_t>(probe.kind)), probe.label,
                probe.text);
  }
  return out + text("position {} {}\n", run.position->branch, run.position->step);
}

}  // namespace

std::uint64_t action_count(const std::vector<RecordedCommand>& commands) {
  std::uint64_t count = 0;
  for (const RecordedCommand& command : commands) {
    for (const RecordedAction& action : command.actions) count += action.times;
  }
  return count;
}

std::uint64_t action_count(const SavedRun& run) {
  std::uint64_t count = action_count(run.commands);
  for (const RecordedBranch& branch : run.branches) count += action_count(branch.commands);
  return count;
}

std::uint32_t low_digest(Digest digest) {
  return static_cast<std::uint32_t>(digest & 0xffffffffU);
}

std::string to_text(const SavedRun& run) {
  check(run.position || (run.branches.empty() && run.setup == RecordedSetup()),
        "a run with branches, marks or probes has a position");
  std::string out = text("orrery {}\n", run.position ? 2 : 1);
  check_line(run.release);
  out += text("release {}\nschedule {}\n", run.release, run.schedule);
  if (run.growing) out += "growing\n";
  for (const Setting& setting : run.configuration) {
    check_line(setting.name + setting.value);
    out += text("set {} {}\n", setting.name, setting.value);
  }
  for (const RecordedCommand& command : run.commands) out += "\n" + command_lines(command);
  if (run.position) out += version_2_lines(run);
  return run.has_ended ? out + text("\nend {}\n", action_count(run)) : out;
}

void RunRecorder::command(std::string text) {
  flush();
  run_.commands.push_back({.text = std::move(text), .actions = {}, .line = 0});
}

void RunRecorder::action(std::string text, bool is_default, Digest digest_after) {
  check(!run_.commands.empty(), "a run's actions follow a command");
  if (!is_default) flush();
  RecordedAction action{
      .text = std::move(text), .times = 1, .digest = low_digest(digest_after), .line = 0};
  if (is_default) {
    pending_.push_back(std::move(action));
    if (pending_.size() == kFoldMax) flush();
  } else {
    run_.commands.back().actions.push_back(std::move(action));
  }
}

void RunRecorder::flush() {
  if (pending_.empty()) return;
  auto& actions = run_.commands.back().actions;
  if (pending_.size() >= kFoldMin) {
    actions.push_back(
        {.text = {}, .times = pending_.size(), .digest = pending_.back().digest, .line = 0});
  } else {
    actions.insert(actions.end(), pending_.begin(), pending_.end());
  }
  pending_.clear();
}

SavedRun RunRecorder::take() {
  flush();
  return std::move(run_);
}

}  // namespace orrery::script
