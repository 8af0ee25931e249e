// Declares the subcommands of `orrery`. Each takes its parsed options and returns the exit status: 0 for success, 1
// for a failed expectation or a divergence, 2 for a usage, input or output error, and 3 if not everything was checked
// (docs/reference/verdicts.md). Data goes to stdout and messages to stderr, with color only on a terminal.
//   in: a file named after each subcommand, here or in course/ and bugs/
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "cli/print.h"
#include "course/authoring/zip_writer.h"
#include "platform/output_file.h"

namespace orrery::cli {

struct PlayOptions {
  std::string what;      // a script's file, or a lab's number, name or folder
  std::size_t part = 0;  // open this part at the prompt, as `orrery lab` does; 0 = play all
  std::string save;      // a file for the run; empty = none
  bool json = false;
  bool quiet = false;    // print only the clients' output
  bool rewrite = false;  // replace the script's expected output with the actual output
  bool strict = false;   // fail even if an expected block differs only in prose
  bool trust = false;    // the files that the script opens get its capabilities
};

int play(const PlayOptions& options);

struct LabOptions {
  std::string what;      // a lab's number, name or folder, or a script; empty = the labs are listed
  std::size_t part = 1;  // the part whose world is built
  std::string save;      // a file for the run at the end; empty = none
  std::string record;    // record file; empty = the default
  std::size_t step = 0;  // replay this part's record and show this step
  std::string student;   // selects the variant; empty = the record's, or the default lab
  std::size_t attempt = 0;              // attempt to show, from 1; 0 = the latest
  std::vector<std::string> added = {};  // records to add to the student's own
  std::string hand_in = {};  // a file for the work done so far; empty = the lab is played
  std::string code = {};     // the source file or the program's folder that goes into it
};

// Runs a part of a lab interactively.
int lab(const LabOptions& options);

struct CheckLabOptions {
  std::vector<std::string> labs;  // numbers, names or folders
  bool all = false;
  std::size_t variants = 2;
  bool faults = false;
};

// Plays the labs, grades their reference solutions and wrong answers, and reports the time taken.
int check_labs(const CheckLabOptions& options);

int new_lab(const std::string& name);

struct StarterOptions {
  std::string what;  // a lab's number, name or folder
  std::string to;    // a folder, or a *.zip
  std::string student;
  std::string language;  // language of the starter code; empty = the lab itself
  std::string github;    // Orrery's repository, for a workflow that grades each push; empty = none
};

int hand_out(const StarterOptions& options);

// Serves the debugger to a class's browsers. `args` are the remaining arguments. Returns only if it fails to start.
int classroom(const std::vector<std::string>& args);

// Answers a question about etcd by playing a scenario. `args` is its number, name or keywords. Empty lists them all.
int ask(const std::vector<std::string>& args);

// The files that the options of `grade` name, as the replacement rule has handed them out.
struct GradeOutputs {
  platform::OutputFile csv;
  platform::OutputFile html;
  platform::OutputFile moodle;
  platform::OutputFile canvas;
  platform::OutputFile gradescope;
  platform::OutputFile junit;
  std::optional<course::FolderOrZip> feedback;
};

struct GradeOptions {
  std::string what;                // a lab's number, name or folder
  std::vector<std::string> files;  // records (none = the default), or a function such as vote.cc
  bool json = false;
  std::string student;  // selects the variant; empty = each record's own
  std::string folder;   // a folder of records to tabulate
  std::string csv;      // the class table's file; without `csv` and `html` it is printed
  std::string html;
  std::string moodle;  // grade files in the import formats of Moodle and Canvas
  std::string canvas;
  std::string roster;
  std::string roster_encoding;
  std::string gradescope;  // results.json
  std::string junit;
  std::string count;  // "record", "code" or "both"; empty = whatever was submitted
  std::string
      credit;  // "right" or "any": the answers that earn points; empty = the class's, or "right"
  std::string code_scores;    // from the class server, which has graded the code already
  std::string feedback;       // pages for the students: a folder, or a *.zip
  bool whole = false;         // make each feedback page self-contained
  std::size_t see = 0;        // open the run that shows this lost point of a function
  std::string save;           // folder for those runs; empty = the default
  std::string build;          // build folder to link the function against; empty = this program's
  std::string page;           // the web app's build folder, to link the function there too
  std::string program = {};   // the words after `--`: the command that starts the student's node
  GradeOutputs outputs = {};  // grade() fills them in
};

// Grades a lab and explains the lost points.
int grade(const GradeOptions& options);

struct ConsoleOptions {
  std::string what;    // a script or a lab to begin with, or a saved run; empty = three members
  bool trust = false;  // opened files get the user's capabilities
};

int console(const ConsoleOptions& options);

struct ReplayOptions {
  std::vector<std::string> files;
  bool json = false;
  bool checks = false;  // check every invariant after every step
};

int replay(const ReplayOptions& options);

struct RaftScriptOptions {
  std::vector<std::string> files;
  bool rewrite = false;
};

int raft_script(const RaftScriptOptions& options);

struct SweepCommand {
  std::string what;  // a script's file, or a lab's number, name or folder
  std::size_t from = 0;
  std::size_t every = 1;
  bool json = false;
  bool trust = false;  // the script gets the user's capabilities
};

// Simulates a crash after each step of a script's run.
int sweep(const SweepCommand& options);

struct BugsOptions {
  std::string name;  // a bug or a preset; empty = all
  std::string page;  // the folder with the museum's scripts: prints its page instead
  bool json = false;
};

// Lists the etcd bugs, as text or JSON.
int bugs(const BugsOptions& options);

struct RulesOptions {
  std::string name;  // empty = all
  bool json = false;
  bool script = false;  // print the named rule's counterexample
  bool page = false;    // print the documentation page
};

// Lists the safety rules, as text or JSON.
int safety_rules(const RulesOptions& options);

// Empty fields are asked for if the session is interactive.
struct SymptomsOptions {
  std::string seen;
  std::string release;
  std::string auth;  // yes, no
  std::string compacted;
  std::string restarted;
  std::string members;
  std::string upgraded;
  std::vector<std::string> log_text;  // pasted text from etcd's log
  std::string log_file;               // "-" = standard input
  bool json = false;
};

// Asks up to six questions, lists the matching bugs and plays each of them.
int symptoms(const SymptomsOptions& options);

}  // namespace orrery::cli
