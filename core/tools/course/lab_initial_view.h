// Describes what a front end shows when a part of a lab begins: the view that the part is about, and the item that
// its text refers to. A lab script sets it with the `focus` command.
#pragma once

#include <cstdint>
#include <string>

namespace orrery::course {

struct LabInitialView {
  std::string view = {};       // a panel name such as "raft-logs"; empty = the cluster stage
  std::uint32_t member = 0;    // whose state the view shows, from 1; 0 = select nothing
  std::uint64_t entry = 0;     // a log index of that member; 0 = none
  std::uint64_t revision = 0;  // a revision of `key` in that member's store; 0 = none
  std::string key = {};
  std::string watcher = {};  // as `show MEMBER watch` names it, such as "s1/0"; empty = none
  // The part asks for commitIndex, so the Raft logs view must not give it away.
  bool hides_commit = false;
  // The part is a diagnosis, so the views must not name the faults of its setup.
  bool hides_faults = false;

  friend bool operator==(const LabInitialView&, const LabInitialView&) = default;
};

}  // namespace orrery::course
