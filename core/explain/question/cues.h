// A Cue is one fact about a question that people have words for, such as "it is about a watch" or "it timed out".
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

namespace orrery::explain {

enum class Cue : std::uint8_t {
  // -- requests
  Request,
  Write,
  Read,
  Delete,
  Txn,
  Auth,
  Membership,
  Lock,
  Failed,
  TimedOut,
  Waiting,
  Slow,
  Stale,
  CompareFailed,
  FoundNothing,
  Full,
  Compacted,
  // -- watches
  Watch,
  Canceled,
  Missed,
  Silent,
  NoPreviousValue,
  // -- keys and leases
  Key,
  Lease,
  Gone,
  Remains,
  Leased,
  Expired,
  Unexpired,
  // -- members
  Leader,
  LeaderChanged,
  NoLeader,
  LeaderStayed,
  NotLeader,
  Member,
  Down,
  Panicked,
  Behind,
  CutOff,
  Entry,
  Uncommitted,
  Snapshot,
  Compaction,
  Uncompacted,
  Size,
  Violation,
};

// Each field is a list of words. search_terms() reduces them, so one form of a word and one of its synonyms suffice.
struct CueWords {
  Cue cue;
  std::string_view subjects;  // what the question is about
  std::string_view
      symptoms;  // what happened to it. "!arrive" stands for a denial: "does not arrive"
  std::string_view related;  // words that often come with it
};

// In the order of Cue.
std::span<const CueWords> cue_table();

// Words for things that are never mistaken for each other. A question about one is not about a thing that lacks it.
inline constexpr std::string_view kDistinctSubjects =
    "watch event lease leader elect term compact snapshot database defrag lock auth txn";

}  // namespace orrery::explain
