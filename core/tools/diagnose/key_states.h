// KeyStates: what members' stores say of a key, where they don't say the same.
//   used by: agreement_groups.h, key_differences.h    uses: directory_scan.h, mvcc (revisions)
//   ideas:   rows that all have are passed over side by side; of the keys in the other rows the newest one counts. A
//            compaction takes rows away that others still have, and no state of a key with them.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <string>

#include "tools/diagnose/directory_scan.h"

namespace orrery::datadir {

struct KeyState {
  std::int64_t revision = 0;  // at which it was written; 0 = there is no row of it
  bool is_deleted = false;
  BytesView row = {};  // requires for use: the survey's file is there

  friend bool operator==(const KeyState&, const KeyState&) = default;
};

using KeyStates = std::map<Bytes, KeyState, std::less<>>;

// Keys in rows that not all of them have, and the first revision at which all should have the row.
struct UnlikeRows {
  std::set<Bytes, std::less<>> keys = {};
  std::int64_t first = 0;  // behind the newest compaction among them; 0 = none
};

// `up_to`: newer rows don't count.
UnlikeRows unlike_rows(std::span<const DirectoryScan* const> members, std::int64_t up_to);
KeyStates states_of(const DirectoryScan& member, const std::set<Bytes, std::less<>>& keys,
                    std::int64_t up_to);

}  // namespace orrery::datadir
