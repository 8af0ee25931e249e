// The entry point of the `orrery` program parses the command line and runs the selected subcommand.
#include <algorithm>
#include <span>
#include <string>
#include <vector>

#include <CLI/CLI.hpp>

#include "base/allocator.h"
#include "base/assert.h"
#include "base/orrery_version.h"
#include "base/text.h"
#include "cli/arguments/help_format.h"
#include "cli/arguments/program_commands.h"
#include "cli/commands.h"
#include "cli/files/file_commands.h"
#include "cli/fuzz/fuzz.h"
#include "cli/print.h"
#include "cli/trust.h"
#include "platform/interrupt.h"
#include "platform/sandbox/filesystem_jail.h"
#include "script/console/syntax/command.h"
#include "script/language/expression/cancellation.h"
#include "serve/etcd/etcd.h"
#include "sim/students_code.h"

namespace orrery::cli {

namespace {

constexpr const char* kStatus =
    "Exit status: 0 success; 1 a check failed; 2 usage, input or output error; 3 some checks could "
    "not be completed.";

void add_play(ProgramCommands& all) {
  const auto [command, options] =
      all.add("play", play, "Run a script or a lab and check its `expect` assertions");
  command
      ->add_option("WHAT", options.what,
                   "An Orrery script (*.crank); a lab's number, name or directory; or a bug's name "
                   "or etcd issue number")
      ->required();
  CLI::Option* part = command
                          ->add_option("--part", options.part,
                                       "Instead of running the whole lab, start the part with this "
                                       "number interactively, as `orrery lab` does")
                          ->check(CLI::PositiveNumber);
  command->add_option(
      "--save", options.save,
      "Save the simulation run to this file (*.orrery), so that it can be replayed");
  command->add_flag("--json", options.json, "Print one JSON object per line")->excludes(part);
  command
      ->add_flag("--quiet", options.quiet,
                 "Print only the output and errors of the script's commands. Omit the narration "
                 "(the sentences that describe each event)")
      ->excludes(part);
  command
      ->add_flag("--strict", options.strict,
                 "Require the output to match the script's expected output exactly. Without this "
                 "option, event descriptions, help text and error messages may be worded "
                 "differently, and step numbers and times may have moved")
      ->excludes(part);
  command
      ->add_flag("--rewrite", options.rewrite,
                 "Update the script file: replace its expected output with the actual output")
      ->excludes(part, "--save");
  command->add_flag("--trust", options.trust, kTrustHelp);
  add_force_flag(command);
  command->footer("example: orrery play labs/01-first-watch --save first.orrery");
}

void add_grade_outputs(CLI::App* command, GradeOptions& options) {
  command->add_option("--csv", options.csv,
                      "With --class: write all students' grades to this CSV file");
  command->add_option("--html", options.html,
                      "With --class: write an HTML report that explains each grade");
  command->add_option(
      "--roster", options.roster,
      "With --class: a list of the students, so that those who submitted nothing get a row too");
  command
      ->add_option("--roster-encoding", options.roster_encoding,
                   "The roster's encoding, such as WINDOWS-1252 or GBK (default: UTF-8)")
      ->needs("--roster");
  command->add_option("--moodle", options.moodle,
                      "With --class: write a grade file to import into Moodle");
  command->add_option("--canvas", options.canvas,
                      "With --class: write a grade file to import into Canvas");
  command->add_option(
      "--feedback", options.feedback,
      "With --class: write a feedback page per student to this directory or *.zip file");
  command->add_flag("--whole", options.whole,
                    "With --feedback: embed the simulator in each page, so that students can "
                    "replay their runs (3 MB per page)");
  command
      ->add_option("--gradescope", options.gradescope,
                   "Write the grade to this file in Gradescope's format. All FILE arguments count "
                   "as one student's submission")
      ->expected(0, 1)
      ->default_str("results.json")
      ->excludes("--json", "--class");
  command
      ->add_option("--junit", options.junit,
                   "Write the grading results to this file as JUnit XML (also works with --class)")
      ->excludes("--json");
  command
      ->add_option("--count", options.count,
                   "What to grade if the lab includes a programming exercise: `record` (the "
                   "commands that the student typed), `code` (the student's source code) or `both` "
                   "(default: everything submitted)")
      ->check(CLI::IsMember({"record", "code", "both"}))
      ->excludes("--json");
  command
      ->add_option(
          "--credit", options.credit,
          "Which answers to a lab's questions earn points: `right` ones, or `any`, so that a wrong "
          "prediction costs nothing (default: `right`, or the setting of a classroom's folder)")
      ->check(CLI::IsMember({"right", "any"}));
  for (const char* name : {"--csv", "--html", "--moodle", "--canvas", "--feedback"})
    command->get_option(name)->needs("--class");
  // Only the class server passes this.
  command->add_option("--code-scores", options.code_scores)->group("");
}

// `program`: what stood behind `--`
void add_grade(ProgramCommands& all, const std::string& program) {
  const auto [command, options] =
      all.add("grade", grade, "Grade a lab and explain any lost points");
  options.program = program;
  command
      ->add_option("LAB", options.what,
                   "A lab's number, name or directory. With --class also `all`, or labs and tracks "
                   "separated by commas, for one gradebook")
      ->required();
  command->add_option("FILE", options.files,
                      "Files to grade: commands saved by `orrery lab --record`, or source code "
                      "such as vote.cc (default: your automatically saved lab session)");
  command->add_flag("--json", options.json, "Print one JSON object per graded file");
  command->add_option("--student", options.student,
                      "Student ID (default: the ID in the submitted file). Each student gets a "
                      "different variant of the lab, and the ID selects the variant to grade");
  command->add_option("--class", options.folder,
                      "Grade every submission in this directory or archive, such as a download "
                      "from Moodle or Canvas");
  add_grade_outputs(command, options);
  command->add_option("--see", options.see,
                      "Number of a failed check in the grade report. Opens the console on the "
                      "simulation run in which your code failed that check. A C++ function first "
                      "runs under AddressSanitizer");
  command->add_option("--save", options.save,
                      "Directory in which to save one simulation run for each failed check");
  command->add_option("--build", options.build,
                      "Orrery build directory to use when compiling submitted C++ code (default: "
                      "the directory where `orrery` was built)");
  command->add_option(
      "--page", options.page,
      "With --save: also compile Orrery and the submitted code to WebAssembly (orrery.wasm), so "
      "that the saved runs can be replayed in a browser. The value is the WebAssembly build "
      "directory, build/page; run the script `labs/page` to create it");
  command->add_flag_callback("--allow-unconfined", platform::allow_unconfined,
                             "Run submitted code even if the kernel lacks the Landlock sandbox; "
                             "the code can then access your files");
  add_force_flag(command);
  command->footer(
      "example: orrery grade 1\n"
      "         orrery grade 3 vote.cc\n"
      "         orrery grade 22 -- python3 node.py");
}

void add_ask(ProgramCommands& all) {
  const auto [command, options] =
      all.add("ask", ask,
              "Answer a common question about etcd with a simulation\nIf you omit QUESTION, lists "
              "the available questions.");
  command->add_option("QUESTION", options,
                      "The question's number or name, or words that appear in it");
  command->footer("example: orrery ask two leaders");
}

void add_console(ProgramCommands& all) {
  const auto [command, options] =
      all.add("console", console, "Start an interactive console that controls a simulated cluster");
  command->add_option("WHAT", options.what, "A script, lab or saved run (*.orrery) to start from");
  command->add_flag("--trust", options.trust, kTrustHelp);
  add_force_flag(command);
  command->footer(
      "example: orrery console labs/01-first-watch\n"
      "         echo 'put hello world1' | orrery console");
}

void add_replay(ProgramCommands& all) {
  const auto [command, options] = all.add(
      "replay", replay, "Replay saved runs and check that each step matches the original run");
  command->add_option("FILE", options.files, "Saved runs (*.orrery)")->required();
  command->add_flag("--json", options.json, "Print one JSON object per file");
  command->add_flag("--checks", options.checks,
                    "Check every invariant after every step; exit with 1 on a violation");
  command->footer("example: orrery replay first.orrery");
}

void add_raft_script(ProgramCommands& all) {
  const auto [command, options] =
      all.add("raft-script", raft_script,
              "Run etcd-io/raft's test scripts on Orrery's Raft and check the output");
  command->add_option("FILE", options.files, "Test scripts (*.txt)")->required();
  command->add_flag("--rewrite", options.rewrite,
                    "Update each test file: replace its expected output with Orrery's output");
  command->footer("example: orrery raft-script campaign.txt");
}

void add_sweep(ProgramCommands& all) {
  const auto [command, options] = all.add(
      "sweep", sweep,
      "Test crash recovery at every step of a script\nAfter each simulation step, simulates a "
      "power failure on all members and checks that they\nrecover every acknowledged write. To "
      "play the later lines too, use `orrery fuzz SCRIPT`.");
  command
      ->add_option("WHAT", options.what,
                   "An Orrery script (*.crank), or a lab's number, name or directory")
      ->required();
  command->add_option("--from", options.from, "Start testing power failures at this step number");
  command->add_option(
      "--every", options.every,
      "Test a power failure only after every Nth simulation step, where N is this value");
  command->add_flag("--json", options.json, "Print one JSON object per problem found");
  command->add_flag("--trust", options.trust, kTrustHelp);
  command->footer("example: orrery sweep tests/golden/storage/sweep.crank --every 10");
}

void add_bugs(ProgramCommands& all) {
  const auto [command, options] =
      all.add("bugs", bugs,
              "List the historical etcd bugs that can be switched on\nEach entry gives the etcd "
              "issue, the affected releases and the invariant that the bug violates.");
  command->add_option(
      "NAME", options.name,
      "A bug's name or etcd issue number, to show only that bug; an etcd release, to show the bugs "
      "that affect it; or a symptom or log text in quotes, to search the bugs and questions");
  command->add_option("--page", options.page,
                      "Print the documentation page that lists the bugs "
                      "(docs/reference/museum.md). The value is the "
                      "directory of the scripts that reproduce the bugs (labs/museum)");
  command->add_flag("--json", options.json, "Print one JSON object per line");
  command->footer("example: orrery bugs 19179");
}

void add_rules(ProgramCommands& all) {
  const auto [command, options] =
      all.add("rules", safety_rules,
              "List the safety rules that can be switched off\nA safety rule is a check that Raft "
              "or etcd needs for correctness. Each entry gives the\nrule's source line, where the "
              "rule is documented, and the invariant that it protects.");
  command->add_option("NAME", options.name,
                      "Show only this safety rule, and describe a run that goes wrong without it");
  command->add_flag("--script", options.script,
                    "Print a counterexample: a script that shows an invariant being violated when "
                    "the safety rule NAME is switched off");
  command->add_flag("--page", options.page,
                    "Generate the documentation page that lists the safety rules");
  command->add_flag("--json", options.json, "Print one JSON object per line");
  command->footer("example: orrery rules commit_own_term");
}

void add_symptoms(ProgramCommands& all) {
  const auto [command, options] =
      all.add("symptoms", symptoms,
              "Match a cluster's symptoms to known etcd bugs\nAsks what you observe, lists the "
              "bugs that match, and reproduces them.");
  command->add_option(
      "--seen", options.seen,
      "The symptom that you see, as a keyword or a number. For example, `differ` means that "
      "members hold different data. Run `orrery symptoms` for the numbered list");
  command->add_option("--release", options.release, "The cluster's etcd version, such as v3.5.9");
  command->add_option("--members", options.members, "Number of members in the cluster");
  command->add_option("--restarted", options.restarted,
                      "Whether a member restarted before the problem began (yes or no)");
  command->add_option("--auth", options.auth, "Whether authentication is enabled (yes or no)");
  command->add_option(
      "--compacted", options.compacted,
      "Whether the cluster's key-value history is compacted periodically (yes or no)");
  command->add_option("--upgraded", options.upgraded,
                      "Whether the cluster or its backup ran an earlier release (yes or no). With "
                      "no, the bugs of earlier releases are left out");
  command->add_option("TEXT", options.log_text, "Text from etcd's log, such as a panic");
  command->add_option("--log", options.log_file, "A file with etcd's log, or - for standard input");
  command->add_flag("--json", options.json,
                    "Print each matching bug as a JSON object, and skip the interactive questions");
  command->footer("example: orrery symptoms --seen differ --release v3.4.21 --auth yes");
}

void add_share(ProgramCommands& all) {
  const auto [command, options] =
      all.add("share", share, "Write a simulation run as a self-contained interactive HTML page");
  command->add_option("RUN", options.what, "A saved run (*.orrery), script or lab")->required();
  command->add_option("--page", options.page, "Output file (default: the run's name with .html)");
  command->add_option("--title", options.title, "Page title (default: the run's name)");
  command->add_option(
      "--at", options.at,
      "Open the page at this step number or mark (default: the step that violates an "
      "invariant, if any; otherwise the last step)");
  command->add_flag(
      "--text", options.text,
      "Include only a text description of the run's events, without the interactive simulator");
  command->add_flag("--anonymize", options.without_values,
                    "Replace keys, values and names with pseudonyms of the same length and sort "
                    "order, also in a simulated run. A real cluster's are replaced by default");
  command
      ->add_flag("--real-data", options.real_data,
                 "Keep the keys, values and names of a real cluster or of real clients, for all "
                 "readers of the page to see")
      ->excludes("--anonymize");
  command->add_flag("--trust", options.trust, kTrustHelp);
  add_force_flag(command);
  command->footer("example: orrery share found/RevMonotone-seed1.orrery");
}

void add_fuzzed_cluster_options(CLI::App* command, fuzz::FuzzOptions& world) {
  command->add_option("--bug", world.bugs,
                      "Switch on these bugs in every member, by name or etcd issue number (see "
                      "`orrery bugs`)");
  command->add_option("--without", world.without,
                      "Switch off these safety rules (see `orrery rules`), separated by commas");
  command->add_option("--preset", world.preset,
                      "Simulate this etcd release, such as v3.5.0, including the bugs that `orrery "
                      "bugs` lists for it");
  command->add_option("--as", world.release, "Simulate this etcd release with its known bugs off");
  command->add_option("--members", world.members,
                      "Number of members (default: varies randomly from 1 to 5)");
  command->add_option("--program", world.program,
                      "Fuzz your own Raft implementation. The value is the command line of your "
                      "program, such as \"python3 node.py\"; Orrery runs it for each member. With "
                      "this option, the default length of a simulation is about 600 steps");
}

void add_go_raft_options(CLI::App* command, FuzzCommand& options) {
  CLI::Option* folder = command->add_option(
      "--go-raft", options.go_raft,
      "Fuzz the Raft in this folder of MIT 6.5840 labs. Orrery builds it with your Go, shrinks and "
      "saves the first failure, and prints the command that opens it (see docs/guides/go-raft.md)");
  command
      ->add_option("--part", options.part,
                   "With --go-raft, the last part of the lab that you have written: 3A, 3B, 3C or "
                   "3D (the default)")
      ->needs(folder);
}

void add_script_search_options(CLI::App* command, FuzzCommand& options) {
  command->add_option("SCRIPT", options.script,
                      "Instead of random schedules, add faults to this script (*.crank) at each of "
                      "its moments, and play its later lines");
  command->add_option(
      "--goal", options.goal,
      "With SCRIPT, what to find: a condition that holds at its end, an error "
      "message, a line of the server log, one of etcd's assertions, or "
      "failed-write, stale-read, missed-event, canceled-watch, "
      "lost-lease, two-holders, broken-guarantee or failed-check. The default is failed-check if "
      "the script has `expect` or `always` lines, and else broken-guarantee");
  command
      ->add_option("--faults", options.faults,
                   "With SCRIPT, how many faults to add at most (default: 2)")
      ->check(CLI::Range(1, 2));
  command->add_flag("--expected", options.uses_expects,
                    "With SCRIPT, find faults with which its `expect` lines hold. By default, a "
                    "find should leave the other results as they are without a fault");
  command
      ->add_option("--finds", options.finds,
                   "With SCRIPT, how many explanations to show at most (default: 4). With 1, the "
                   "search stops at the first that leaves the other results alone")
      ->check(CLI::Range(1, 4));
  command->final_callback([command, &options] {
    for (const CLI::Option* one : command->parse_order()) options.given.push_back(one->get_name());
  });
}

void add_campaign_options(CLI::App* command, FuzzCommand& options) {
  command->add_flag("--all", options.all, "Continue with the next seed after a violation");
  command->add_flag("--json", options.json, "Print one JSON object per line");
  command->add_option("--shard", options.shard,
                      "Split the seeds into N shards and run only shard K, given as K/N. For "
                      "example, 2/4 runs the 2nd, "
                      "6th, 10th, ... seed");
  command->add_option(
      "--client", options.client,
      "Run your own client program repeatedly, with different faults, to find a history that is "
      "not linearizable. The program must connect to $ETCDCTL_ENDPOINTS and print a line when each "
      "of its operations starts and ends (see docs/guides/clients.md)");
  command->add_option("--merge", options.merge,
                      "Merge the --json output of earlier fuzzing runs into one report, with "
                      "duplicate violations grouped");
}

void add_fuzz(ProgramCommands& all) {
  const auto [command, options] = all.add(
      "fuzz", fuzz_seeds,
      "Search random event orders and faults for invariant violations\nRuns one simulation per "
      "random seed and checks every invariant after every step.\nStops at the first violation.");
  fuzz::FuzzOptions& world = options.options;
  add_fuzzed_cluster_options(command, world);
  add_go_raft_options(command, options);
  add_script_search_options(command, options);
  command->add_option(
      "--only", options.only,
      "Limit the kinds of faults and operations that the fuzzer generates. Reads and writes are "
      "always included. Give `all` (the default), `none`, or a comma-separated list of kinds. The "
      "kinds of fault are crashes, partitions, pauses (a goroutine is paused), delays (messages "
      "arrive late), clocks (clocks drift or jump), priorities (a goroutine is preempted) and "
      "disks (a disk is full, failing or slow). The kinds of operation are "
      "compactions, watches, roles, passwords, leases, members (membership changes), leaders "
      "(leadership transfers), defrags, recoveries (restarts with --force-new-cluster), alarms "
      "(the quota runs out, and NOSPACE is disarmed) and overlaps (writes go on while a read or a "
      "watcher's catch-up is held). With SCRIPT, the kinds are crashes, partitions, delays, "
      "pauses, "
      "disks, clients and compactions, or those of `outcomes --faults`, such as crash=20s");
  command->add_option(
      "--invariant", options.invariants,
      "An additional condition to check after every step, such as \"rev(n1) < 10\"");
  command->add_option("--violates", world.invariants.alone,
                      "Look only for violations of the invariant with this name. "
                      "docs/reference/invariants.md lists the names");
  command->add_option("--seeds", options.seeds, "Range of random seeds to try, such as 1..100");
  command->add_option(
      "--workers", options.workers,
      "Number of worker processes, which affects only speed (default: one per available CPU core)");
  command->add_flag("--coverage", options.coverage,
                    "Report branch coverage of Orrery's own source code: list the conditions that "
                    "were never evaluated, never true or never false");
  command->add_option("--budget", world.budget,
                      "Approximate number of simulation steps to run for each seed, or with SCRIPT "
                      "in all (default: 40000000)");
  command->add_option("--save", options.save,
                      "Directory in which to save each run that violates an invariant");
  command->add_flag("--shrink", options.shrink,
                    "Minimize the failing run and write it as a script");
  command->add_option("--time-limit", options.time_limit,
                      "Approximate time limit in seconds for minimizing one failing run with "
                      "--shrink (default: 26). Orrery converts the limit to a number of simulation "
                      "steps, so that fast and slow machines give the same result. One second "
                      "equals 100,000 steps, 10,000 with --program, and 2,000 with --go-raft. A Go "
                      "Raft's run gets five times as long while it has over 25 commands");
  add_campaign_options(command, options);
  command->footer("example: orrery fuzz --bug auth_ops_skip_ci_save --seeds 1..5 --save found");
}

// When invoked as `etcd`, the program runs that subcommand.
std::vector<std::string> arguments_of(int argc, char** argv) {
  std::vector<std::string> out(argv, argv + argc);
  const std::string program = out.empty() ? "" : out.front().substr(out.front().rfind('/') + 1);
  if (!out.empty()) out.erase(out.begin());
  if (program == "etcd") out.insert(out.begin(), "etcd");
  return out;
}

// Whether these arguments of `grade` include the lab. Every option except the boolean flags takes a value.
bool names_lab(std::span<const std::string> args) {
  for (std::size_t i = 1; i < args.size(); ++i) {
    if (!args[i].starts_with("-")) return true;
    const bool is_flag = args[i] == "--json" || args[i] == "--whole" || args[i] == "--force" ||
                         args[i] == "--allow-unconfined";
    if (!is_flag && !args[i].contains('=')) ++i;
  }
  return false;
}

// The words after `--` start a program, as in `grade 22 -- python3 node.py`. With no lab before it, they name the
// lab.
std::string take_program(std::vector<std::string>& args) {
  const auto dashes = std::ranges::find(args, "--");
  if (args.empty() || args.front() != "grade" || dashes == args.end()) return {};
  if (!names_lab({args.begin(), dashes})) return {};
  std::string out;
  for (auto word = dashes + 1; word != args.end(); ++word) {
    out += (out.empty() ? "" : " ") + script::word_text(*word);
  }
  args.erase(dashes, args.end());
  return out;
}

int run(int argc, char** argv) {
  std::vector<std::string> args = arguments_of(argc, argv);
  // `etcd` takes Go-style flags, which CLI11 cannot parse.
  if (!args.empty() && args.front() == "etcd") return etcd::run({args.begin() + 1, args.end()});
  // `classroom` passes its arguments on to the program that it executes.
  if (!args.empty() && args.front() == "classroom")
    return classroom({args.begin() + 1, args.end()});
  CLI::App app{
      "Orrery: an educational etcd v3 in a deterministic simulator with a time-travel debugger.",
      "orrery"};
  set_up_help(app);
  app.require_subcommand(1);
  app.set_version_flag("--version", text("orrery {}", release()));
  app.footer(std::string("example: orrery play labs/01-first-watch\n") + kStatus);
  ProgramCommands all(app);
  add_play(all);
  add_lab_commands(all);
  add_grade(all, take_program(args));
  add_ask(all);
  add_console(all);
  add_replay(all);
  add_own_raft_commands(all);
  add_raft_script(all);
  add_sweep(all);
  add_fuzz(all);
  add_bugs(all);
  add_rules(all);
  add_share(all);
  add_symptoms(all);
  add_storage_commands(all);
  add_serve_commands(all);
  app.add_subcommand("classroom", "Serve the labs to a class, with a dashboard for the teacher");
  app.add_subcommand(
      "etcd", "Run one member as a replacement for the etcd binary, with etcd's flags and logs");
  group_subcommands(app);
  // An unknown word after `lab` is taken for the name of a lab, so the parser does not report it.
  const bool is_hand_out = args.size() > 1 && args[0] == "lab" && args[1] == "hand-out";
  try {
    std::ranges::reverse(args);
    app.parse(args);
  } catch (const CLI::ParseError& error) {
    if (app.exit(error) == 0) return kHolds;
    err(renamed_argument_hints(is_hand_out ? std::vector<std::string>{"hand-out"}
                                           : app.remaining(true)));
    return kUsageError;
  }
  return all.run();
}

}  // namespace

}  // namespace orrery::cli

int main(int argc, char** argv) {
  orrery::platform::reserve_standard_streams();
  orrery::ask_for_large_pages();
  orrery::say_when_memory_ends();
  orrery::script::CancellationScope::set_last_resort(
      [] { return !orrery::platform::Interrupt::came(); });
  try {
    return orrery::platform::status_after_output(orrery::cli::run(argc, argv));
  } catch (const std::exception& error) {
    orrery::cli::err(orrery::text("orrery: {}: {}\n", orrery::sim::whose_error(), error.what()));
    return 70;
  }
}
