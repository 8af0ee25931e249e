// Converts a client command from text into a simulator action. The command's table row builds the request (`begin` in
// command_table.h), and this file chooses the endpoint. The action carries the command line without the client's
// name: "put hello world1" for "c1 put hello world1".
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "script/language/command.h"
#include "sim/world.h"

namespace orrery::lang {

// Is it a command of a client's: put, ..., watch, poll, cancel, pause, ...?
bool is_submission(const CommandBody& body);
// Of a flag's "a,b". Unlike split_list(), with an empty part between two commas, so that it can be refused.
std::vector<std::string> comma_parts(std::string_view list);
// What -w, --hex and --print-value-only ask for.
client::PrintStyle style_of(const Arguments& arguments);
// For a watch without a name one is chosen. Errors: no such member, no such watch, a client that is none.
// requires: is_submission(body)
Result<sim::Submit> submission_of(const CommandBody& body, const sim::World& world);
// "c1 put hello world1", as a saved run has it.
Result<sim::Submit> parse_submission(std::string_view text, const sim::World& world);
// Any action's line, submissions included.
Result<sim::Action> parse_any_action(std::string_view text, const sim::World& world);

}  // namespace orrery::lang
