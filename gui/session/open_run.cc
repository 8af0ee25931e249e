#include "gui/session/open_run.h"

#include <map>

#include "base/strings/split.h"
#include "base/text.h"
#include "narration/narration.h"
#include "script/runs/debugger_setup.h"

namespace orrery::gui {

sim::Timeline only_current_branch(const sim::Timeline& timeline) {
  if (timeline.branches().size() == 1) return timeline;
  std::map<std::size_t, std::string> commands;
  std::size_t end = SIZE_MAX;
  for (sim::BranchId id = timeline.branch(); end > 0; id = timeline.branches()[id].parent) {
    for (const sim::CommandMark& mark : timeline.branches()[id].commands) {
      if (mark.at < end) commands[mark.at] = mark.line;
    }
    end = std::min(end, timeline.branches()[id].fork);
  }
  sim::Timeline out(timeline.config());
  for (std::size_t at = 0; at < timeline.branches()[timeline.branch()].length(); ++at) {
    if (const auto command = commands.find(at); command != commands.end())
      out.begin_command(command->second);
    check(out.perform(timeline.action_before(at + 1)).has_value(),
          "a recorded action can be performed again");
  }
  check(out.jump(timeline.position()).has_value(), "the cursor is on the branch");
  return out;
}

std::vector<BranchRow> branch_rows(const sim::Timeline& timeline) {
  const std::vector<sim::Branch>& all = timeline.branches();
  std::vector<BranchRow> out;
  out.reserve(all.size());
  for (sim::BranchId no = 0; no < all.size(); ++no) {
    const sim::Branch& one = all[no];
    const std::string line =
        one.actions.empty() || one.commands.empty() ? "" : one.commands[0].line;
    out.push_back({.no = no,
                   .name = one.name,
                   .parent = no == 0 ? "" : all[one.parent].name,
                   .fork = one.fork,
                   .length = one.length(),
                   .first_command = line.substr(0, line.find('\n')),
                   .is_current = no == timeline.branch()});
  }
  return out;
}

RunVersion version_of(const script::Interpreter& run) {
  RunVersion out{
      .edition = run.edition(), .steps = {}, .setup = script::record_setup_without_hits(run)};
  for (const sim::Branch& one : run.timeline().branches()) out.steps.push_back(one.actions.size());
  return out;
}

bool has_own_work(const script::Interpreter& run, const RunVersion& then) {
  const std::vector<sim::Branch>& branches = run.timeline().branches();
  if (run.edition() != then.edition || branches.size() != then.steps.size()) return true;
  for (sim::BranchId no = 0; no < branches.size(); ++no) {
    const sim::ActionLog& actions = branches[no].actions;
    for (std::size_t at = then.steps[no]; at < actions.size(); ++at) {
      if (narration::is_act_of_people(actions[at])) return true;
    }
  }
  return script::record_setup_without_hits(run) != then.setup;
}

RunOrigin origin_of_file(const std::string& path) {
  const std::vector<std::string_view> parts = split_fields(path, "/");
  // Saving in place must not replace a shared page, a script or a data directory.
  const bool is_writable = path.ends_with(".orrery");
  return {.name = parts.empty() ? path : std::string(parts.back()),
          .file = is_writable ? path : "",
          .key = path};
}

RunOrigin origin_of(const script::Command& command) {
  if (const auto* shown = script::arguments_of(command.body, "counterexample")) {
    const std::string name = shown->has("on") ? text("With {}", shown->text("RULE"))
                                              : text("Without {}", shown->text("RULE"));
    return {.name = name, .key = name};
  }
  if (const auto* found = script::arguments_of(command.body, "find-counterexample")) {
    const std::string name =
        text("Without {}, from seed {}", found->text("RULE"), found->count("N", 1));
    return {.name = name, .key = name};
  }
  for (const std::string_view name : {"load", "open"}) {
    const auto* opened = script::arguments_of(command.body, name);
    if (opened == nullptr || !opened->has("FILE")) continue;
    const std::vector<std::string> paths = opened->texts("FILE");
    RunOrigin out = origin_of_file(paths.front());
    if (paths.size() == 1) return out;
    return {.name = text("{} and {} more", out.name, paths.size() - 1), .key = joined(paths, "\n")};
  }
  return {};
}

}  // namespace orrery::gui
