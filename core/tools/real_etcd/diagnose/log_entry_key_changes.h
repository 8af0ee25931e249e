// Describes the changes that log entries request, per key and in words. An entry records the request and not its
// result, so the branch that a transaction took is unknown without the store's state.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "real_etcd/diagnose/directory_scan.h"

namespace orrery::diagnose {

struct LogChange {
  enum class Kind : std::uint8_t { Put, Delete, Perhaps };  // Perhaps: in a transaction's branch

  Index entry = {};
  Kind kind = Kind::Put;
  Bytes key = {};
  Bytes range_end = {};  // as in etcd's API; empty = only the key
  Bytes value = {};

  bool is_of(BytesView target_key) const;
};

// requires: `entries` as entries_between() gives them
std::vector<LogChange> changes_in(std::span<const raftpb::Entry> entries);

// Describes an entry as a phrase that can follow "entry 14 of n1", such as "puts \"a\"".
std::string entry_description(const raftpb::Entry& entry);
// The same for the entry at this index of a member's log. Empty if the log has no such entry.
std::string describe_entry(const DirectoryScan& one, Index at);

}  // namespace orrery::diagnose
