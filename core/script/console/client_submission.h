// Submission: between a client's command as text and as an action of the world.
//   used by: interpreter (performs it), run_file.h (reads it back from a saved run)    uses: command_table.h, sim
//   ideas:   a row's function says what is begun (command_table.h: begin); here it learns whom it asks. The line that travels
//            with it is the command without its client: "put hello world1" of "c1 put hello world1".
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
