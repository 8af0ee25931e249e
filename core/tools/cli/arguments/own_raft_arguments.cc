// Defines the arguments of the subcommands that work on a run of the user's own Raft.
#include "cli/arguments/program_commands.h"
#include "cli/own_raft/own_raft_commands.h"
#include "cli/trust.h"

namespace orrery::cli {

namespace {

void add_rerun(ProgramCommands& all) {
  const auto [command, options] = all.add(
      "rerun", rerun,
      "Replay a saved run against your edited Raft program\nRepeats the run's faults and schedule, "
      "and says whether the violation is gone and\nwhich step differs first.");
  command->add_option("RUN", options.run, "A saved run of your program (*.orrery)")->required();
  command->add_option("--save", options.save, "Save both runs to this file, as two branches");
  command->add_flag("--trust", options.trust, kTrustHelp);
  add_force_flag(command);
  command->footer("example: orrery rerun failure.orrery");
}

void add_debug(ProgramCommands& all) {
  const auto [command, options] = all.add(
      "debug", debug,
      "Stop your Raft program in a debugger, at one step of a saved run\nThe program gets that "
      "member's recorded events. It has no time limit and no sandbox.");
  command->add_option("RUN", options.run, "A saved run of your program (*.orrery)")->required();
  command->add_option("COMMAND", options.command,
                      "After --: the command to debug, if it is not the one in the run");
  command
      ->add_option("--step", options.step,
                   "Stop in the handler of this step's event (default: the run's last event)")
      ->check(CLI::PositiveNumber);
  command
      ->add_option("--with", options.debugger,
                   "The debugger: pdb, gdb, dlv or node (default: the one that fits the program)")
      ->check(CLI::IsMember({"pdb", "gdb", "dlv", "node"}));
  command->add_option("--at", options.at, "Stop at this FILE:LINE in that step instead");
  command->add_option("--events", options.events,
                      "Start no debugger, and write the member's events to this file");
  command->add_flag("--trust", options.trust, kTrustHelp);
  add_force_flag(command);
  command->footer("example: orrery debug failure.orrery --step 212");
}

}  // namespace

void add_own_raft_commands(ProgramCommands& all) {
  add_rerun(all);
  add_debug(all);
}

}  // namespace orrery::cli
