// ApplyTrace is the record of a slow entry, like etcd's "apply request took too long" warning and its trace.
#pragma once

#include <cstddef>
#include <string>

#include "base/containers/sequence.h"
#include "base/digest.h"
#include "base/field_reflection.h"
#include "base/strong_types.h"

namespace orrery::server {

struct ApplyTrace {
  Index index;
  std::string request;  // "put", "txn", ...
  Nanos began;
  Nanos took;
  std::string error;  // why the entry was refused; empty if it was not
  Index committed;    // these three indexes are as of the entry's end
  Index applied;
  Index consistent;
  bool hashes_prose = false;  // not state: see digests_cover_prose()

  ORRERY_FIELDS(index, request, began, took, error, committed, applied, consistent);
  Digest digest() const;
  friend bool operator==(const ApplyTrace&, const ApplyTrace&) = default;
};

inline constexpr std::size_t kTraces = 1000;

struct SlowEntryLog {
  Nanos began;                  // when the current entry began
  std::string request;          // the name of its request, if every entry is traced
  Sequence<ApplyTrace> traces;  // the newest last, at most kTraces

  ORRERY_FIELDS(began, request, traces);
  friend bool operator==(const SlowEntryLog&, const SlowEntryLog&) = default;
};

}  // namespace orrery::server
