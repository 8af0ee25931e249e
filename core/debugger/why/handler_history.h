// HandlerHistory lists the events that a student's Raft handled in a run, each with its effects and the state that the
// program reported afterward. Every student invents their own messages, so it never interprets one. It links a message
// to the handler that sent it, whose state says what the message can have meant.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "raft/log.h"
#include "raft/tracker/roles.h"
#include "server/simulator/external_node_state.h"
#include "sim/external_node/event_summary.h"
#include "sim/timeline.h"

namespace orrery::explain {

struct HandlerRun {
  std::size_t step = 0;
  Nanos time = {};
  std::uint32_t member = 0;
  std::uint64_t restarts = 0;
  external_node::EventSummary event = {};
  // Indexes into the history.
  std::optional<std::size_t> previous = {};  // the member's, even if that was before a restart
  std::optional<std::size_t> sender = {};    // the latest one that sent this very message

  std::vector<server::ProgramOperation> effects = {};
  std::size_t effects_done = 0;  // a crash loses the others, which waited for the disk
  bool sets_timer = false;
  bool cancels_timer = false;

  // -- the state afterward
  raft::RoleName role = raft::RoleName::Follower;
  Term term = {};
  std::uint32_t vote = 0;
  Index commit = {};
  raft::Log log = {};
  bool has_timer = false;
  bool has_reported_term = false;  // since its start
  bool has_reported_log = false;

  bool is_leader() const { return role == raft::RoleName::Leader; }
  bool is_start() const { return event.on == "start"; }
  bool has_effect(server::ProgramOperation::Kind kind) const;
  // Whether anything but a save took effect, so that others may rely on this state.
  bool has_output() const;
  // An entry in a snapshot counts, whatever its term.
  bool holds(Index index, Term entry_term) const;
  // "AppendEntries from n2", "its timer election"
  std::string event_text() const;
};

struct HandlerHistory {
  std::vector<HandlerRun> handlers;
  std::uint32_t members = 0;
  // A Go Raft's log and vote are guessed from its fields, and its handlers can pause and resume in a later step.
  bool is_go = false;

  // Each of these returns null if there is none.
  const HandlerRun* previous(const HandlerRun& one) const;
  const HandlerRun* sender(const HandlerRun& one) const;
  // The last one up to and including `from` that matches.
  template <class Predicate>
  const HandlerRun* last(const HandlerRun& from, const Predicate& matches) const {
    for (auto at = static_cast<std::size_t>(&from - handlers.data()) + 1; at > 0; --at) {
      if (matches(handlers[at - 1])) return &handlers[at - 1];
    }
    return nullptr;
  }
  const HandlerRun* last_of(std::uint32_t member, const HandlerRun& from) const;
  // The member's handler since which the predicate has held without a gap. requires: it holds for `from`
  template <class Predicate>
  const HandlerRun& since(const HandlerRun& from, const Predicate& holds) const {
    const HandlerRun* first = &from;
    while (previous(*first) != nullptr && holds(*previous(*first))) first = previous(*first);
    return *first;
  }
};

// Covers the current branch up to position `end`.
HandlerHistory handler_history(const sim::Timeline& timeline, std::size_t end);

}  // namespace orrery::explain
