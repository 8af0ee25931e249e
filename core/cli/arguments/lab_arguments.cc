// Defines the command-line options of `orrery lab` and of the commands for lab authors and teachers.
#include "cli/arguments/program_commands.h"
#include "cli/commands.h"

namespace orrery::cli {

void add_lab_commands(ProgramCommands& all) {
  const auto [command, options] = all.add(
      "lab", lab, "a part of a lab with the crank in your hands; without a lab the list of them");
  command->add_option("WHAT", options.what, "a lab's number, name or folder, or a *.crank file");
  command->add_option("--part", options.part, "which part, otherwise the first")
      ->check(CLI::PositiveNumber);
  command->add_option("--save", options.save, "saves the run in this file when you end");
  command->add_option(
      "--record", options.record,
      "keeps what you type in this file, for `orrery grade`; at a terminal it is kept "
      "anyway");
  command->add_option("--step", options.step,
                      "plays what the record has of this part, and goes to this step");
  command->add_option("--attempt", options.attempt,
                      "with --step: which attempt at the part, otherwise the latest");
  command->add_option("--student", options.student,
                      "who you are: your worlds differ from others', your tasks don't");
  command->footer("example: orrery lab first-watch --part 3");

  const auto [check, checked] =
      all.add("check", check_labs,
              "plays labs, solves them by their own way, and tries wrong answers", command);
  check->add_option("LAB", checked.labs, "numbers, names or folders; none = all");
  check->add_flag("--all", checked.all, "all there are");
  check->footer("example: orrery lab check 1");

  const auto [fresh, name] =
      all.add("new", new_lab, "makes a folder with a small lab that works", command);
  fresh->add_option("NAME", name, "lost-update")->required();
  fresh->footer("example: orrery lab new lost-update");

  const auto [give, given] = all.add(
      "hand-out", hand_out, "writes what a student gets of a lab: no key, no answers", command);
  give->add_option("LAB", given.what, "a lab's number, name or folder")->required();
  give->add_option("TO", given.to, "a folder, or a file *.zip")->required();
  give->add_option("--student", given.student, "in the worlds of this student");
  give->add_option("--for", given.language,
                   "of lab 21: the smallest member in this language (python, go, rust, java, "
                   "javascript, cpp), and how to go on");
  give->footer(
      "example: orrery lab hand-out 1 for-students.zip\n"
      "         orrery lab hand-out 21 mine --for python");
}

}  // namespace orrery::cli
