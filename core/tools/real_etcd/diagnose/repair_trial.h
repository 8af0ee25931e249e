// Carries out the steps of a repair on simulated copies of the directories, before `open` prints them. The repair works
// if every member that it starts catches up with one leader, and all end with the same keys.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "real_etcd/diagnose/directory_scan.h"
#include "real_etcd/diagnose/member_list.h"

namespace orrery::diagnose {

// What one or a few lines of the repair steps do.
struct RepairAction {
  enum class Kind : std::uint8_t {
    MoveAside,       // `path`, a file or folder in the member's directory
    CopyStore,       // from the directory `source`
    Restore,         // the store of `source`, for a new cluster of `cluster`
    RestoreUnknown,  // a snapshot that only the operator has
    Start,
    ForceNewCluster,
    Remove,  // the member with the ID in `info`
    Add      // `member add`, and a start with an empty directory
  };
  Kind kind = Kind::Start;
  std::size_t member = 0;
  datadir::MemberInfo info = {};  // the member's name and URLs
  std::size_t source = 0;
  std::string path = {};
  MemberList cluster = {};
};

struct RepairOutcome {
  enum class Verdict : std::uint8_t { Works, Fails, Untried };
  Verdict verdict = Verdict::Untried;
  std::string detail = {};  // a clause: how the members ended, or why they could not be tried
  // If the repair works: the old cluster's entries that the repaired one has, and perhaps new ones after them.
  LogScan history = {};
};

RepairOutcome try_repair(std::span<const DirectoryScan> members,
                         std::span<const RepairAction> actions);

}  // namespace orrery::diagnose
