// Parses a line of shell syntax into pipelines, and each command's redirections. Nothing is expanded or run here.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "script/language/text/source_location.h"

namespace orrery::script {

// Where an output stream goes. Next is the next command of the pipeline, or else the terminal.
enum class Destination : std::uint8_t { Next, Terminal, Nowhere };
// When a pipeline runs, depending on the one before it: after ";", "&&" and "||".
enum class RunsIf : std::uint8_t { Always, Succeeded, Failed };

RunsIf runs_after(std::string_view sign);

struct PipelineStage {
  SourceLine command;               // its redirections are blanked out, so that columns stay
  std::optional<SourceLine> input;  // the word after <<<
  Destination output = Destination::Next;
  Destination errors = Destination::Terminal;
  std::optional<Error> refused;  // why a redirection to or from a file cannot be honored
};

struct Pipeline {
  RunsIf runs_if = RunsIf::Always;
  std::vector<PipelineStage> stages;  // never empty
};

// A trailing "&" stays at the end of its command.
// requires: here-documents are inlined (shell_input.h), and command substitutions are replaced
Result<std::vector<Pipeline>> pipelines_of(const SourceLine& line);

}  // namespace orrery::script
