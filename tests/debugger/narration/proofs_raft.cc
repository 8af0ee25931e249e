// Defines what must be true for each sentence about elections and the log.
#include <algorithm>
#include <utility>

#include "base/text.h"
#include "tests/debugger/narration/durable.h"
#include "tests/debugger/narration/judge.h"

namespace orrery::narration::testing {
namespace {

using raft::RoleName;
using raftpb::Message;

std::size_t voters_of(const raft::Raft& raft) {
  return raft.cluster().voters.ids().size();
}

std::size_t half_of(const raft::Raft& raft) {
  return voters_of(raft) / 2;
}

template <class Holds>
std::size_t voters_that(const sim::World& world, const raft::Raft& raft, Holds&& holds) {
  const raft::IdSet voters = raft.cluster().voters.ids();
  return static_cast<std::size_t>(std::ranges::count_if(voters, [&](NodeId id) {
    const std::uint32_t no = world.number_of(id);
    return no != 0 && holds(world.member(no));
  }));
}

// Votes for it, and members that have gone on to a later term, as their disks have it.
std::size_t votes_for(const sim::World& world, const raft::Raft& raft) {
  return voters_that(world, raft, [&](const server::Member& voter) {
    const raftpb::HardState state = log_on_disk(voter).state;
    const bool voted = state.term == raft.term() && state.vote == raft.id();
    return voted || state.term > raft.term();
  });
}

std::size_t disks_with_entry(const sim::World& world, const raft::Raft& raft, Index index) {
  const Term term = raft.log().term_or_zero(index);
  return voters_that(world, raft, [&](const server::Member& voter) {
    return log_on_disk(voter).has(index, term);
  });
}

// -- elections

bool elected(const Statement& c) {
  const raft::Raft& raft = c.is().raft;
  return raft.is_leader() && raft.term().value() == c.number("term") &&
         votes_for(c.step.after, raft) > half_of(raft);
}

bool leads(const Statement& c) {
  const raft::Raft& raft = c.is().raft;
  return elected(c) && votes_for(c.step.after, raft) >= c.number("votes") &&
         c.number("votes") > half_of(raft) && c.number("voters") == voters_of(raft);
}

bool two_lead(const Statement& c) {
  const raft::Raft& old = c.is("m").raft;
  return elected(c) && old.is_leader() && old.term().value() == c.number("old") &&
         c.number("old") < c.number("term");
}

bool deposed(const Statement& c) {
  const raft::Raft& raft = c.is().raft;
  return !raft.is_leader() && c.was().raft.is_leader() && raft.term().value() == c.number("term") &&
         c.was().raft.term() < raft.term();
}

bool lost_majority(const Statement& c) {
  const raft::Raft& was = c.was().raft;
  const auto ticks = static_cast<std::uint64_t>(c.step.after.config().settings.raft.election_ticks);
  const std::size_t reachable = voters_that(c.step.after, was, [&](const server::Member& voter) {
    return voter.id() == was.id() || c.past.has_received(c.no("n"), voter.no(), ticks);
  });
  return was.is_leader() && !c.is().raft.is_leader() && reachable <= half_of(was);
}

bool nobody_leads(const Statement& c) {
  for (std::uint32_t no = 1; no <= c.step.after.member_count(); ++no) {
    const server::Member& one = c.step.after.member(no);
    const raft::Raft& raft = one.running().raft;
    if (one.up() && raft.is_leader() && raft.term().value() == c.number("term")) return false;
  }
  return c.was().raft.term().value() == c.number("term");
}

bool does_not_win(const Statement& c) {
  const raft::Raft& raft = c.is().raft;
  return !raft.is_leader() || raft.term().value() != c.number("term");
}

bool stands(const Statement& c) {
  const raft::Raft& raft = c.is().raft;
  return raft.role() == RoleName::Candidate && raft.term().value() == c.number("term") &&
         raft.vote() == raft.id() && c.was().raft.term() < raft.term();
}

bool asks_first(const Statement& c) {
  return c.is().raft.role() == RoleName::PreCandidate && c.is().raft.term() == c.was().raft.term();
}

bool would_not_win(const Statement& c) {
  return c.is().raft.role() == RoleName::Follower && c.is().raft.term().value() == c.number("term");
}

bool votes(const Statement& c) {
  const raft::Raft& is = c.is().raft;
  const raft::Raft& was = c.was().raft;
  const bool again = was.vote() == is.vote() && was.term() == is.term();
  return !again && is.vote() == c.member("m").id() && is.term().value() == c.number("term");
}

bool refuses_having_voted(const Statement& c) {
  const raft::Raft& raft = c.is().raft;
  const NodeId voted = c.word("voted") == "itself" ? raft.id() : c.member("voted").id();
  return raft.vote() == voted && voted != c.member("m").id() &&
         raft.term().value() == c.number("term");
}

bool refuses_older_log(const Statement& c) {
  const auto* request = c.arrived<Message>();
  if (request == nullptr) return false;
  const raft::EntryId own = c.is().raft.log().last_entry();
  return std::pair(request->log_term, request->index) < std::pair(own.term, own.index);
}

bool refuses_past_term(const Statement& c) {
  const auto* request = c.arrived<Message>();
  return request != nullptr && request->term.value() < c.number("term") &&
         c.is().raft.term().value() == c.number("term");
}

bool refuses(const Statement& c) {
  return c.is().raft.leader() != NodeId(0) && c.is().raft.vote() != c.member("m").id();
}

bool learns_term(const Statement& c) {
  return c.is().raft.term().value() == c.number("term") && c.was().raft.term() < c.is().raft.term();
}

bool counts_vote(const Statement& c) {
  const raft::Raft& raft = c.is().raft;
  return c.number("votes") <= votes_for(c.step.after, raft) &&
         c.number("needed") == half_of(raft) + 1;
}

bool follows_sender(const Statement& c) {
  return c.is().raft.leader() == c.member("m").id();
}

// -- what disks hold

bool vote_on_disk(const Statement& c) {
  const raftpb::HardState state = log_on_disk(c.member()).state;
  const NodeId voted = c.word("voted") == "itself" ? c.member().id() : c.member("voted").id();
  return state.term.value() == c.number("term") && state.vote == voted;
}

bool term_on_disk(const Statement& c) {
  return log_on_disk(c.member()).state.term.value() == c.number("term");
}

// What it overwrites ends there too.
bool entries_on_disk(const Statement& c) {
  return log_on_disk(c.member()).last() == c.span("e").last;
}

bool not_yet_on_disk(const Statement& c) {
  const Index last = c.span("e").last;
  const DurableLog log = log_on_disk(c.member());
  return last == Index(0) || c.is().raft.log().last_index() < last ||
         !log.has(last, c.is().raft.log().term_or_zero(last));
}

bool crash_loses(const Statement& c) {
  const raft::Log& was = c.was().raft.log();
  const DurableLog log = log_on_disk(c.member());
  const Span lost = c.span("e");
  for (Index at = was.first_index(); at <= was.last_index(); ++at) {
    if (log.has(at, was.term_or_zero(at)) != (at < lost.first)) return false;
  }
  return was.last_index() == lost.last;
}

bool crash_keeps_log(const Statement& c) {
  const raft::Log& was = c.was().raft.log();
  const DurableLog log = log_on_disk(c.member());
  for (Index at = was.first_index(); at <= was.last_index(); ++at) {
    if (!log.has(at, was.term_or_zero(at))) return false;
  }
  return true;
}

bool starts_again(const Statement& c) {
  return c.member().up() && c.is().raft.log().last_index().value() == c.number("last") &&
         log_on_disk(c.member()).last().value() == c.number("last");
}

bool knows_of_entries(const Statement& c) {
  return !c.is_sound() || log_on_disk(c.member("m")).last().value() >= c.number("last");
}

// -- the log

bool committed(const Statement& c) {
  const raft::Raft& raft = c.is().raft;
  const Index last = c.sentence.about.last_entry;
  if (!c.is_sound()) return raft.log().committed() >= last;
  // The entry whose replicas the sentence counts must be of the leader's term (section 5.4.2).
  const Index counted = c.word("own").empty() ? last : Index(c.number("own"));
  const bool is_too_early = c.sentence.text.starts_with("Committed too early");
  if (is_too_early && c.step.after.ever_omitted_rules().empty()) return false;
  return c.span("e").last == last && counted >= last && raft.log().committed() >= counted &&
         (raft.log().term_or_zero(counted) != raft.term()) == is_too_early &&
         disks_with_entry(c.step.after, raft, counted) >= c.number("disks") &&
         c.number("disks") > half_of(raft) && c.number("voters") == voters_of(raft);
}

bool committed_own(const Statement& c) {
  const raft::Raft& raft = c.is().raft;
  const Index last = c.span("e").last;
  return raft.log().committed() == last &&
         (!c.is_sound() || disks_with_entry(c.step.after, raft, last) > half_of(raft));
}

// Any client that was acknowledged has been told of a committed entry.
bool vanishes(const Statement& c) {
  const raft::Log& was = c.was().raft.log();
  const Span gone = c.span("e");
  for (Index at = gone.first; at <= gone.last; ++at) {
    if (c.past.is_committed(at, was.term_or_zero(at))) return false;
  }
  return gone.first > Index(0);
}

// The bytes that a proposal has are what its words say.
bool leader_takes(const Statement& c) {
  const raft::Log& log = c.is().raft.log();
  const Index at = c.span("e").last;
  if (c.was().raft.log().last_index() + 1 != at || log.last_index() != at) return false;
  const std::string what = c.word("what");
  const std::size_t equals = what.find(" = ");
  const bool is_cut = what.find("...") != std::string::npos || what.find('\\') != std::string::npos;
  if (equals == std::string::npos || is_cut || what.find("0x") != std::string::npos) return true;
  const BytesView bytes = log.at(at).data.view();
  const std::string value = what.substr(equals + 3);
  return bytes.find(what.substr(0, equals)) != BytesView::npos &&
         (value == "\"\"" || bytes.find(value) != BytesView::npos);
}

bool leader_takes_many(const Statement& c) {
  const Span taken = c.span("e");
  return c.was().raft.log().last_index() + 1 == taken.first &&
         c.is().raft.log().last_index() == taken.last;
}

bool throws_away(const Statement& c) {
  const raft::Log& was = c.was().raft.log();
  const Span gone = c.span("e");
  for (Index at = gone.first; at <= gone.last; ++at) {
    const auto term = was.term(at);
    if (!term || c.is().raft.log().term(at) == term) return false;
    if (c.past.is_committed(at, *term) && c.step.after.ever_omitted_rules().empty()) return false;
  }
  return true;
}

bool follower_takes(const Statement& c) {
  const Span taken = c.span("e");
  for (Index at = taken.first; at <= taken.last; ++at) {
    const auto term = c.is().raft.log().term(at);
    if (!term || c.was().raft.log().term(at) == term) return false;
  }
  return c.is().raft.log().last_index() == taken.last;
}

bool lacks_entry(const Statement& c) {
  return c.is().raft.log().last_index().value() < c.number("before");
}

bool has_other_entry(const Statement& c) {
  const auto* append = c.arrived<Message>();
  return append != nullptr && c.is().raft.log().term(Index(c.number("before"))) != append->log_term;
}

bool learns_commit(const Statement& c) {
  const raft::Log& log = c.is().raft.log();
  const Span known = c.span("e");
  for (Index at = std::max(known.first, log.first_index()); at <= known.last; ++at) {
    if (!c.past.is_committed(at, log.term_or_zero(at))) return false;
  }
  return log.committed() == known.last;
}

bool snapshot_sent(const Statement& c) {
  return std::ranges::any_of(c.is().snap_send.transfers, [&](const auto& one) {
    return one.second.to_no == c.no("m") && !one.second.arrived;
  });
}

bool snapshot_installed(const Statement& c) {
  return c.is().applied.value() == c.number("last") &&
         c.is().raft.log().committed().value() >= c.number("last");
}

// A leader may record one before the commit index that allowed it: a restart passes that one over.
bool snapshot_on_disk(const Statement& c) {
  const auto ending = text("-{:016x}.snap", c.number("last"));
  return std::ranges::any_of(after_crash(c.member()).list(datadir::kSnapDir),
                             [&](const std::string& name) { return name.ends_with(ending); });
}

// What the message brought is there, each entry in the right term; what lies below a snapshot was there.
bool has_already(const Statement& c) {
  const auto* append = c.arrived<Message>();
  const raft::Log& log = c.is().raft.log();
  return append != nullptr && std::ranges::all_of(append->entries, [&](const auto& entry) {
           return entry.index < log.first_index() || log.term_or_zero(entry.index) == entry.term;
         });
}

bool ignores_old_leader(const Statement& c) {
  const auto* append = c.arrived<Message>();
  return append != nullptr && append->term.value() == c.number("term") &&
         c.is().raft.term() > append->term &&
         c.is().raft.log().last_index() == c.was().raft.log().last_index();
}

bool tells_how_far(const Statement& c) {
  return c.is().raft.log().last_index().value() >= c.number("last");
}

}  // namespace

const std::map<std::string_view, StatementCheck>& raft_proofs() {
  static const std::map<std::string_view, StatementCheck> all{
      {"leads", leads},
      {"two-lead", two_lead},
      {"deposed", deposed},
      {"lost-majority", lost_majority},
      {"nobody-wins", nobody_leads},
      {"does-not-win", does_not_win},
      {"stands-alone", stands},
      {"stands-after-asking", stands},
      {"stands-when-told", stands},
      {"stands", stands},
      {"asks-first", asks_first},
      {"would-not-win", would_not_win},
      {"votes", votes},
      {"refuses-having-voted", refuses_having_voted},
      {"refuses-past-term", refuses_past_term},
      {"refuses-older-log", refuses_older_log},
      {"refuses", refuses},
      {"learns-term", learns_term},
      {"counts-vote", counts_vote},
      {"heartbeat", follows_sender},
      {"vote-on-disk", vote_on_disk},
      {"term-on-disk", term_on_disk},
      {"entries-on-disk", entries_on_disk},
      {"raft wal-write", not_yet_on_disk},
      {"crash-loses", crash_loses},
      {"crash-keeps-log", crash_keeps_log},
      {"starts-again", starts_again},
      {"knows-of-entries", knows_of_entries},
      {"has-already", has_already},
      {"ignores-old-leader", ignores_old_leader},
      {"tells-how-far", tells_how_far},
      {"committed", committed},
      {"committed-own", committed_own},
      {"vanishes", vanishes},
      {"leader-takes", leader_takes},
      {"leader-takes-many", leader_takes_many},
      {"throws-away", throws_away},
      {"follower-takes", follower_takes},
      {"lacks-entry", lacks_entry},
      {"has-other-entry", has_other_entry},
      {"learns-commit", learns_commit},
      {"snapshot-sent", snapshot_sent},
      {"snapshot-installed", snapshot_installed},
      {"snapshot-on-disk", snapshot_on_disk},
  };
  return all;
}

}  // namespace orrery::narration::testing
