// Labs: which there are, and finding one by number, name or folder.
//   used by: cli, gui    uses: host
//   ideas:   a lab is a folder NN-name with scenario.crank and lab.md; the labs stand in the folder `labs`, which is
//            looked for from the working directory upwards; else those are taken that came with the program.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace orrery::lab {

struct Lab {
  std::string folder;  // a path
  int number = 0;
  std::string name;  // "first-watch"

  std::string scenario() const { return folder + "/scenario.crank"; }
  std::string text() const { return folder + "/lab.md"; }
  // As records call it: a hand-out says whose lab it is, whatever its student calls the folder.
  std::string record_name() const;

  friend bool operator==(const Lab&, const Lab&) = default;
};

// The nearest folder `labs` with a lab in it, from the working directory upwards, else the one that came with the
// program.
std::string labs_folder();
// Of this folder, by number.
std::vector<Lab> labs_in(const std::string& parent);
// Of that folder.
std::vector<Lab> all_labs();
// By folder ("labs/01-first-watch"), number ("1", "01") or name ("first-watch"). Errors: WrongUse, listing the labs.
Result<Lab> find_lab(std::string_view wanted);
Result<Lab> find_lab(std::string_view wanted, const std::vector<Lab>& labs);
// What to play: a script's path, or a lab's.
Result<std::string> find_script(std::string_view wanted);

}  // namespace orrery::lab
