// Registers the subcommands of `orrery` with CLI11, each with its options and handler.
//   in: lab_arguments.cc, storage_arguments.cc, serve_arguments.cc
#pragma once

#include <functional>
#include <memory>
#include <ranges>
#include <string>
#include <utility>
#include <vector>

#include <CLI/CLI.hpp>

#include "cli/print.h"
#include "cli/trust.h"

namespace orrery::cli {

class ProgramCommands {
 public:
  // requires: `app` outlives this object
  explicit ProgramCommands(CLI::App& app) : app_(app) {}

  CLI::App& app() { return app_; }

  // Adds a subcommand and returns the options object to parse into. A null `above` makes it a top-level subcommand.
  template <class Options>
  std::pair<CLI::App*, Options&> add(const std::string& name, int (*act)(const Options&),
                                     const std::string& help, CLI::App* above = nullptr) {
    CLI::App* const command = (above == nullptr ? &app_ : above)->add_subcommand(name, help);
    const auto options = std::make_shared<Options>();
    acts_.emplace_back(command, [act, options] { return act(*options); });
    return {command, *options};
  }

  // Runs the parsed subcommand and returns its exit status. For `lab check`, `check` wins because it was added later.
  int run() const {
    for (const auto& [command, act] : acts_ | std::views::reverse) {
      if (command->parsed()) return act();
    }
    return kHolds;
  }

 private:
  CLI::App& app_;
  std::vector<std::pair<CLI::App*, std::function<int()>>> acts_;
};

// Adds --force to a subcommand that writes files.
inline void add_force_flag(CLI::App* command) {
  command->add_flag_callback("--force", allow_replacing_files, kForceHelp);
}

// Adds `lab` and the subcommands for lab authors and teachers.
void add_lab_commands(ProgramCommands& all);
// Adds open, dump-logs, dump-db, diff-db, check-db, check-history, export, join and snapshot.
void add_storage_commands(ProgramCommands& all);
// Adds rerun and debug.
void add_own_raft_commands(ProgramCommands& all);
// Adds serve, monitor and mirror-script.
void add_serve_commands(ProgramCommands& all);

}  // namespace orrery::cli
