// Declares the functions that return each file's rows of the command table, which table.cc assembles. To add a
// command, add a function and a row to the file of its group.
//   in: the file of each group
#pragma once

#include <array>
#include <span>

#include "script/console/syntax/command_table.h"

namespace orrery::script {

std::span<const CommandRow> key_commands();
std::span<const CommandRow> compaction_commands();
std::span<const CommandRow> workload_commands();
std::span<const CommandRow> debugger_commands();
std::span<const CommandRow> source_commands();
std::span<const CommandRow> line_stepping_commands();
std::span<const CommandRow> watch_commands();
std::span<const CommandRow> service_commands();
std::span<const CommandRow> program_commands();
std::span<const CommandRow> reconcile_commands();
std::span<const CommandRow> stepping_commands();
std::span<const CommandRow> message_commands();
std::span<const CommandRow> fault_commands();
std::span<const CommandRow> lasting_fault_commands();
std::span<const CommandRow> moment_commands();
std::span<const CommandRow> time_commands();
std::span<const CommandRow> scenario_commands();
std::span<const CommandRow> search_commands();
std::span<const CommandRow> look_commands();
std::span<const CommandRow> tracing_commands();
std::span<const CommandRow> invariant_commands();
std::span<const CommandRow> session_commands();
std::span<const CommandRow> lab_commands();

// The flags of `cluster` and `restart` that choose a member's release and bugs.
inline constexpr std::array kBinaryFlags{
    FlagRow{"as", '\0', "VERSION", "", "simulate this etcd release with its known bugs off"},
    FlagRow{"preset", '\0', "PRESET", "",
            "simulate this etcd release, including its known bugs that Orrery reproduces"},
    FlagRow{"bug", '\0', "BUGS", "",
            "switch on these historical etcd bugs (comma-separated), or none"},
    FlagRow{"exact", '\0', "", "",
            "with =false, follow the rules of the minor version instead of the patch release that "
            "--as or --preset names",
            "", "", 0, "", true},
};

}  // namespace orrery::script
