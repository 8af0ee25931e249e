#include "cli/left_runs.h"

#include <algorithm>
#include <string>
#include <vector>

#include "base/strings/shell_quote.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "cli/print.h"
#include "platform/destination.h"
#include "platform/files.h"
#include "platform/own_files.h"
#include "platform/user_directories.h"
#include "script/console/syntax/parser.h"

namespace orrery::cli {

namespace {

constexpr std::size_t kKeptRuns = 50;
// Saving replays the run. Piped input can make a long one again, so it does not pay for that.
constexpr std::size_t kLongestPipedRun = 5'000;  // units: steps

bool replaces_run(const script::CommandBody& line) {
  const script::CommandBody body = script::without_quietly(line);
  if (!script::has_trait(body, script::Trait::ReplacesRun))
    return holds_alternative<script::Cluster>(body);
  return !get<script::PlainCommand>(body).arguments.has("MEMBER");
}

// Writes FOLDER/N.orrery with the next number, and removes the file that is then too old.
Result<std::string> add_run(const std::string& folder, const std::string& run, bool is_synced) {
  std::string file;
  const auto add = [&] {
    std::size_t last = 0;
    for (const std::string& name : platform::names_in(folder))
      last = std::max(last, whole_number<std::size_t>(name.substr(0, name.find('.'))).value_or(0));
    file = text("{}/{}.orrery", folder, last + 1);
    auto written =
        platform::write_own_file(file, run, {.is_private = true, .is_synced = is_synced});
    if (written && last >= kKeptRuns)
      (void)platform::remove_own(text("{}/{}.orrery", folder, last + 1 - kKeptRuns));
    return written;
  };
  return platform::make_own_folder(folder)
      .and_then([&] { return platform::with_lock_on(folder + "/1.orrery", add); })
      .transform([&] { return file; });
}

}  // namespace

LeftRuns::LeftRuns(const course::FileSession& session, bool is_interactive)
    : session_(session), is_interactive_(is_interactive), saved_(extent()) {}

LeftRuns::Extent LeftRuns::extent() const {
  const script::Interpreter& run = session_.interpreter();
  std::size_t size = run.marks().all().size();
  for (const sim::Branch& branch : run.timeline().branches()) size += branch.actions.size();
  return {run.timelines(), size};
}

void LeftRuns::before(const script::Command& command) {
  if (replaces_run(command.body)) keep();
}

void LeftRuns::after(const script::Command& command, bool has_failed) {
  const script::Arguments* save = script::arguments_of(command.body, "save");
  const bool is_whole =
      save != nullptr && !save->is_on("--branch") && !save->text("FILE").ends_with(".crank");
  const bool is_from_file =
      course::is_command(command.body, {"load", "open"}) && replaces_run(command.body);
  if (!has_failed && (is_whole || is_from_file)) saved_ = extent();
}

void LeftRuns::keep() {
  const Extent now = extent();
  const std::string home = platform::data_home();
  if (now == saved_ || now.second == 0 || home.empty()) return;
  const bool is_costly =
      now.second > kLongestPipedRun || course::holds_disks(session_.interpreter().timeline());
  if (!is_interactive_ && is_costly) return;
  // Piped runs have their own folder, so that a test suite does not push out what the user has typed.
  const std::string folder = home + (is_interactive_ ? "/orrery/console" : "/orrery/console-piped");
  const auto file = session_.saved_text().and_then(
      [&](const std::string& run) { return add_run(folder, run, is_interactive_); });
  if (file) saved_ = now;
  if (!is_interactive_) return;
  err(file ? text("To return to the run that you are leaving: orrery console {}\n",
                  shell_word(*file))
           : text("The run that you are leaving could not be kept: {}\n", file.error().detail));
}

}  // namespace orrery::cli
