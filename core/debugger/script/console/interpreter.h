// Interpreter executes commands. Users, scripts and tests all drive the simulator through it.
//
// It finds a command's handler in the command table, and runs nested lines. A client call runs the default schedule
// until its response arrives, unless the line ends in "&". It is the last of three layers, of which each knows only
// those before it: DebuggedRun holds the run, RunStepper performs actions on it, and Interpreter turns commands into
// actions. A function should take the lowest layer that it needs.
//   in: interpreter.cc, interpret_client.cc (etcdctl's commands). The other commands are in commands/.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "script/console/run_stepper.h"
#include "script/console/syntax/command.h"
#include "script/console/syntax/completion.h"
#include "script/labs/lab_mode.h"

namespace orrery::explain {
class ScenarioReplays;
}  // namespace orrery::explain

namespace orrery::script {

class LineSession;  // debugger/line_session.h

class Interpreter : public RunStepper, public LabMode {
 public:
  // Defined out of line, so that the members' constructors are compiled only once.
  Interpreter();
  explicit Interpreter(sim::Timeline timeline);
  Interpreter(const Interpreter& other);
  Interpreter(Interpreter&& other) noexcept;
  Interpreter& operator=(const Interpreter& other);
  Interpreter& operator=(Interpreter&& other) noexcept;
  ~Interpreter();

  // A ContractViolation is a bug in Orrery. The timeline has then restored the world to before the step.
  Outcome execute(const Command& command);
  // The same, recording `line` as the command's text.
  Outcome execute(const Command& command, std::string line);

  // Completes `load n1 FOLDER` by giving the member the disk and starting it.
  Outcome install(const LoadMember& load, const disk::Disk& disk);
  // Completes `snapshot restore` with the contents of the file. commands/snapshot_restore.cc
  Outcome restore(const RestoreSnapshot& request, BytesView file);

  // Starts over with the default cluster, and gives it and those of later `cluster` commands this server model. It is
  // for replaying the lines of a lab record that an older Orrery saved.
  void use_model(std::uint32_t model);
  // Returns the names for tab completion. completion_names.cc
  CompletionNames names() const;
  // Where the user is in the code. The console and the Source layout share it, and it is no part of the run.
  LineSession& lines() const;

  // For `why` and `without`. The session keeps the run's lines, so only it can play them again.
  using ScenarioSource = std::function<std::shared_ptr<explain::ScenarioReplays>()>;
  void set_scenario_source(ScenarioSource source) { scenario_source_ = std::move(source); }
  // Null if the run has no lines to play.
  std::shared_ptr<explain::ScenarioReplays> scenario_replays() const {
    return scenario_source_ ? scenario_source_() : nullptr;
  }

  // -- for command handlers, and valid only during execute()
  // Each iteration is a separate line in the timeline, with % replaced by the iteration number.
  Result<void> repeat(std::uint64_t count, const Capture& line);
  // Records the line normally, but prints only its errors.
  Result<void> quietly(const Capture& line);
  // Runs a line that a command has generated, records it as a line of its own, and discards what it prints.
  Result<void> run_line(std::string line);
  // Runs one part of a composite command and records it as `line`. A client command goes straight to begin().
  Result<void> run_command(const PlainCommand& command, std::string line);
  // Executes a client command and, by default, steps until the response arrives.
  // requires: the command's row has a `begin` function
  Result<void> begin(const PlainCommand& command);

 private:
  // -- commands/session.cc
  Result<void> act(const Cluster& cluster);

  // -- interpreter.cc
  Result<void> act(const Say& written);
  Result<void> act(const Ask& written);
  Result<void> act(const PlainCommand& command);
  Result<void> run_row(const PlainCommand& command);
  Result<void> carry_out(const CommandBody& typed);
  Result<void> perform_line(const Capture& at, std::string line);
  Result<void> start_from(const LoadMember& load, const disk::Disk& disk);

  // -- interpret_client.cc
  Result<void> await_client(const client::ClientCommand& command);
  Result<void> await_answer();

  ScenarioSource scenario_source_;
  mutable std::shared_ptr<LineSession> lines_;
  std::uint32_t model_ = server::kServerModel;
};

}  // namespace orrery::script
