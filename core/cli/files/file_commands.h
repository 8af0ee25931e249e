// Declares the subcommands that read data directories, client histories and saved runs.
//   in: open.cc, check_history.cc, export.cc, join.cc, share.cc
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "sim/timeline.h"

namespace orrery::cli {

// Diagnoses members' data directories without starting them: where and why they diverged, and what to do. Exit
// status: 0 if all are intact and agree, 1 if not, 2 if they are unreadable or from different clusters.
int open_members(const std::vector<std::string>& paths);

struct CheckHistoryOptions {
  std::vector<std::string> files;
  std::uint64_t seconds = 60;  // for each file
  std::uint64_t megabytes = 1000;
  bool json = false;
};

// Can what clients were told be put in an order? Exit status: 0 every history has one; 1 one has none; 3 the budget
// ran out before that was known.
int check_history(const CheckHistoryOptions& options);

// A saved run, or a script or lab, which is played to its end: what it expects may fail, and the run is there all the
// same.
Result<sim::Timeline> run_of(const std::string& what);

struct ExportOptions {
  std::string what;    // a saved run, a script or a lab
  std::string format;  // by name
  std::string to;      // a file; empty = stdout
};

// A run in the words of another tool, or a table of it.
int export_run(const ExportOptions& options);
// "shiviz: a log for ShiViz ...", a line each.
std::string format_list();

struct JoinOptions {
  std::vector<std::string> files;
  std::string to;
};

// The records of a cluster's members, each a process of its own, as one run.
int join_records(const JoinOptions& options);

struct ShareOptions {
  std::string what;  // a saved run, a script or a lab
  std::string page =
      {};  // the file to write; empty = in the working directory, named after the run
  std::string title = {};              // empty = the run's name
  std::optional<std::size_t> at = {};  // the step at which it opens; none = the one that matters
  bool text = false;                   // without a cluster that lives in it
  bool without_values = false;         // other keys, values and names of the same length and order
};

// A run as one page that anybody can open.
int share(const ShareOptions& options);

// The page that labs/page has left, in a checkout or where Orrery is installed; empty = there is none.
std::string empty_page();

}  // namespace orrery::cli
