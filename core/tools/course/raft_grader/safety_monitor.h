// SafetyMonitor detects Raft safety violations in a cluster of student programs, and reports which node did what and
// when. Only observable consequences count, such as two leaders in a term or two entries at one index. Other state
// that a program reports, such as its votes, is used only to explain the cause.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "course/raft_grader/first_fault.h"
#include "sim/world.h"

namespace orrery::course::raft_grader {

enum class SafetyEventKind : std::uint8_t {
  Malformed,      // its reply is not a list of effects
  Stopped,        // it exited, failed an assertion or violated the node protocol in another way
  TwoLeaders,     // two leaders in one term
  VoteForgotten,  // the same, because a node voted again after a power failure
  VoteUnsaved,    // the same, and the first vote was sent before it was persisted
  OtherEntry,     // applied at an index where a different entry was applied
  KeptEntry,      // the same, and this entry should have been overwritten by a later term's
  OldTermEntry,   // the same, and the first was committed by a leader of a later term
  NoOrder,        // the client history is not linearizable
  Silence,        // a connected majority makes no progress
  Unexpected,     // an expectation of a scenario is false
  DiskFull,       // it saved more than its quota
};

struct SafetyEvent {
  SafetyEventKind what = SafetyEventKind::Stopped;
  std::string why = {};
  std::size_t step = 0;        // the step after which it is visible
  bool has_no_leader = false;  // Silence: the majority has not even elected a leader
};

// What a member has done across all its restarts. Scenarios use it to confirm that they reached their situation.
struct MemberHistory {
  std::uint64_t last_applied = 0;
  // How often it applied an entry without ever applying the one before.
  std::uint64_t snapshots_installed = 0;
  std::uint64_t disk_writes = 0;
  std::uint64_t disk_bytes = 0;
  std::uint64_t compactions = 0;  // disk writes that freed at least the space of an entry
};

class SafetyMonitor {
 public:
  // Checks the world after each action.
  std::optional<SafetyEvent> look(const sim::World& world, const sim::Action& action);

  bool has_seen_leader() const { return !leaders_.empty(); }
  // The highest index that any member has applied.
  std::uint64_t last_applied() const { return entries_.empty() ? 0 : entries_.rbegin()->first; }
  bool has_applied_different_values() const;
  const MemberHistory& history(std::uint32_t no) const;

 private:
  struct Vote {
    std::string whom = {};
    std::size_t step = 0;
    bool is_kept = false;  // the voter finished its disk writes before any crash
    std::uint64_t life = 0;
  };
  struct Entry {
    std::string value = {};
    std::uint32_t member = 0;
    std::size_t step = 0;
    bool is_old = false;  // from an earlier term than its leader's
    Term term;            // as reported in its log; 0 = not reported
  };
  struct Seen {
    std::uint64_t life = 0;
    std::size_t applied = 0;
    bool has_promised = false;  // has voted since its start, and the vote may not be persisted
  };

  std::optional<SafetyEvent> look_at(const sim::World& world, std::uint32_t no);
  void note_disk_write(const server::Member& member);
  void note_vote(const sim::World& world, std::uint32_t no);
  void note_kept(const server::ProgramState& program, std::uint32_t no);
  std::optional<SafetyEvent> lead(const sim::World& world, std::uint32_t no);
  std::optional<SafetyEvent> apply(const sim::World& world, std::uint32_t no);
  SafetyEvent two_entries(const sim::World& world, std::uint32_t no,
                          const server::ProgramApplied& entry) const;
  SafetyEvent two_leaders(std::uint64_t term, std::uint32_t first, std::uint32_t second) const;

  std::size_t step_ = 0;
  std::map<std::uint32_t, Seen> members_;
  std::map<std::uint32_t, MemberHistory> histories_;
  std::map<std::uint64_t, std::uint32_t> leaders_;  // by term
  std::map<std::pair<std::uint64_t, std::uint32_t>, std::vector<Vote>>
      votes_;                               // by term and member
  std::map<std::uint64_t, Entry> entries_;  // by index
  FirstRaftFault first_fault_;
};

}  // namespace orrery::course::raft_grader
