// Converts a client command from text into a simulator action. The command's table row builds the request (`begin` in
// command_table.h), and this file chooses the endpoint. The action carries the command line without the client's
// name: "put hello world1" for "c1 put hello world1".
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "script/console/syntax/command.h"
#include "sim/world.h"

namespace orrery::script {

// Whether this is a client command (put, watch, poll, cancel, pause, ...).
bool is_submission(const CommandBody& body);
// Splits a flag's "a,b". Unlike split_list(), it keeps empty parts so that they can be rejected.
std::vector<std::string> comma_parts(std::string_view list);
// What -w, --hex and --print-value-only ask for.
client::PrintStyle style_of(const Arguments& arguments);
// An unnamed watch is given a name. Errors: an unknown member, watch or client.
// requires: is_submission(body)
Result<sim::Submit> submission_of(const CommandBody& body, const sim::World& world);
// Parses a line of a saved run, such as "c1 put hello world1".
Result<sim::Submit> parse_submission(std::string_view text, const sim::World& world);
// Parses the line of any action, including a client's submission.
Result<sim::Action> parse_any_action(std::string_view text, const sim::World& world);

}  // namespace orrery::script
