// Translates shell input into the command language, so that examples from etcd's documentation and from bug reports can
// be pasted at the prompt. It handles variables, pipelines, redirections, here-documents and example host names, after
// transcript_reader.h has reduced any prompt to "$ ". Shell syntax that it cannot honor is an error that names it.
// Other lines pass through unchanged. Scripts are not translated, so "$" is literal in them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "script/console/shell/etcd_line.h"
#include "script/console/shell/pasted_results.h"
#include "script/console/shell/shell_command_translation.h"
#include "script/console/shell/shell_pipeline.h"
#include "script/console/shell/shell_substitution.h"
#include "script/language/text/source_location.h"

namespace orrery::script {

// One pipeline: a command of the command language, with what the shell does around it.
struct ShellCommand {
  std::optional<SourceLine> line = {};    // empty for echo and the like, whose output is `input`
  std::optional<std::string> input = {};  // standard input
  std::vector<SourceLine> filters = {};   // see pipe_filters.h
  Destination output = Destination::Next;
  Destination errors = Destination::Terminal;
  RunsIf runs_if = RunsIf::Always;
  int exit_status = 0;  // of a pipeline without a `line`

  bool prints_as_it_is() const { return filters.empty() && output != Destination::Nowhere; }
};

struct ShellLine {
  std::vector<ShellCommand> commands;
  std::vector<std::string> notes;    // tell the user how the line was interpreted
  bool prints_unknown_text = false;  // it ran a program that is left out here
};

// Whether a shell would run the command, so that its rules for quotes and escapes apply.
bool is_shell_command(std::string_view word);
// Whether the program cannot affect a cluster, as `cd` and `ls` cannot. A transcript's are left out.
bool is_irrelevant_program(std::string_view word);

class Shell {
 public:
  // Whether the line starts with a shell prompt, a variable or a program, or contains shell syntax.
  static bool is_for_shell(const SourceLine& line);
  // A line continues inside quotes and here-documents, and after a "\", "|" or "&&" at its end.
  static bool is_whole(const SourceLine& line);

  // The parts of a whole line that must be read and run one after the other (shell_substitution.h).
  static Result<std::vector<ListItem>> items_of(const SourceLine& line);

  // `members` is the cluster size. `empty_run` is set if the run has no steps, and counts the runs before it.
  // requires: the line is complete, or the input has ended
  Result<ShellLine> read(const SourceLine& line, std::uint32_t members,
                         std::optional<std::uint64_t> empty_run = {});
  // Like read(), for a later item of a list (shell_substitution.h), which is shell syntax whatever it begins with.
  Result<ShellLine> read_later_item(SourceLine line);
  // Like read(), for a line of a script, which has neither expansions nor operators.
  Result<ShellLine> read_literal(const SourceLine& line, std::uint32_t members);
  // Stores the output of a command substitution in a new variable, and returns a reference to it.
  std::string variable_with(std::string output);
  // Sets $?. Without a status, a line that uses it is refused.
  void take_status(std::optional<int> exit_status);

  // For a caller that applies no filters, and so need not refuse one that only reads its input.
  void skip_filters(bool skips) { skips_filters_ = skips; }

  // What the transcripts at this prompt have shown of a real cluster.
  PastedResults& results() { return results_; }
  // See PastedResults::finish().
  std::string finish_output(bool is_at_prompt) { return results_.finish(machines_, is_at_prompt); }

 private:
  bool uses_variable(const SourceLine& line) const;
  void use_cluster_size(std::uint32_t members);
  Result<ShellLine> read_pipelines(const SourceLine& line);
  Result<void> take(const Pipeline& pipeline, ShellLine& out);
  Result<void> take_stage(const PipelineStage& stage, ShellCommand& command, ShellLine& out);
  Result<void> take_input(const PipelineStage& stage, ShellCommand& command) const;
  Result<TranslatedCommand> translate(const SourceLine& line);

  Variables variables_;
  EtcdLines etcd_lines_;
  bool may_restart_ = false;  // the run has no steps, and the user has not configured its cluster
  bool skips_filters_ = false;
  ExampleHosts machines_{0};
  std::uint32_t members_ = 0;
  PastedResults results_;
};

}  // namespace orrery::script
