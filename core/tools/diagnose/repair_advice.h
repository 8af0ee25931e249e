// Advice: what to do about members that are damaged or have parted, what that rests on, what would prove it wrong, and
// how it is undone.
//   used by: diagnosis.h    uses: agreement_groups.h, directory_scan.h
//   ideas:   a member is replaced only when something speaks against it itself, or when a majority goes on without it.
//            Of two that hold different things neither is condemned. Every directory is kept first, because a member
//            that was removed can't come back with its old one; and no command here deletes anything.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "tools/diagnose/agreement_groups.h"
#include "tools/diagnose/directory_scan.h"

namespace orrery::datadir {

struct Advice {
  std::string what = {};  // empty = nothing has to be done
  std::vector<std::string> commands = {};
  std::string rests_on = {};
  std::string wrong_if = {};
  std::string undo = {};  // a command
};

// Somebody whom something speaks against.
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

}  // namespace orrery::datadir
