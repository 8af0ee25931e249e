// Words the finds of a search, for the console, for JSON, for a script and for the panel.
//   in: find_report.cc, found_script.cc
#pragma once

#include <string>
#include <vector>

#include "search/outcomes/search_run.h"

namespace orrery::outcomes {

// Each part is one or more sentences, and may be empty.
struct FindWords {
  std::string title;        // "The leader has a slow disk"
  std::string description;  // "n3 has a slow disk for 3 s, after n1 has the entry."
  std::string why = {};     // how that leads to the symptom
  std::string window = {};
  std::string changes = {};
  std::string sign = {};  // what the members log because of it
};

FindWords words_of(const Find& find);
// "Found with `crash n1 for 2s`. `put a 1`: ..."
std::string summary_of(const Find& find);
// "2 faults explain it, each by another mechanism.", and what is to be said about all of them.
std::string overview_of(const SearchRun& run);
// The overview, and a numbered paragraph for each find.
std::string finds_text(const SearchRun& run);
// One object. `script` and `file` are left out if they are empty.
std::string find_json(const Find& find, const std::string& script, const std::string& file);

// The find as a script that ends by expecting what its clients see.
std::string script_of(const Find& find, const FaultSearch& search,
                      const ProgressCallback& progress);

}  // namespace orrery::outcomes
