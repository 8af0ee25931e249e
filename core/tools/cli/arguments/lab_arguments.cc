// Defines the command-line options of `orrery lab` and of the commands for lab authors and teachers.
#include "cli/arguments/program_commands.h"
#include "cli/commands.h"

namespace orrery::cli {

namespace {

void add_lab_starter(ProgramCommands& all, CLI::App* command) {
  const auto [give, given] = all.add(
      "starter", hand_out,
      "Write a copy of a lab for students, with the solutions and answers removed", command);
  give->add_option("LAB", given.what, "A lab's number, name or directory")->required();
  give->add_option("TO", given.to, "Output directory or *.zip file")->required();
  give->add_option("--student", given.student,
                   "Student ID for which to write the lab. Each ID gets its own variant, in which "
                   "details such as key names differ");
  give->add_option(
      "--for", given.language,
      "Programming language of the starter code and instructions: python, go, rust, java, "
      "javascript or cpp. Applies to labs 21 to 28, in which students implement Raft");
  give->add_option(
      "--github", given.github,
      "Add a GitHub Actions workflow that grades each push. The value is the public repository "
      "from which the workflow downloads Orrery, as OWNER/NAME or OWNER/NAME@TAG");
  add_force_flag(give);
  give->footer(
      "example: orrery lab starter 1 for-students.zip\n         orrery lab starter 21 mine --for "
      "python");
}

}  // namespace

void add_lab_commands(ProgramCommands& all) {
  const auto [command, options] =
      all.add("lab", lab, "Work through a lab interactively, or list the labs");
  command->add_option("WHAT", options.what,
                      "A lab's number, name or directory, or a *.crank script");
  command
      ->add_option("--part", options.part,
                   "Number of the lab part to start at (default: the first)")
      ->check(CLI::PositiveNumber);
  command->add_option("--save", options.save,
                      "On exit, save the simulation run to this file (*.orrery)");
  command->add_option(
      "--record", options.record,
      "Keep your work in this file, instead of orrery/course.json in your user data directory");
  CLI::Option* const hand_in = command->add_option(
      "--hand-in", options.hand_in,
      "Write your work on the lab so far to this file, for your teacher, and exit");
  command
      ->add_option("--code", options.code,
                   "Your source file or your program's directory, which goes into the *.zip file "
                   "of --hand-in")
      ->needs(hand_in);
  command
      ->add_option(
          "--add", options.added,
          "Add the work in this record or submission to your own, such as work from the web app or "
          "another computer. May be repeated")
      ->allow_extra_args(false);
  command->add_option("--step", options.step,
                      "Replay your saved work on a lab part, up to this simulation step. Choose "
                      "the part with --part");
  command->add_option("--attempt", options.attempt,
                      "Which of your saved attempts at the lab part --step replays: 1 is the first "
                      "attempt (default: the latest)");
  command->add_option("--student", options.student,
                      "Your student ID. Each ID gets its own variant of the lab, in which details "
                      "such as key names differ");
  add_force_flag(command);
  command->footer("example: orrery lab 1 --part 3");

  const auto [check, checked] = all.add("check", check_labs,
                                        "Test the labs: each reference solution must get full "
                                        "points, and wrong answers must lose points",
                                        command);
  check->add_option("LAB", checked.labs, "Lab numbers, names or directories (default: all labs)");
  check->add_flag("--all", checked.all, "Check all labs");
  check->add_option("--variants", checked.variants,
                    "How many students' variants of each lab to check (default: 2)");
  check->add_flag("--faults", checked.faults,
                  "Also list the single faults that solve a task by themselves");
  check->footer("example: orrery lab check 1");

  const auto [fresh, name] = all.add(
      "new", new_lab, "Create a directory with a small example lab that you can edit", command);
  fresh->add_option("NAME", name, "Name of the new lab, such as lost-update")->required();
  fresh->footer("example: orrery lab new lost-update");

  add_lab_starter(all, command);
}

}  // namespace orrery::cli
