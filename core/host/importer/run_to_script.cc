#include "host/importer/run_to_script.h"

#include <vector>

#include "base/text.h"
#include "platform/data_dir.h"
#include "platform/files.h"
#include "script/console/release_options.h"
#include "script/console/runs/run_file.h"
#include "script/console/shell/shell_operators.h"
#include "script/console/syntax/command.h"

namespace orrery::importer {
namespace {

bool is_load(const script::RecordedCommand& command) {
  return command.text.starts_with("load n") && !command.actions.empty();
}

// For each command, the `when` lines whose faults fell into it. They performed no step, so the timeline lacks them.
std::vector<std::string> when_lines_before(const std::vector<script::RecordedCommand>& commands,
                                           const script::Interpreter& run) {
  const auto fired = run.conditions().fired(run.timeline(), SIZE_MAX);
  auto next = fired.begin();
  std::vector<std::string> out;
  std::size_t end = 0;
  for (const script::RecordedCommand& command : commands) {
    for (const script::RecordedAction& action : command.actions) end += action.times;
    std::string& lines = out.emplace_back();
    for (; next != fired.end() && next->at <= end; ++next) {
      if (!next->armed_by.empty()) lines += next->armed_by + "\n";
    }
  }
  return out;
}

}  // namespace

std::vector<sim::Install> installs_of(const sim::Timeline& timeline) {
  std::vector<sim::Install> out;
  const std::size_t length = timeline.branches()[timeline.branch()].length();
  for (std::size_t at = 1; at <= length; ++at) {
    const sim::Action action = timeline.action_before(at);
    const auto* install = get_if<sim::Install>(&action);
    if (install != nullptr) out.push_back(*install);
  }
  return out;
}

Result<void> write_script(const script::Interpreter& run, const std::string& file,
                          const ProgressCallback& progress_callback) {
  const sim::Timeline& timeline = run.timeline();
  const std::vector<script::RecordedCommand> commands =
      script::record(timeline, progress_callback).commands;
  if (!progress_callback.lasts(0, 0))
    return fail(Errc::Budget, text("{}: saving the run as a script was canceled", file));
  std::vector<sim::Install> installs = installs_of(timeline);
  // `snapshot restore` makes its disks again when the script is played.
  std::erase_if(installs, [](const sim::Install& one) { return one.is_restored; });
  // For "some/where/my.crank", the disks go in "my.disks" in the same folder.
  const std::string where = platform::folder_of(file);
  const std::string name = file.substr(where.size());
  const std::string disks = name.substr(0, name.rfind('.')) + ".disks";
  std::vector<std::string> folders;
  for (std::size_t i = 0; i < installs.size(); ++i) {
    const bool is_first = i < timeline.config().members;
    folders.push_back(
        text("{}/n{}{}", disks, installs[i].member, is_first ? std::string() : text("-{}", i + 1)));
    const std::string folder = where + folders.back();
    const disk::Disk& disk = installs[i].archive.disk();
    const auto done = platform::folder_exists(folder + "/member")
                          ? platform::replace_data_dir(disk, folder)
                          : platform::write_data_dir(disk, folder);
    if (!done) return done;
  }
  // Members that were opened together are opened together again.
  std::size_t opened = 0;
  while (opened < commands.size() && opened < installs.size() && is_load(commands[opened]))
    ++opened;
  std::string out;
  for (std::size_t i = 0; i < opened; ++i) out += " " + script::word_text(folders[i]);
  out = opened == 0 ? script::cluster_line(timeline.config()) + "\n\n" : text("open{}\n\n", out);
  std::size_t next = opened;
  const std::vector<std::string> armed = when_lines_before(commands, run);
  for (std::size_t i = opened; i < commands.size(); ++i) {
    out += armed[i];
    const bool is_another = is_load(commands[i]) && next < installs.size();
    out += is_another ? text("load n{} {}", installs[next].member, script::word_text(folders[next]))
                      : script::with_shell_syntax_quoted(commands[i].text);
    out += "\n";
    if (is_another) ++next;
  }
  return platform::write_file(file, out, {.is_private = !installs.empty()});
}

}  // namespace orrery::importer
