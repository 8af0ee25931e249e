// A transcript's output is evidence of what a real cluster did. PastedResults keeps each command's output as a line
// `expect pasted "..."`, and finds the IDs and revisions in it. Where a later command has one, it gets a reference to
// the simulator's own (language/text/result_reference.h).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "script/console/shell/shell_command_translation.h"
#include "script/console/syntax/command.h"
#include "script/console/syntax/request_parts.h"

namespace orrery::script {

class PastedResults {
 public:
  // Called for each command, before it runs. `shows_output` says that it follows a shell's prompt, and that what it
  // prints goes to the terminal as it is.
  void take_command(CommandBody& command, bool shows_output);
  void take_output(std::string_view line);
  // Called at the end of the output. Returns its `expect pasted` line, or nothing if it is no evidence.
  // `is_at_prompt` says that a prompt follows, which shows that there is no more.
  std::string finish(ExampleHosts& machines, bool is_at_prompt);

 private:
  void refer_to_results(PlainCommand& command) const;
  std::string name_result(PlainCommand& command);
  void find_numbers(const std::string& output);
  void find_members(ExampleHosts& machines);

  ForeignIds ids_;
  std::map<std::int64_t, std::string> revisions_;  // each with the name of its request
  std::map<std::string, std::size_t> names_;       // how many of each kind were given
  bool has_seen_output_ = false;
  bool has_watches_ = false;

  // -- of the last line that had a command
  std::size_t commands_ = 0;
  std::optional<PlainCommand> last_;  // nothing unless its output may follow
  std::string name_;
  std::vector<std::string> output_;
};

// For the first line that `etcd --version` prints, a note that says how to get that release. Otherwise empty.
std::string note_on_release(std::string_view output_line);
bool is_pasted_result(std::string_view line);
// Whether the simulator's output says the same, apart from IDs, revisions, times and the client's log.
// With `only_outcome`, all that counts is whether it is an error.
bool agrees_with_pasted(std::string_view printed, std::string_view pasted, bool only_outcome);

}  // namespace orrery::script
