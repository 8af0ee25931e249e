// Implements `orrery console`, the interactive prompt for the command language.
#include <array>
#include <optional>
#include <utility>

#include "base/text.h"
#include "cli/commands.h"
#include "cli/left_runs.h"
#include "cli/print.h"
#include "cli/repl.h"
#include "cli/script_terminal_io.h"
#include "cli/trust.h"
#include "course/lab_catalog.h"
#include "platform/interrupt.h"
#include "script/console/show/world_terms.h"
#include "script/console/syntax/parser.h"
#include "script/runs/run_in_html.h"
#include "sim/world_lookups.h"

namespace orrery::cli {

namespace {

// For a lab, the console runs only the first `cluster` line.
Result<script::Script> beginning(const std::string& what) {
  script::Script out;
  if (what.empty()) return out;
  if (script::names_saved_run(what)) {
    auto load = script::parse_command_text("console", "load " + script::word_text(what));
    if (!load) return fail(load.error());
    out.blocks.emplace_back().commands.push_back(std::move(*load));
    return out;
  }
  const auto file = course::find_script(what);
  if (!file) return fail(file.error());
  auto script = course::script_in(*file);
  if (!script || *file == what) return script;
  for (const script::Command* command : course::commands_of(*script)) {
    if (!holds_alternative<script::Cluster>(command->body)) continue;
    out.blocks.emplace_back().commands.push_back(*command);
    break;
  }
  return out;
}

// Tells the user the number of members and whether there is a leader.
std::string greeting_of(const sim::World& world) {
  constexpr std::array<std::string_view, 10> kNumbers{"No",   "One", "Two",   "Three", "Four",
                                                      "Five", "Six", "Seven", "Eight", "Nine"};
  const std::uint32_t members = world.member_count();
  const bool is_one = members == 1;
  const std::string subject =
      (members < kNumbers.size() ? std::string(kNumbers[members]) : std::to_string(members)) +
      (is_one ? " member waits" : " members wait");
  const std::uint32_t leader = sim::leader_number(world);
  const std::string next =
      leader != 0 ? text("n{} is the leader, ", leader)
                  : text("`settle` runs the simulation so that {} can elect a leader, ",
                         is_one ? "it" : "they");
  return text(
      "{} for your commands. `help` lists the commands, Tab completes them,\n{}`quit` exits.\n",
      subject, next);
}

}  // namespace

int console(const ConsoleOptions& options) {
  const auto script = beginning(options.what);
  if (!script) return stopped(script.error());
  course::FileSession session;
  Repl conversation(session, terminal_style());
  const course::Capabilities of_user = user_capabilities(options.trust);
  // For a saved run, the only command is the user's own `load`.
  session.grant(script::names_saved_run(options.what) ? of_user : of_user.for_opened_file());
  if (!conversation.take(*script)) return conversation.status();
  session.grant(of_user);
  LeftRuns left(session, conversation.reader().is_interactive());
  conversation.set_gate([&](const script::Command& command) {
    left.before(command);
    return Result<Repl::Gate>(Repl::Gate::Execute);
  });
  conversation.set_guide({}, [&](const script::Command& command) {
    left.after(command, conversation.status() != kHolds);
  });
  // A terminal that is closed must not take the run with it.
  std::optional<platform::DeferredHangup> hangup;
  if (conversation.reader().is_interactive()) hangup.emplace();
  const int status = conversation.converse(greeting_of(session.interpreter().world()));
  left.keep();
  return status;
}

}  // namespace orrery::cli
