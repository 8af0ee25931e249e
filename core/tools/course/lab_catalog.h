// Lists the labs and finds one by number, name or folder. A lab is a folder NN-name with scenario.crank and lab.md.
// The nearest `labs` folder, from the working directory upward, adds to the built-in labs.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace orrery::course {

struct Lab {
  std::string folder;  // a path
  int number = 0;
  std::string name;  // "first-watch"

  std::string scenario() const { return folder + "/scenario.crank"; }
  std::string text() const { return folder + "/lab.md"; }
  // The lab's name in records. A starter package stores it, so the student may rename the folder.
  std::string record_name() const;

  friend bool operator==(const Lab&, const Lab&) = default;
};

// The nearest `labs` folder that contains a lab, from the working directory upward, or else the installed one.
std::string labs_folder();
// Returns the labs in a folder, ordered by number.
std::vector<Lab> labs_in(const std::string& parent);
// The built-in labs and those of the nearest folder, which replace built-in labs of the same name.
std::vector<Lab> all_labs();
// By number ("1", "01", "Lab 1"), folder ("labs/01-first-watch") or name ("first-watch").
// Errors: NotFound, listing the labs.
Result<Lab> find_lab(std::string_view query);
Result<Lab> find_lab(std::string_view query, const std::vector<Lab>& labs);
// The word that names the lab in a shell command: its number, or its folder if the number does not lead to it.
std::string lab_argument(const Lab& lab);
// Resolves a script's path or a lab's name to the script to play.
Result<std::string> find_script(std::string_view query);

}  // namespace orrery::course
