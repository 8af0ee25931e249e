// TranscriptReader sorts the lines that reach any prompt into commands and pasted output, and removes a shell's
// prompts. A line that may be either is doubtful, and is never run. The terminal feeds it line by line, and paste.h
// feeds it whole texts.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "script/console/shell/pasted_output.h"
#include "script/language/text/source_location.h"

namespace orrery::script {

struct TranscriptEntry {
  enum class Kind : std::uint8_t { Command, Output, Doubtful };

  Kind kind = Kind::Command;
  SourceLine line;  // with its continuation lines. Any prompt has become "$ ", and columns stay
  bool has_prompt = false;
  bool resembles_command = false;  // of output and comments, which the user should then be told of
  std::string doubt = {};          // why it is doubtful, and what to do
  std::uint32_t continuations = 0;
  bool has_continuation_prompts = false;
  bool is_for_windows = false;  // its lines are rewritten for a POSIX shell

  // Whether the next line belongs to this one.
  bool is_unfinished() const;
  void add_line(std::string_view more);
  // On one line, and without the prompt.
  std::string bare_text() const;
};

// Why a line after a value that the paste has not stored is doubtful. A reader that knows the cluster may know better.
inline constexpr std::string_view kMayBeInValue =
    "this line may be output of the command before it, because that printed a value which the "
    "transcript has not put, and a value can have more lines; if it is a command, enter it again "
    "by itself, or paste the text without that output";

// Whether the line may begin a transcript, so that the lines after it should be read before it runs.
bool begins_transcript(std::string_view line);

class TranscriptReader {
 public:
  // Says that these lines are one paste, and come next. Otherwise the user may have typed any line.
  void begin_paste(std::span<const SourceLine> lines);
  void end_paste() { is_in_paste_ = is_hash_prompt_ = false; }

  TranscriptEntry take(SourceLine line);
  // The caller tells it what each command has turned out to be.
  PastedOutput& output() { return output_; }

 private:
  std::size_t length_of_prompt(std::string_view line) const;
  TranscriptEntry after_prompt(SourceLine line, std::size_t prompt) const;
  TranscriptEntry without_prompt(SourceLine line) const;
  bool is_surely_output(std::string_view line) const;

  PastedOutput output_;
  std::string prompt_;   // the last command's; empty = it had none
  std::string doubted_;  // the last line, if it may be inside a value. Entering it again runs it
  bool is_first_of_paste_ = false;
  bool is_in_paste_ = false;
  bool is_hash_prompt_ = false;  // in this paste, "# " is root's prompt
};

}  // namespace orrery::script
