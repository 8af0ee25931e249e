// Declares the subcommands of `orrery`. Each takes its parsed options and returns the exit status: 0 for success, 1
// for a failed expectation or a divergence, 2 for wrong usage or unreadable input, and 3 if the budget ran out. Data
// goes to stdout and messages to stderr, with color only on a terminal.
//   in: a file named after each subcommand, here or in course/ and bugs/
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "cli/print.h"

namespace orrery::cli {

struct PlayOptions {
  std::string what;  // a script's file, or a lab's number, name or folder
  std::size_t part =
      0;             // as `orrery lab`: that part's world and the prompt; 0 = all of it is played
  std::string save;  // a file for the run; empty = none
  bool json = false;
  bool quiet = false;    // only what clients print
  bool rewrite = false;  // write what was printed into the script, in place of what it expects
  bool strict = false;   // fail even if an expected block differs only in prose
};

int play(const PlayOptions& options);

struct LabOptions {
  std::string what;      // a lab's number, name or folder, or a script; empty = the labs are listed
  std::size_t part = 1;  // whose world is built
  std::string save;      // a file for the run at the end; empty = none
  std::string record;    // a file for what is typed; empty = the usual one, of what a person types
  std::size_t step =
      0;  // of what the record has of this part: it is played, and this step looked at
  std::string student;      // whose worlds; empty = as the record has it, or the lab's own
  std::size_t attempt = 0;  // that is looked at, from 1; 0 = the latest
};

// Runs a part of a lab interactively.
int lab(const LabOptions& options);

struct CheckLabOptions {
  std::vector<std::string> labs;  // numbers, names or folders
  bool all = false;
};

// Plays the labs, solves them by their own way, tries wrong answers, and says how long that took.
int check_labs(const CheckLabOptions& options);

int new_lab(const std::string& name);

struct HandOutOptions {
  std::string what;  // a lab's number, name or folder
  std::string to;    // a folder, or a *.zip
  std::string student;
  std::string language;  // of the program that is written in it; empty = the lab itself
};

int hand_out(const HandOutOptions& options);

// Serves the window to browsers, for a class. `words` stand behind the command. Comes back only if it can't begin.
int classroom(const std::vector<std::string>& words);

// A question about etcd, answered by a cluster that plays. `words`: its number, name or words; none = they are listed
int ask(const std::vector<std::string>& words);

struct GradeOptions {
  std::string what;                // a lab's number, name or folder
  std::vector<std::string> files;  // records; none = the usual one. Or one function: vote.cc
  bool json = false;
  std::string student;  // whose worlds; empty = as each record has it
  std::string folder;   // of records: a table of all
  std::string csv;      // where the table goes; neither = to the terminal
  std::string html;
  std::string moodle;  // the same points as these two import them
  std::string canvas;
  std::string feedback;  // pages for the students: a folder, or a *.zip
  bool whole = false;    // each run in them is a page that needs no other
  std::size_t see = 0;   // of a function's lost points: opens the run that shows it
  std::string save;      // a folder for these runs; empty = the usual one
  std::string
      build;         // the folder of the build that a function is linked to; empty = this program's
  std::string page;  // the folder of the page's build: its core is linked with the function, too
  std::string program = {};  // the words behind `--`: a member of the student's own
};

// What was done in a lab, in points, and what is missing.
int grade(const GradeOptions& options);

// `what`: a script or a lab to begin with, or a saved run (*.orrery); empty = three members.
int console(const std::string& what);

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
};

// A script's run, crashed after each of its steps.
int sweep(const SweepCommand& options);

struct BugsOptions {
  std::string name;  // a bug or a preset; empty = all
  std::string page;  // the folder with the museum's scripts: prints its page instead
  bool json = false;
};

// Lists the etcd bugs, as text or JSON.
int bugs(const BugsOptions& options);

// Empty fields are asked for if the session is interactive.
struct SymptomsOptions {
  std::string seen;
  std::string release;
  std::string auth;  // yes, no
  std::string compacted;
  std::string restarted;
  std::string members;
  bool json = false;
};

// Asks up to six questions, lists the matching bugs and plays each of them.
int symptoms(const SymptomsOptions& options);

}  // namespace orrery::cli
