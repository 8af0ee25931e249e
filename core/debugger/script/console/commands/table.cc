// Assembles the command table, in the order that help and the manual use.
#include <vector>

#include "script/console/commands/command_groups.h"

namespace orrery::script {

namespace {

std::vector<CommandRow> all_commands() {
  std::vector<CommandRow> out;
  const auto add = [&](Group group, std::initializer_list<std::span<const CommandRow>> files) {
    for (const std::span<const CommandRow> rows : files) {
      for (CommandRow row : rows) {
        row.group = group;
        if (group == Group::Look) row.traits.add(Trait::Inspects);
        if (row.is(Trait::Waits)) row.traits.add(Trait::Advances);
        out.push_back(row);
      }
    }
  };
  add(Group::Client, {key_commands(), compaction_commands(), watch_commands(), service_commands(),
                      program_commands(), reconcile_commands(), workload_commands()});
  add(Group::Stepping, {stepping_commands()});
  add(Group::Fault,
      {message_commands(), fault_commands(), lasting_fault_commands(), moment_commands()});
  add(Group::Time, {time_commands(), scenario_commands(), search_commands()});
  add(Group::Debugger, {debugger_commands(), source_commands(), line_stepping_commands()});
  add(Group::Look, {look_commands(), tracing_commands()});
  add(Group::Invariant, {invariant_commands()});
  add(Group::Session, {session_commands()});
  add(Group::Lab, {lab_commands()});
  return out;
}

}  // namespace

std::span<const CommandRow> command_table() {
  static const std::vector<CommandRow> rows = all_commands();
  return rows;
}

}  // namespace orrery::script
