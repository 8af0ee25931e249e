// Produces repair advice for damaged or diverged members, with its evidence, what would disprove it, and how to undo
// it. It recommends replacing a member only if that member is itself faulty or a majority can continue without it,
// and never picks between two that merely disagree. It starts with backing up every directory, because a removed
// member cannot rejoin with its old one, and no suggested command deletes anything.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "tools/diagnose/agreement_groups.h"
#include "tools/diagnose/directory_scan.h"

namespace orrery::diagnose {

struct Advice {
  std::string what = {};  // empty = nothing has to be done
  std::vector<std::string> commands = {};
  std::string rests_on = {};
  std::string wrong_if = {};
  std::string undo = {};  // a command
};

// A member with evidence against it.
struct Suspect {
  std::size_t who = 0;
  std::string why = {};      // "its log has a damaged record"
  bool was_removed = false;  // from the cluster, as the others know
  std::string wrong_if =
      {};  // what would prove it wrong; empty = that the copy was damaged on its way
};

Advice advice_of(std::span<const DirectoryScan> members, const AgreementGroups& agreement_groups,
                 const std::vector<Suspect>& suspects);

// The commands that keep every directory, and the one that undoes whatever came after them.
Advice keep_copies_of(std::span<const DirectoryScan> members);

// "n1, n2 and n3"
std::string names_of(std::span<const DirectoryScan> members, const Which& which);

std::string to_text(const Advice& advice);

}  // namespace orrery::diagnose
