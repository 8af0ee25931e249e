// Defines the command table. One row per command drives the parser, help, completion, the manual and the debugger's
// menu, and nothing else lists the commands. To add a command, write a handler and a row in its group's file in
// console/commands:
//   CommandRow{.name = "back", .usage = "[N]", .help = "takes N steps back", .example = "back 3",
//              .default_arguments = "1", .act = back}
// Then let the test regenerate the manual's tables (docs/contributing/tests.md).
//   invariant: every example parses, and its text parses back to the same command.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "script/console/syntax/command.h"
#include "script/console/syntax/command_traits.h"
#include "script/language/arguments.h"
#include "sim/client/commands.h"

namespace orrery::sim {
class World;
}  // namespace orrery::sim

namespace orrery::script {

class Interpreter;  // script/console/interpreter.h
struct Actions;     // script/faults/fault_actions.h

enum class Group : std::uint8_t {
  Client,
  Stepping,
  Fault,
  Time,
  Debugger,
  Look,
  Invariant,
  Session,
  Lab
};

std::string_view to_text(Group group);

struct FlagRow {
  std::string_view name;     // without its dashes
  char letter;               // '\0' = none
  std::string_view value;    // placeholder for its value; empty = boolean flag
  std::string_view choices;  // or else its allowed values, space-separated
  std::string_view help;
  std::string_view default_value = {};  // the default value
  // The usage keywords that the flag applies to. It is ignored with others, and with a flag listed as !--FLAG.
  std::string_view of = {};
  int place = 0;  // when formatted: -1 = before the arguments, 1 = after the other flags
  std::string_view old_name = {};  // what etcd called the flag before 3.6
  bool says_false = false;         // a boolean flag for which =false differs from omitting it

  bool is_switch() const { return value.empty() && choices.empty(); }
};

// Lines that follow the command's own line and belong to it.
enum class Block : std::uint8_t {
  None,
  Txn,     // after a bare `txn`: three sections, each ended by an empty line
  Ask,     // lines beginning with - + = until an empty line
  Output,  // lines until an empty line
};

struct CommandRow {
  std::string_view name;
  Traits traits = {};
  CursorMove move = CursorMove::Skip;  // what its Outcome reports, unless the handler knows better
  std::string_view alias = {};         // empty = none
  Group group = Group::Client;         // set by command_table() from the file that defines the row
  std::string_view usage = {};         // its arguments, without the name: see grammar.h
  std::span<const FlagRow> flags = {};
  Block block = Block::None;
  std::string_view help;
  std::string_view example;                 // may have several lines
  std::string_view default_arguments = {};  // default arguments, separated by |: "phase|1"

  // Exactly one of the next four functions implements the command.
  Result<void> (*act)(Interpreter& on, const Arguments& arguments) = nullptr;
  // Computes the command's actions for any world, including a live one (orrery serve).
  Result<Actions> (*actions)(const sim::World& world, const Arguments& arguments) = nullptr;
  // Builds the request that a simulated client submits, for etcdctl's commands and similar ones. The client, the
  // endpoint and the recorded command line are added later (script/requests/client_submission.h). Unless the row also
  // has `act`, the parser calls it too, so that its errors are reported when the line is read.
  Result<client::ClientCommand> (*begin)(const Arguments& arguments) = nullptr;
  // Builds the command's own struct, for the commands that have one (command.h).
  Result<CommandBody> (*build)(const Arguments& arguments) = nullptr;

  // Validates what the usage line cannot express. It is called during parsing.
  Result<void> (*check)(const Arguments& arguments) = nullptr;
  bool is_call = false;  // a client call, which also accepts client_flags()

  bool is(Trait trait) const { return traits.has(trait); }
  bool is_fault() const { return actions != nullptr || is(Trait::Disturbs); }
  // Whether its argument TEXT is a command line.
  bool holds_command() const { return is(Trait::Nests) || is(Trait::Defers); }
};

// All commands, ordered by group. It is defined in script/console/commands/table.cc, because the rows point to the
// interpreter's functions, which this folder must not include.
std::span<const CommandRow> command_table();
// Finds a command by name or alias. Returns null if there is none.
const CommandRow* find_command(std::string_view name);

// Whether it is a plain command whose row has the trait.
bool has_trait(const CommandBody& body, Trait trait);

// The flags common to all client calls: the client, the endpoint and the output format.
std::span<const FlagRow> client_flags();
// All flags of a command: its own, followed by the common ones.
std::vector<FlagRow> flags_of(const CommandRow& row);

}  // namespace orrery::script
