// The entry point of the `orrery` program parses the command line and runs the selected subcommand.
#include <algorithm>
#include <span>
#include <string>
#include <vector>

#include <CLI/CLI.hpp>

#include "base/allocator.h"
#include "base/assert.h"
#include "base/text.h"
#include "base/version_string.h"
#include "cli/arguments/program_commands.h"
#include "cli/commands.h"
#include "cli/files/file_commands.h"
#include "cli/fuzz/fuzz.h"
#include "cli/print.h"
#include "net/etcd/etcd.h"
#include "script/language/command.h"

namespace orrery::cli {

namespace {

constexpr const char* kStatus =
    "Exit status: 0 it holds; 1 it does not; 2 wrong use or unreadable input; 3 the budget ran "
    "out.";

void add_play(ProgramCommands& all) {
  const auto [command, options] =
      all.add("play", play, "plays a script or a lab and checks what it expects");
  command->add_option("WHAT", options.what, "a *.crank file, or a lab's number, name or folder")
      ->required();
  CLI::Option* part =
      command
          ->add_option(
              "--part", options.part,
              "builds the world of this part and hands you the crank, as `orrery lab` does")
          ->check(CLI::PositiveNumber);
  command->add_option("--save", options.save, "saves the run in this file");
  command->add_flag("--json", options.json, "one JSON object a line on stdout")->excludes(part);
  command->add_flag("--quiet", options.quiet, "prints only what clients print")->excludes(part);
  command
      ->add_flag("--strict", options.strict, "Fail even if expected output differs only in prose")
      ->excludes(part);
  command
      ->add_flag("--rewrite", options.rewrite,
                 "writes into the script what was printed, in place of what it expects")
      ->excludes(part);
  command->footer("example: orrery play labs/01-first-watch --save first.orrery");
}

// `program`: what stood behind `--`
void add_grade(ProgramCommands& all, const std::string& program) {
  const auto [command, options] = all.add(
      "grade", grade, "says what was done in a lab: points for each part, and why one is missing");
  options.program = program;
  command->add_option("LAB", options.what, "a lab's number, name or folder")->required();
  command->add_option("FILE", options.files,
                      "records that `orrery lab --record` has written, otherwise your own; or the "
                      "function that you wrote (vote.cc)");
  command->add_flag("--json", options.json, "one JSON object a record on stdout");
  command->add_option("--student", options.student,
                      "in the worlds of this student; otherwise of whom the record names");
  command->add_option("--class", options.folder,
                      "all that is in this folder or archive, as a learning platform hands it out");
  command->add_option("--csv", options.csv, "with --class: the table for a spreadsheet");
  command->add_option("--html", options.html,
                      "with --class: the table for a browser, with reasons");
  command->add_option("--moodle", options.moodle, "with --class: the points for Moodle to import");
  command->add_option("--canvas", options.canvas, "with --class: the points for Canvas to import");
  command->add_option(
      "--feedback", options.feedback,
      "with --class: a page for each student, in a folder or a file *.zip to upload");
  command->add_flag(
      "--whole", options.whole,
      "with --feedback: each run's cluster is in its page, which needs no other file (3 MB)");
  command->add_option(
      "--see", options.see,
      "opens the run that shows this lost point, with your function in the cluster");
  command->add_option("--save", options.save, "a folder for the runs that show lost points");
  command->add_option("--build", options.build,
                      "the folder of a finished build for your function; otherwise this program's");
  command->add_option("--page", options.page,
                      "with --save: the build of `labs/page`, whose core gets your function, too");
  command->footer(
      "example: orrery grade first-watch\n"
      "         orrery grade voting vote.cc\n"
      "         orrery grade 22 -- python3 node.py");
}

void add_ask(ProgramCommands& all) {
  const auto [command, options] =
      all.add("ask", ask,
              "questions about etcd, each answered by a cluster that plays; without one, the list");
  command->add_option("QUESTION", options, "its number, its name, or words that occur in it");
  command->footer("example: orrery ask two leaders");
}

void add_console(ProgramCommands& all) {
  const auto [command, options] = all.add("console", console, "the command language, line by line");
  command->add_option("WHAT", options, "a script, a lab or a saved run (*.orrery) to begin with");
  command->footer(
      "example: orrery console labs/01-first-watch\n"
      "         echo 'put hello world1' | orrery console");
}

void add_replay(ProgramCommands& all) {
  const auto [command, options] =
      all.add("replay", replay, "performs saved runs anew and compares every digest");
  command->add_option("FILE", options.files, "*.orrery files")->required();
  command->add_flag("--json", options.json, "one JSON object a file on stdout");
  command->add_flag("--checks", options.checks,
                    "looks at every claim after every step; one that is broken is status 1");
  command->footer("example: orrery replay first.orrery");
}

void add_raft_script(ProgramCommands& all) {
  const auto [command, options] =
      all.add("raft-script", raft_script, "runs scripts of etcd-io/raft and compares every answer");
  command->add_option("FILE", options.files, "*.txt files")->required();
  command->add_flag("--rewrite", options.rewrite, "writes our answers in place of the expected");
  command->footer("example: orrery raft-script campaign.txt");
}

void add_sweep(ProgramCommands& all) {
  const auto [command, options] =
      all.add("sweep", sweep,
              "plays a script and, after each of its steps, stops all machines dead and looks "
              "whether the members recover with every acknowledged write");
  command->add_option("WHAT", options.what, "a *.crank file, or a lab's number, name or folder")
      ->required();
  command->add_option("--from", options.from, "the first step to crash at");
  command->add_option("--every", options.every, "then every so many steps");
  command->add_flag("--json", options.json, "one JSON object a finding on stdout");
  command->footer("example: orrery sweep tests/golden/storage/sweep.crank --every 10");
}

void add_bugs(ProgramCommands& all) {
  const auto [command, options] =
      all.add("quirks", bugs,
              "lists the defects that etcd had, each a switch: issue, releases, claim it breaks");
  command->add_option("NAME", options.name, "one of them, or a preset");
  command->add_option("--page", options.page,
                      "prints the museum's page instead, from the scripts in this folder");
  command->add_flag("--json", options.json, "one JSON object a line on stdout");
  command->footer("example: orrery quirks auth_ops_skip_ci_save");
}

void add_symptoms(ProgramCommands& all) {
  const auto [command, options] =
      all.add("symptoms", symptoms,
              "asks what you see in your cluster, names the defects of etcd's that look like "
              "it, and plays them");
  command->add_option("--seen", options.seen, "what is seen: a word or a number of the list");
  command->add_option("--release", options.release, "of etcd: v3.5.9");
  command->add_option("--members", options.members, "how many");
  command->add_option("--restarted", options.restarted, "yes or no: a member, before it began");
  command->add_option("--auth", options.auth, "yes or no: users have to authenticate");
  command->add_option("--compacted", options.compacted, "yes or no: the store, now and then");
  command->add_flag("--json", options.json, "one JSON object a defect on stdout; asks nothing");
  command->footer("example: orrery symptoms --seen differ --release v3.4.21 --auth yes");
}

void add_share(ProgramCommands& all) {
  const auto [command, options] =
      all.add("share", share,
              "writes a run as one HTML page in which its cluster lives, with its story as text");
  command->add_option("RUN", options.what, "a saved run (*.orrery), a script or a lab")->required();
  command->add_option("--page", options.page, "the file to write; otherwise the run's name.html");
  command->add_option("--title", options.title, "what the page is called; otherwise as the run");
  command->add_option(
      "--at", options.at,
      "the step at which it opens; otherwise the one that broke a claim, or the last");
  command->add_flag("--text", options.text,
                    "the story as text, without a cluster that lives in it");
  command->add_flag("--without-values", options.without_values,
                    "other keys, values and names in their place, as long and in the same order");
  command->footer("example: orrery share found/RevMonotone-seed1.orrery");
}

void add_fuzz(ProgramCommands& all) {
  const auto [command, options] = all.add(
      "hunt", fuzz_seeds,
      "plays random schedules, seed after seed, looks at every claim after every step, and stops "
      "at the first that breaks");
  fuzz::FuzzOptions& world = options.options;
  command->add_option("--quirk", world.bugs, "defects that every member has: orrery quirks");
  command->add_option("--preset", world.preset, "a release with the defects it had");
  command->add_option("--as", world.release, "a release without its defects");
  command->add_option("--members", world.members, "how many; otherwise one or three, by the seed");
  command->add_option(
      "--program", world.program,
      "what starts members of your own: \"python3 node.py\"; a seed then has 600 steps");
  command->add_option(
      "--only", options.only,
      "what may happen beside reads and writes, all the time: crashes, cuts, stalls, "
      "delays, clocks, favours, compactions, watches, roles, passwords, leases, "
      "members, leaders, defrags; all; none. Otherwise a choice of these that changes");
  command->add_option("--claim", options.invariants,
                      "a condition of your own that is to hold always");
  command->add_option("--breaks", world.invariants.alone,
                      "the claim that is to break: another one ends no run");
  command->add_option("--seeds", options.seeds, "A..B");
  command->add_option("--workers", options.workers, "how many processes share the seeds");
  command->add_option("--budget", world.budget, "steps for each seed");
  command->add_option("--save", options.save, "a folder for the run that breaks a claim");
  command->add_flag("--shrink", options.shrink,
                    "looks for a shorter run that breaks the same claim and writes it as a script");
  command->add_option("--patience", options.time_limit,
                      "how many seconds --shrink may take for each run; otherwise 26");
  command->add_flag("--all", options.all, "goes on with the next seed after a violation");
  command->add_flag("--json", options.json, "one JSON object a line on stdout");
  command->add_option("--shard", options.shard,
                      "K/N: only every Nth seed, from the Kth on, so that N programs share them");
  command->add_option(
      "--client", options.client,
      "a program that uses the cluster in ETCDCTL_ENDPOINTS and prints its history: runs "
      "it again and again with another fault at its writes, until no order fits");
  command->add_option("--merge", options.merge,
                      "sums up what several hunts have written with --json, and hunts nothing");
  command->footer("example: orrery hunt --quirk auth_ops_skip_ci_save --seeds 1..5 --save found");
}

// Started under the name `etcd` the program is the command.
std::vector<std::string> words_of(int argc, char** argv) {
  std::vector<std::string> out(argv, argv + argc);
  const std::string program = out.empty() ? "" : out.front().substr(out.front().rfind('/') + 1);
  if (!out.empty()) out.erase(out.begin());
  if (program == "etcd") out.insert(out.begin(), "etcd");
  return out;
}

// Is the lab among these words of `grade`? Each option but the flags has a value behind it.
bool names_lab(std::span<const std::string> words) {
  for (std::size_t i = 1; i < words.size(); ++i) {
    if (!words[i].starts_with("-")) return true;
    const bool is_flag = words[i] == "--json" || words[i] == "--whole";
    if (!is_flag && words[i].find('=') == std::string::npos) ++i;
  }
  return false;
}

// What stands behind `--` starts a program: grade 22 -- python3 node.py. Without a lab before it, it's the lab.
std::string take_program(std::vector<std::string>& words) {
  const auto dashes = std::ranges::find(words, "--");
  if (words.empty() || words.front() != "grade" || dashes == words.end()) return {};
  if (!names_lab({words.begin(), dashes})) return {};
  std::string out;
  for (auto word = dashes + 1; word != words.end(); ++word) {
    out += (out.empty() ? "" : " ") + lang::word_text(*word);
  }
  words.erase(dashes, words.end());
  return out;
}

int run(int argc, char** argv) {
  std::vector<std::string> words = words_of(argc, argv);
  // Its flags are Go's, which CLI11 cannot read.
  if (!words.empty() && words.front() == "etcd") return etcd::run({words.begin() + 1, words.end()});
  // Its words are those of the program that it becomes.
  if (!words.empty() && words.front() == "classroom")
    return classroom({words.begin() + 1, words.end()});
  CLI::App app{"Orrery: an etcd cluster that you crank by hand, one atomic step at a time.",
               "orrery"};
  app.require_subcommand(1);
  app.set_version_flag("--version", text("orrery {}", release()));
  app.footer(std::string("example: orrery play labs/01-first-watch\n") + kStatus);
  ProgramCommands all(app);
  add_play(all);
  add_lab_commands(all);
  add_grade(all, take_program(words));
  add_ask(all);
  add_console(all);
  add_replay(all);
  add_raft_script(all);
  add_sweep(all);
  add_fuzz(all);
  add_bugs(all);
  add_share(all);
  add_symptoms(all);
  add_storage_commands(all);
  add_serve_commands(all);
  app.add_subcommand(
      "classroom",
      "serves a class: a cluster in each student's browser, and a page for the teacher");
  app.add_subcommand("etcd", "as the program etcd: its flags, its ETCD_ variables, what it prints");
  try {
    std::ranges::reverse(words);
    app.parse(words);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? kHolds : kWrongUse;
  }
  return all.run();
}

}  // namespace

}  // namespace orrery::cli

int main(int argc, char** argv) {
  orrery::ask_for_large_pages();
  orrery::say_when_memory_ends();
  try {
    return orrery::cli::run(argc, argv);
  } catch (const std::exception& error) {
    orrery::cli::err(std::string("orrery: a defect of Orrery's own: ") + error.what() + "\n");
    return 70;
  }
}
