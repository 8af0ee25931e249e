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
  LeaseCall,
  Lock,
  Failed,
  TimedOut,
  Waiting,
  Slow,
  Stale,
  CompareFailed,
  FoundNothing,
  Full,
  TooLarge,
  Compacted,
  Allowed,
  // -- watches
  Watch,
  Canceled,
  Missed,
  Silent,
  NoPreviousValue,
  Unexpected,
  Repeated,
  Late,
  // -- keys and leases
  Key,
  Lease,
  Gone,
  Remains,
  Returned,
  Leased,
  Expired,
  LostLock,
  TwoHolders,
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
// Hyphens join a phrase of two or three words, which counts only as a whole.
struct CueWords {
  Cue cue;
  std::string_view subjects;  // what the question is about
  std::string_view
      symptoms;  // what happened to it. "!arrive" stands for a denial: "does not arrive"
  std::string_view related;  // words that often come with it
};

// In the order of Cue.
std::span<const CueWords> cue_table();

// Things that people ask etcd's maintainers about, and that no question here is about.
inline constexpr std::string_view kForeignSubjects =
    "tls ssl certificate cert x509 handshake memory ram oom cpu goroutine metric prometheus "
    "grafana dns "
    "proxy gateway docker helm systemd firewall port";

}  // namespace orrery::explain
