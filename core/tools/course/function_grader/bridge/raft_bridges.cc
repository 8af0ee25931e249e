// The bridges of the Raft exercises: vote.cc, repair.cc and commit.cc.
#include <algorithm>
#include <array>

#include "course/function_grader/bridge/bridge.h"
#include "raft/election.h"
#include "raft/replication.h"

namespace orrery::raft {

struct LogRepairBridge {
  // A student's function is a member of Log, and may lower commitIndex by assigning to it.
  static void set_committed(Log& log, Index index) {
    log.commit_to(index);
    log.committed_ = index;
  }
};

}  // namespace orrery::raft

namespace orrery::course::function_grader::bridge {
namespace {

// Entries without their data: `first` is the index of the first one.
struct EntryTerms {
  struct Run {
    Term term;
    std::uint64_t count = 0;

    ORRERY_FIELDS(term, count);
  };
  Index first;
  std::vector<Run> runs = {};

  void add(Term term) {
    if (runs.empty() || runs.back().term != term) runs.push_back({term});
    ++runs.back().count;
  }

  std::vector<raftpb::Entry> entries() const {
    std::vector<raftpb::Entry> out;
    for (const Run& run : runs) {
      for (std::uint64_t i = 0; i < run.count; ++i)
        out.push_back({{}, run.term, first + out.size(), Blob()});
    }
    return out;
  }

  // "1-3 (term 1), 4 (term 2)"
  std::string to_text() const {
    std::vector<std::string> parts;
    parts.reserve(runs.size());
    std::uint64_t at = first.value();
    for (const Run& run : runs) {
      const std::string last = run.count == 1 ? "" : text("-{}", at + run.count - 1);
      parts.push_back(text("{}{} (term {})", at, last, run.term.value()));
      at += run.count;
    }
    return list_text(parts);
  }

  ORRERY_FIELDS(first, runs);
};

struct LogOutline {
  Term compacted_term;
  EntryTerms terms;
  Index committed;

  static LogOutline of(const raft::Log& log) {
    LogOutline out{log.term_or_zero(log.first_index() - 1), {log.first_index()}, log.committed()};
    for (Index at = log.first_index(); at <= log.last_index(); ++at)
      out.terms.add(log.term_or_zero(at));
    return out;
  }

  raft::Log log() const {
    raft::Storage storage;
    (void)storage.apply_snapshot({{}, {}, terms.first - 1, compacted_term});
    if (!terms.runs.empty()) storage.append(terms.entries());
    raft::Log out(storage, raft::kNoLimit);
    out.commit_to(committed);
    return out;
  }

  ORRERY_FIELDS(compacted_term, terms, committed);
};

// The simulator replaces a member's ID with its name.
std::string member_text(NodeId id) {
  return id == raft::kNobody ? "kNobody" : raft::node_text(id);
}

std::string entry_text(raft::EntryId id) {
  return text("term {}, index {}", id.term.value(), id.index.value());
}

struct VoteBridge {
  struct Input {
    LogOutline log;
    NodeId self;
    Term term;
    NodeId vote;
    NodeId leader;
    raft::RoleName role = {};
    int elapsed = 0;
    raft::MessageType type = {};
    NodeId candidate;
    Term request_term;
    raft::EntryId candidate_last;

    ORRERY_FIELDS(log, self, term, vote, leader, role, elapsed, type, candidate, request_term,
                  candidate_last);
  };
  struct Reply {
    bool granted = false;
    Term term;

    ORRERY_FIELDS(granted, term);
  };
  struct Output {
    std::vector<Reply> replies;
    Term term;
    NodeId vote;
    int elapsed = 0;

    ORRERY_FIELDS(replies, term, vote, elapsed);
  };

  static Output run(const Input& in) {
    raft::State raft;
    raft.config.id = in.self;
    raft.log = in.log.log();
    raft.term = in.term;
    raft.vote = in.vote;
    raft.election_elapsed = in.elapsed;
    raft.role = raft::Follower{in.leader};
    if (in.role == raft::RoleName::PreCandidate) raft.role = raft::PreCandidate{};
    if (in.role == raft::RoleName::Candidate) raft.role = raft::Candidate{};
    if (in.role == raft::RoleName::Leader) raft.role = raft::Leader{};
    raft::Message m;
    m.type = in.type;
    m.from = in.candidate;
    m.to = in.self;
    m.term = in.request_term;
    m.log_term = in.candidate_last.term;
    m.index = in.candidate_last.index;
    raft::on_vote_request(raft, raft::Io{}, m);
    Output out{{}, raft.term, raft.vote, raft.election_elapsed};
    for (const raft::Message& one : raft.after_append)
      out.replies.push_back({!one.reject, one.term});
    return out;
  }

  static Values arguments(const Input& in) {
    return {{"m.type", in.type == raft::MessageType::PreVote ? "PreVote" : "Vote"},
            {"m.from", member_text(in.candidate)},
            {"m.term", to_text(in.request_term)},
            {"m.log_term", to_text(in.candidate_last.term)},
            {"m.index", to_text(in.candidate_last.index)},
            {"raft.term", to_text(in.term)},
            {"raft.vote", member_text(in.vote)},
            {"raft.known_leader()", member_text(in.leader)},
            {"raft.log.last_entry()", entry_text(in.log.log().last_entry())},
            {"raft.election_elapsed", text("{}", in.elapsed)}};
  }

  static Values result(const Input& /*in*/, const Output& out) {
    std::vector<std::string> replies;
    replies.reserve(out.replies.size());
    for (const Reply& one : out.replies) replies.emplace_back(one.granted ? "granted" : "refused");
    return {{"the reply", replies.empty() ? "missing" : joined(replies, ", then ")},
            {"raft.vote", member_text(out.vote)},
            {"raft.term", to_text(out.term)},
            {"raft.election_elapsed", text("{}", out.elapsed)}};
  }
};

struct RepairBridge {
  struct Input {
    LogOutline log;
    raft::EntryId previous;
    EntryTerms entries;
    Index leader_commit;

    ORRERY_FIELDS(log, previous, entries, leader_commit);
  };
  struct Output {
    std::optional<Index> returned;
    std::vector<raft::EntryId> appended;
    Index committed;

    ORRERY_FIELDS(returned, appended, committed);
  };

  static Output run(const Input& in) {
    raft::Log log = in.log.log();
    const auto returned =
        log.maybe_append(raft::Io{}, in.previous, in.entries.entries(), in.leader_commit);
    Output out{returned, {}, log.committed()};
    // Everything else in this log is stable.
    for (Index at = log.unstable().offset(); at <= log.last_index(); ++at)
      out.appended.push_back({log.term_or_zero(at), at});
    return out;
  }

  static Values arguments(const Input& in) {
    return {{"previous", entry_text(in.previous)},
            {"entries", in.entries.to_text()},
            {"leader_commit", to_text(in.leader_commit)},
            {"the log", in.log.terms.to_text()},
            {"commitIndex", to_text(in.log.committed)}};
  }

  static Values result(const Input& in, const Output& out) {
    EntryTerms log{in.log.terms.first};
    for (const raftpb::Entry& old : in.log.terms.entries()) {
      if (out.appended.empty() || old.index < out.appended.front().index) log.add(old.term);
    }
    for (const raft::EntryId id : out.appended) log.add(id.term);
    return {{"the return value", out.returned ? to_text(*out.returned) : "std::nullopt"},
            {"the log", log.to_text()},
            {"commitIndex", to_text(out.committed)}};
  }
};

struct CommitBridge {
  struct Match {
    NodeId member;
    Index index;
    bool is_learner = false;

    ORRERY_FIELDS(member, index, is_learner);
  };
  struct Input {
    LogOutline log;
    NodeId self;
    Term term;
    std::vector<NodeId> voters;
    std::vector<NodeId> outgoing_voters;
    std::vector<Match> matches = {};

    ORRERY_FIELDS(log, self, term, voters, outgoing_voters, matches);
  };
  struct Output {
    bool returned = false;
    Index committed;

    ORRERY_FIELDS(returned, committed);
  };

  static Output run(const Input& in) {
    raft::State raft;
    raft.config.id = in.self;
    raft.log = in.log.log();
    raft.term = in.term;
    raft.cluster.voters = {raft::IdSet(in.voters), raft::IdSet(in.outgoing_voters)};
    raft.role = raft::Leader{};
    for (const Match& one : in.matches) {
      raft::Progress progress;
      progress.match = one.index;
      progress.next = one.index + 1;
      progress.is_learner = one.is_learner;
      raft.leader().progress.add(one.member, progress);
      if (one.is_learner) raft.cluster.learners.add(one.member);
    }
    const bool returned = raft::maybe_commit(raft, raft::Io{});
    return {returned, raft.log.committed()};
  }

  static Values arguments(const Input& in) {
    Values out{{"raft.term", to_text(in.term)},
               {"the log", in.log.terms.to_text()},
               {"commitIndex", to_text(in.log.committed)}};
    for (const Match& one : in.matches) {
      out.push_back({text("matchIndex[{}]", member_text(one.member)),
                     to_text(one.index) + (one.is_learner ? " (a learner)" : "")});
    }
    return out;
  }

  static Values result(const Input& /*in*/, const Output& out) {
    return {{"commitIndex", to_text(out.committed)},
            {"the return value", text("{}", out.returned)}};
  }
};

}  // namespace

void student_vote(raft::State& raft, const raft::Io& io, const raft::Message& m) {
  const auto out = call_student<VoteBridge>({LogOutline::of(raft.log),
                                             raft.id(),
                                             raft.term,
                                             raft.vote,
                                             raft.known_leader(),
                                             raft::name_of(raft.role),
                                             raft.election_elapsed,
                                             m.type,
                                             m.from,
                                             m.term,
                                             {m.log_term, m.index}});
  for (const VoteBridge::Reply& reply : out.replies) {
    raft::answer_vote(raft, io, m, reply.granted);
    raft.after_append.back().term = reply.term;
  }
  raft.term = out.term;
  raft.vote = out.vote;
  raft.election_elapsed = out.elapsed;
}

std::optional<Index> student_repair(raft::Log& log, const raft::Io& io, raft::EntryId previous,
                                    std::span<const raftpb::Entry> entries, Index leader_commit) {
  EntryTerms sent{previous.index + 1};
  for (const raftpb::Entry& entry : entries) sent.add(entry.term);
  const auto out = call_student<RepairBridge>({LogOutline::of(log), previous, sent, leader_commit});
  std::vector<raftpb::Entry> appended;
  appended.reserve(out.appended.size());
  for (const raft::EntryId id : out.appended) {
    const std::uint64_t place = id.index - sent.first;
    const Index index = out.appended.front().index + appended.size();
    const bool is_own = id.index >= log.first_index() && log.has(id);
    raftpb::Entry entry = is_own ? log.at(id.index) : raftpb::Entry{{}, id.term, index, Blob()};
    if (place < entries.size() && entries[place].term == id.term) entry = entries[place];
    entry.index = index;
    appended.push_back(std::move(entry));
  }
  if (!appended.empty()) log.append(io, appended);
  raft::LogRepairBridge::set_committed(log, std::max(out.committed, log.first_index() - 1));
  return out.returned;
}

bool student_commit(raft::State& raft, const raft::Io& /*io*/) {
  const raft::JointConfig& voters = raft.cluster.voters;
  CommitBridge::Input in{LogOutline::of(raft.log), raft.id(), raft.term, voters.incoming.ids(),
                         voters.outgoing.ids()};
  for (const auto& [member, progress] : raft.leader().progress)
    in.matches.push_back({member, progress.match, progress.is_learner});
  const auto out = call_student<CommitBridge>(in);
  raft.log.commit_to(out.committed);
  return out.returned;
}

std::span<const BridgeRow> raft_bridges() {
  static constexpr std::array kRows{row_for<VoteBridge>("vote", "cluster"),
                                    row_for<RepairBridge>("repair", "raft-logs"),
                                    row_for<CommitBridge>("commit", "raft-logs")};
  return kRows;
}

}  // namespace orrery::course::function_grader::bridge
