// Declares the subcommands that read data directories, client histories and saved runs.
//   in: open_data_dirs.cc, check_history.cc, export.cc, join_recordings.cc, share_as_html.cc
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "session/file_session.h"

namespace orrery::cli {

// Diagnoses members' data directories without starting them: where and why they diverged, and what to do. Exit
// status: 0 if all are intact and agree, 1 if not, 2 if they are unreadable or from different clusters. Also checks
// reports of etcd's robustness tests, with status 3 if a check is incomplete.
int open_members(const std::vector<std::string>& paths);

struct CheckHistoryOptions {
  std::vector<std::string> files;
  std::uint64_t seconds = 60;  // for each file
  std::uint64_t megabytes = 1000;
  std::optional<std::string> initial = {};  // of every key
  bool json = false;
};

// Checks histories for linearizability. Exit status: 0 if all are linearizable, 1 if one is not, 3 if the budget ran
// out or a history has no completed operation.
int check_history(const CheckHistoryOptions& options);

struct LoadedRun {
  course::FileSession session;  // has only the steps and the marks
  int status = 0;  // 1 = the script stopped at a failed expectation, which has been reported
  std::string narration = {};  // of a script, as HTML
};

// The file of a saved run, a script or a lab.
Result<std::string> input_file_of(const std::string& what);
// Loads a saved run, or plays a script. A run that ends in a failed expectation is returned, because it shows the
// failure. Any other error of the script is an error.
Result<LoadedRun> run_of(const std::string& file, bool trust);

struct ExportOptions {
  std::string what;    // a saved run, a script or a lab
  std::string format;  // a name from exporter/formats.h
  std::string to;      // a file; empty = stdout
  bool trust = false;  // a script gets the user's capabilities
};

// Converts a run to another tool's format or to a table.
int export_run(const ExportOptions& options);
// Lists the export formats, one per line: "shiviz: a log for ShiViz ...".
std::string format_list();

struct JoinOptions {
  std::vector<std::string> files;
  std::string to;
};

// Merges the recordings of members that ran as separate processes into one run.
int join_records(const JoinOptions& options);

struct ShareOptions {
  std::string what;  // a saved run, a script or a lab
  std::string page =
      {};  // the file to write; empty = in the working directory, named after the run
  std::string title = {};       // empty = the run's name
  std::string at = {};          // the initial step or mark; empty = the most relevant one
  bool text = false;            // text only, without the web app
  bool without_values = false;  // anonymize keys, values and names, keeping length and order
  bool real_data = false;       // do not anonymize a real cluster's
  bool trust = false;           // a script gets the user's capabilities
};

// Exports a run as a self-contained HTML page.
int share(const ShareOptions& options);

}  // namespace orrery::cli
