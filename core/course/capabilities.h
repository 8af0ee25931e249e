// Capabilities says what commands may do outside the simulator: start programs, read files, write files and listen on a
// port. A FileSession has none until its caller grants some, and it is the only place that enforces them, because the
// interpreter itself can reach nothing outside the simulator.
//
// Grading, exporting, sharing and opening grant none. Typed commands and played scripts get of_user().
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>

namespace orrery::course {

// Asks the user whether the program that a file names may be started.
struct ProgramPrompt {
  bool (*approves)(void* whose,
                   const std::string& program) = nullptr;  // null if there is no user to ask
  void* whose = nullptr;
};

struct Capabilities {
  // Which external nodes (cluster --program) may be started. Each level includes the ones before it.
  enum class Programs : std::uint8_t {
    None,
    Approved,  // one that the user has started in this directory before, or approves at the prompt
    Named,     // one that the command itself names
    Any,       // one that a loaded file names, without asking
  };

  Programs programs = Programs::None;
  // Without this, a script reads only what belongs to it (script_files.h).
  bool reads_files = false;
  // Without this, what a script writes goes to a temporary directory, from which it can load it again.
  bool writes_files = false;
  bool listens = false;
  ProgramPrompt prompt = {};

  static Capabilities of_user(ProgramPrompt asking = {}) {
    return {.programs = Programs::Named,
            .reads_files = true,
            .writes_files = true,
            .listens = true,
            .prompt = asking};
  }

  // For --trust, which extends the user's capabilities to every file that is opened.
  static Capabilities all() {
    Capabilities out = of_user();
    out.programs = Programs::Any;
    return out;
  }

  // What a script gets that is opened by a command with these capabilities.
  Capabilities for_opened_file() const {
    if (programs == Programs::Any) return *this;
    return {.programs = std::min(programs, Programs::Approved), .prompt = prompt};
  }
};

}  // namespace orrery::course
