// Produces repair advice for damaged or diverged members, with its evidence, what would disprove it, and how to undo
// it. It recommends replacing a member only if that member is itself faulty or a majority can continue without it,
// and never picks between two that merely disagree. It starts with backing up every directory, because a removed
// member cannot rejoin with its old one, and no suggested command deletes anything. Steps that fail on a simulated copy
// are never given.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "real_etcd/diagnose/agreement_groups.h"
#include "real_etcd/diagnose/directory_scan.h"

namespace orrery::diagnose {

struct Advice {
  std::string what = {};  // the recommendation; empty if nothing has to be done
  std::vector<std::string> commands = {};
  std::string rests_on = {};
  std::string caveat = {};
  std::string undo = {};  // a shell command that reverts the repair
};

// A member with evidence against it.
struct Suspect {
  std::size_t member = 0;
  std::string why = {};      // "its log has a damaged record"
  bool was_removed = false;  // the other members have removed it from the cluster
  bool has_divergent_store =
      false;  // its keys contradict the log, so nothing may be restored from them
  // What would disprove the evidence; empty = that the directory was damaged while it was copied.
  std::string caveat = {};
};

Advice advice_of(std::span<const DirectoryScan> members, const AgreementGroups& agreement_groups,
                 const std::vector<Suspect>& suspects);

// Returns the commands that back up every directory, and the one that restores the backups.
Advice keep_copies_of(std::span<const DirectoryScan> members);

// "n1, n2 and n3"
std::string names_of(std::span<const DirectoryScan> members, const Which& which);

std::string to_text(const Advice& advice);

}  // namespace orrery::diagnose
