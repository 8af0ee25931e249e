// Capabilities says what commands may do outside the simulator: start programs, read files, write files and listen on a
// port. They keep a script or saved run from another person from harming the user who opens it.
//
// FileSession (file_session.h) wraps the interpreter, which itself can reach nothing outside the simulator, so it is
// the only place that enforces them. It has none until its caller grants some.
//
// Grading, exporting, sharing and opening a file grant none.
// Commands that the user types get of_user(), and scripts that the user asks to play get its for_played_script().
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <string>
#include <utility>

#include "base/result.h"
#include "platform/output_file.h"
#include "sim/config.h"

namespace orrery::course {

// Asks the user whether the program that a file names may be started. Empty if there is no user to ask.
using ProgramPrompt = std::function<bool(const std::string& program)>;

struct Capabilities {
  // Which external nodes (cluster --program) may be started. Each level includes the ones before it.
  enum class Programs : std::uint8_t {
    None,
    Asked,     // one that the user approves at the prompt
    Approved,  // one that the user has started in this directory before, or approves at the prompt
    Named,     // one that the command itself names
    Any,       // one that a loaded file names, without user_prompt
  };

  Programs programs = Programs::None;
  // Without this, a script reads only what belongs to it (script_files.h).
  bool reads_files = false;
  // Without this, what a script writes goes to a temporary directory, from which it can load it again.
  bool writes_files = false;
  // Whether `listen` may open a port for external clients.
  bool listens = false;
  // With this, it reads and writes only below the script's folder and the working directory, and replaces no file.
  bool stays_near = false;
  // --force: a file may be replaced although its ending does not fit, or although only a script has named it.
  bool replaces_files = false;
  ProgramPrompt prompt = {};
  // Asks the user a question about a file, and returns whether the answer is yes. Empty if there is no user to ask.
  std::function<bool(const std::string& question)> confirms = {};
  // Compiles the student's function that a saved run holds (function_grader/bridge/runner.h); null if there is no
  // compiler. The function then needs the same approval as a program.
  Result<sim::SharedFunction> (*build_function)(const std::string& path,
                                                const std::string& source) = nullptr;

  // What the user's own commands may do.
  static Capabilities of_user(ProgramPrompt user_prompt = {}) {
    return {.programs = Programs::Named,
            .reads_files = true,
            .writes_files = true,
            .listens = true,
            .prompt = std::move(user_prompt)};
  }

  // For --trust, which extends the user's capabilities to every file that is opened.
  static Capabilities all() {
    Capabilities out = of_user();
    out.programs = Programs::Any;
    return out;
  }

  // What a script gets that is played or included by a command with these capabilities.
  Capabilities for_played_script() const {
    if (programs == Programs::Any) return *this;
    Capabilities out = *this;
    out.programs = std::min(programs, Programs::Asked);
    out.listens = false;
    out.stays_near = true;
    return out;
  }

  bool user_confirms(const std::string& question) const { return confirms && confirms(question); }

  // What these capabilities allow the replacement rule to do.
  platform::Consent consent() const { return {.is_given = replaces_files, .confirms = confirms}; }

  // What a script gets that is opened by a command with these capabilities.
  Capabilities for_opened_file() const {
    if (programs == Programs::Any) return *this;
    return {.programs = std::min(programs, Programs::Approved),
            .prompt = prompt,
            .build_function = build_function};
  }
};

}  // namespace orrery::course
