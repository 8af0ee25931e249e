// Answers Why? about a log entry: why it is committed, why not, why it was overwritten, or why a member lacks it.
#include <algorithm>
#include <tuple>
#include <utility>

#include "base/text.h"
#include "narration/entry_durability.h"
#include "narration/key_and_entry_format.h"
#include "narration/list_format.h"
#include "sim/world_lookups.h"
#include "why/question/leadership.h"
#include "why/question/topics.h"
#include "why/question/write_origin.h"
#include "why/steps/why.h"

namespace orrery::explain {
namespace {

const raft::Log& log_of(const sim::World& world, std::uint32_t member) {
  return world.member(member).running().raft.log();
}

// The running member with the most up-to-date log among those that reach the index, or 0.
std::uint32_t best_holder(const sim::World& world, Index index) {
  std::uint32_t out = 0;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (!world.member(no).up() || log_of(world, no).last_index() < index) continue;
    const auto rank = [&](std::uint32_t member) {
      const raft::Log& log = log_of(world, member);
      return std::tuple(log.last_entry().term, log.committed(), log.last_index());
    };
    if (out == 0 || rank(no) > rank(out)) out = no;
  }
  return out;
}

// The oldest entry that a member holds and none has committed, or else the last one.
Index entry_in_question(const sim::World& world) {
  Index committed;
  Index last;
  for (const server::VolatileState* memory : sim::all_running(world)) {
    committed = std::max(committed, memory->raft.log().committed());
    last = std::max(last, memory->raft.log().last_index());
  }
  return std::min(committed + 1, last);
}

// A member that has committed the index, or 0.
std::uint32_t committer_of(const sim::World& world, Index index) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (world.member(no).up() && log_of(world, no).committed() >= index) return no;
  }
  return 0;
}

// An entry, and the step in which its leader appended it.
struct EntryBirth {
  std::size_t step = 0;      // 0 = before the run began
  std::uint32_t leader = 0;  // 0 with the step
  std::string what;          // `c1's "put a 1"`
};

// Adds the request and the append.
EntryBirth add_birth(Inquiry& inquiry, const raftpb::Entry& entry, std::size_t until) {
  const auto holder_in = [&](const sim::World& world) {
    for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
      if (world.member(no).up() && log_of(world, no).has({entry.term, entry.index})) return no;
    }
    return 0U;
  };
  const std::size_t step =
      inquiry.first_time(until, [&](const sim::World& world) { return holder_in(world) != 0; });
  EntryBirth out{step, step == 0 ? 0 : holder_in(inquiry.world_at(step)),
                 text("\"{}\"", narration::describe_entry(inquiry.world_at(until), entry))};
  if (step == 0) return out;
  const WriteOrigin origin = origin_of_entry(inquiry, step, entry);
  add_request_link(inquiry, origin);
  if (origin.client != 0) out.what = origin_text(inquiry, origin);
  inquiry.add_narrated(LinkRole::Spread, step);
  return out;
}

// The voters that have the entry on disk, in the leader's configuration.
std::vector<std::string> disks_holding(const sim::World& world, const raft::Raft& leader,
                                       raft::EntryId entry) {
  std::vector<std::string> out;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const NodeId id = world.member(no).id();
    const raft::Progress* known = leader.progress()->find(id);
    const bool has_it = world.member(no).up()
                            ? narration::is_on_disk(world.member(no).running(), entry)
                            : known != nullptr && known->match >= entry.index;
    if (has_it && leader.cluster().is_voter(id)) out.push_back(text("n{}", no));
  }
  return out;
}

// The entries that the step replaced in a follower's log.
std::optional<narration::EntrySpan> overwritten_in(const narration::StepScene& scene) {
  const raftpb::Message* append = scene.arrived(raftpb::MessageType::App);
  if (append == nullptr || !scene.before.config().program.empty()) return std::nullopt;
  return narration::taken_from(scene, *append).thrown_away;
}

// A leadership that began while an entry was uncommitted.
struct LaterLeader {
  std::size_t elected = 0;
  std::uint32_t member = 0;
  Term term;
  bool has_entry = false;
};

// Those after the entry's own term and up to `last`. A new leader appends an entry at once, so the logs show each term.
std::vector<LaterLeader> leaders_after(Inquiry& inquiry, raft::EntryId entry, Term last,
                                       std::size_t until) {
  std::vector<LaterLeader> out;
  for (Term term = entry.term + 1; term <= last; term = out.back().term + 1) {
    const auto has_term = [&](const server::VolatileState* memory) {
      return memory->raft.log().last_entry().term >= term;
    };
    const std::size_t step = inquiry.first_time(until, [&](const sim::World& world) {
      return std::ranges::any_of(sim::all_running(world), has_term);
    });
    const sim::World& then = inquiry.world_at(step);
    const auto running = sim::all_running(then);
    const auto leader = std::ranges::find_if(running, has_term);
    if (step == 0 || leader == running.end() || !(*leader)->raft.is_leader()) break;
    const raft::Raft& raft = (*leader)->raft;
    out.push_back({step, then.number_of(raft.id()), raft.term(), raft.log().has(entry)});
  }
  return out;
}

// A member that is down counts with what its disk had when it stopped.
std::vector<std::string> holders_at(Inquiry& inquiry, raft::EntryId entry, std::size_t position) {
  std::vector<std::string> out;
  for (std::uint32_t no = 1; no <= inquiry.world_at(position).member_count(); ++no) {
    const bool is_up = inquiry.world_at(position).member(no).up();
    const trace::Blocker down{.at = server::member_address(no)};
    const std::size_t next =
        is_up ? position + 1 : trace::step_behind(down, inquiry.run(), position);
    const auto* memory = next == 0 ? nullptr : sim::find_running(inquiry.world_at(next - 1), no);
    if (memory == nullptr || !memory->raft.cluster().is_voter(memory->raft.id())) continue;
    if (is_up ? memory->raft.log().has(entry) : narration::is_on_disk(*memory, entry))
      out.push_back(text("n{}", no));
  }
  return out;
}

// Empty unless a later leader had brought the entry to a majority when the last of `leaders` was elected.
std::string explain_lost_majority(Inquiry& inquiry, raft::EntryId entry,
                                  const std::vector<LaterLeader>& leaders) {
  const auto spreader =
      std::ranges::find(leaders.rbegin(), leaders.rend(), true, &LaterLeader::has_entry);
  if (spreader == leaders.rend()) return {};
  const LaterLeader& winner = leaders.back();
  const raft::Raft& raft = inquiry.world_at(winner.elected).member(winner.member).running().raft;
  const Term last = raft.log().term_or_zero(Index(raft.log().last_index().value() - 1));
  const std::vector<std::string> holders = holders_at(inquiry, entry, winner.elected);
  if (last <= entry.term || holders.size() < raft::majority_of(raft.cluster().voters.ids().size()))
    return {};
  return text(
      "By the end of term {}, a majority had it: {}. That does not commit an entry of an earlier "
      "term (Figure 8 of the Raft paper). n{} could still win, because its log ended with an entry "
      "of term {}.",
      spreader->term.value(), narration::format_list(holders), winner.member, last.value());
}

class EntryInquiry {
 public:
  EntryInquiry(Inquiry& inquiry, Index index, std::uint32_t member)
      : inquiry_(inquiry),
        world_(inquiry.world()),
        index_(index),
        member_(member),
        name_(text("entry {}", index.value())) {}

  void answer(UserExpects expected) {
    const raft::Log& log = log_of(world_, member_);
    const std::uint32_t committer = committer_of(world_, index_);
    if (log.last_index() < index_)
      return answer_behind(text("Why does n{} not have {}?", member_, name_));
    if (log.committed() >= index_) {
      const bool is_etcd = world_.member(member_).program() == nullptr;
      if (is_etcd && world_.member(member_).running().applied < index_)
        return answer_behind(text("Why has n{} not applied {}?", member_, name_));
      if (expected == UserExpects::Present) inquiry_.correct_user("It is committed.");
      return answer_committed();
    }
    if (answer_forgotten()) return;
    const Term other = committer == 0 ? Term(0) : log_of(world_, committer).term_or_zero(index_);
    if (committer != 0 && other == log.term_or_zero(index_))
      return answer_behind(text("Why has n{} not committed {}?", member_, name_));
    answer_uncommitted(committer, other);
  }

 private:
  LinkView view() const { return {"raft-logs", member_}; }

  // Returns false, and adds nothing, unless the member had committed the entry before its last crash.
  bool answer_forgotten() {
    const std::size_t crash =
        trace::last_action(inquiry_.run(), inquiry_.position(), [&](const sim::Action& action) {
          return holds_alternative<sim::Crash>(action) && get<sim::Crash>(action).member == member_;
        });
    const server::VolatileState* before =
        crash == 0 ? nullptr : sim::find_running(inquiry_.world_at(crash - 1), member_);
    if (before == nullptr || before->raft.log().committed() < index_) return false;
    inquiry_.ask(text("Why has n{} not committed {}?", member_, name_), name_);
    inquiry_.add_narrated(LinkRole::Trigger, crash);
    inquiry_.conclude(
        text("n{} lost its commit index of {} in its crash. A record that changes only the commit "
             "index waits in "
             "the WAL's buffer without an fsync, whereas the backend commits every 100 ms.",
             member_, before->raft.log().committed().value()),
        LinkRole::Outcome, inquiry_.position(), text("n{} has not committed {}.", member_, name_),
        view());
    return true;
  }

  void answer_behind(const std::string& question) {
    inquiry_.ask(question, name_);
    const trace::Obstacle obstacle = trace::apply_obstacle(world_, member_, index_);
    inquiry_.add_faults(obstacle.blockers, inquiry_.position());
    if (!obstacle.blockers.empty() && committer_of(world_, index_) != 0)
      inquiry_.expect(MemberBehindOutcome{member_}, millis(300));
    const raft::Log& log = log_of(world_, member_);
    const std::string state =
        text("n{} has the log up to {}, committed up to {} and applied up to {}", member_,
             log.last_index().value(), log.committed().value(),
             world_.member(member_).running().applied.value());
    inquiry_.conclude(obstacle.empty() ? state + ", and nothing keeps it from catching up."
                                       : trace::with_obstacle(state, obstacle).text,
                      LinkRole::Outcome, inquiry_.position(), state + ".", view());
  }

  void answer_committed() {
    inquiry_.ask(text("Why is {} committed?", name_), name_);
    const Term term = log_of(world_, member_).term_or_zero(index_);
    const auto committer_in = [&](const sim::World& world) {
      const std::uint32_t no = committer_of(world, index_);
      const Term known = no == 0 ? Term(0) : log_of(world, no).term_or_zero(index_);
      return known == term || known == Term(0) || term == Term(0) ? no : 0;
    };
    const std::size_t step = inquiry_.first_time(
        inquiry_.position(), [&](const sim::World& world) { return committer_in(world) != 0; });
    if (step == 0) {
      return inquiry_.conclude("It was committed before this run began.", LinkRole::Outcome, 0, "",
                               view());
    }
    const sim::World& then = inquiry_.world_at(step);
    const std::uint32_t no = committer_in(then);
    const raft::Raft& raft = then.member(no).running().raft;
    if (then.member(no).program() == nullptr && raft.is_leader() &&
        raft.log().first_index() <= index_) {
      return inquiry_.conclude(explain_commit(no, step), LinkRole::Outcome, step, "",
                               {"raft-logs", no});
    }
    inquiry_.add_causes_of(step);
    inquiry_.conclude(narration::why(inquiry_, step).text, LinkRole::Outcome, step, "", view());
  }

  std::string explain_commit(std::uint32_t leader, std::size_t step) {
    const sim::World& then = inquiry_.world_at(step);
    const raft::Raft& raft = then.member(leader).running().raft;
    const raftpb::Entry& entry = raft.log().at(index_);
    const EntryBirth birth = add_birth(inquiry_, entry, step);
    const raft::EntryId id{entry.term, index_};
    const std::vector<std::string> disks = disks_holding(then, raft, id);
    const std::size_t quorum = raft::majority_of(raft.cluster().voters.ids().size());
    const std::string fact = text("Entry {} holds {}.", index_.value(), birth.what);
    if (disks.size() < quorum) {
      return text(
          "{} The leader n{} committed it before a quorum ({}) had it on disk, so a crash could "
          "still lose it.",
          fact, leader, trace::quorum_text(then, leader));
    }
    inquiry_.add_narrated(LinkRole::Spread,
                          inquiry_.since_after(birth.step, step, [&](const sim::World& world) {
                            const auto is_durable = [&](const server::VolatileState* memory) {
                              return narration::is_on_disk(*memory, id);
                            };
                            return std::cmp_greater_equal(
                                std::ranges::count_if(sim::all_running(world), is_durable), quorum);
                          }));
    if (entry.term != raft.term() &&
        raft.log().term_or_zero(raft.log().committed()) == raft.term()) {
      return text(
          "{} It is from term {}, so the leader n{} committed it with a later entry of its own "
          "term {}.",
          fact, entry.term.value(), leader, raft.term().value());
    }
    return text(
        "{} The leader n{} committed it once a quorum ({}) had fsynced it; it was on {} then.",
        fact, leader, trace::quorum_text(then, leader), narration::format_list(disks));
  }

  // Why the entry's leader, or its successor, has not committed it.
  trace::Obstacle commit_obstacle(raft::EntryId entry) const {
    std::uint32_t leader = sim::leader_number(world_);
    if (world_.member(member_).running().raft.is_leader()) leader = member_;
    if (leader == 0 || !log_of(world_, leader).has(entry)) {
      return trace::with_obstacle("Only a leader commits, and none has the entry",
                                  trace::leader_obstacle(world_, member_));
    }
    const server::VolatileState& leads = world_.member(leader).running();
    const std::size_t voters = leads.raft.cluster().voters.ids().size();
    const std::size_t disks = narration::disks_with(world_, leads, entry);
    // The disk of a member that is down may have it without the leader's knowledge.
    const bool may_be_more = disks < voters && entry.term != leads.raft.term() &&
                             sim::all_running(world_).size() < world_.member_count();
    const std::string count =
        text("It is on {}{} of {} disks", may_be_more ? "at least " : "", disks, voters);
    const trace::Obstacle obstacle = trace::leader_obstacle(world_, leader);
    if (disks < raft::majority_of(voters)) {
      return trace::with_obstacle(
          text("{} and needs a quorum of {}", count, raft::majority_of(voters)), obstacle);
    }
    if (entry.term == leads.raft.term()) {
      return trace::with_obstacle(text("{}, but n{} has not counted them", count, leader),
                                  obstacle);
    }
    return trace::with_obstacle(
        text("{}, but is from term {}, and n{} commits it only through an entry of its own term {}",
             count, entry.term.value(), leader, leads.raft.term().value()),
        obstacle);
  }

  void answer_uncommitted(std::uint32_t committer, Term other) {
    const raft::Log& log = log_of(world_, member_);
    const raft::EntryId entry{log.term_or_zero(index_), index_};
    const std::string description = narration::describe_entry(world_, log.at(index_));
    inquiry_.ask(text("Why is {} on n{} ({}) not committed?", name_, member_, description), name_);
    add_birth(inquiry_, log.at(index_), inquiry_.position());
    trace::Obstacle obstacle = commit_obstacle(entry);
    if (committer != 0) {
      obstacle = trace::with_obstacle(
          text("n{} has committed a later leader's entry{} at that index, so this one will be "
               "overwritten",
               committer, other == Term(0) ? "" : text(" of term {}", other.value())),
          trace::leader_obstacle(world_, member_));
    }
    inquiry_.add_faults(obstacle.blockers, inquiry_.position());
    if (!obstacle.blockers.empty() || committer != 0) {
      inquiry_.expect(EntryUncommittedOutcome{index_, description,
                                              count_committed(world_, index_, description)},
                      millis(300));
    }
    inquiry_.conclude(as_sentence(obstacle.text), LinkRole::Outcome, inquiry_.position(),
                      text("n{}'s commitIndex is still {}.", member_, log.committed().value()),
                      view());
  }

  Inquiry& inquiry_;
  const sim::World& world_;
  Index index_;
  std::uint32_t member_;
  std::string name_;
};

// Why a later leader's entries replaced this one. requires: the step has removed it from a log
std::string explain_overwrite(Inquiry& inquiry, const narration::StepScene& scene, std::size_t step,
                              Index index) {
  const raft::EntryId entry{scene.was->raft.log().term_or_zero(index), index};
  const EntryBirth birth = add_birth(inquiry, scene.was->raft.log().at(index), step - 1);
  const std::uint32_t successor = scene.message->from.no;
  const Term term = scene.raft_message->term;
  const std::vector<LaterLeader> leaders = leaders_after(inquiry, entry, term, step);
  for (const LaterLeader& one : leaders) {
    if (one.elected <= birth.step) continue;
    const std::string_view has = one.has_entry ? ", with the entry" : ", without the entry";
    inquiry.add(LinkRole::Spread, one.elected,
                text("n{} becomes the leader of term {}{}.", one.member, one.term.value(),
                     one.term == term ? "" : has),
                {"raft-logs", one.member});
  }
  const std::string rule = text(
      "n{} became the leader of term {} without it, and a leader's log replaces its followers'.",
      successor, term.value());
  if (birth.step == 0) return rule;
  const std::string spread = explain_lost_majority(inquiry, entry, leaders);
  return text("n{} appended {} as entry {}. {}{}", birth.leader, birth.what, index.value(),
              spread.empty() ? "" : spread + " ", rule);
}

}  // namespace

bool ask_about_lost_entry(Inquiry& inquiry, std::size_t step, Index named) {
  const sim::Action action = inquiry.run().action_before(step);
  const narration::StepScene scene(inquiry.world_at(step - 1), action, inquiry.world_at(step));
  const auto lost = overwritten_in(scene);
  if (!lost) return false;
  const raft::Log& log = scene.was->raft.log();
  Index index = std::max(lost->first, named);
  while (index <= lost->last && !narration::is_client_request(log.at(index))) ++index;
  if (index > lost->last || (named != Index(0) && index != named)) return false;
  const std::string description = narration::describe_entry(scene.before, log.at(index));
  inquiry.ask(text("Why was \"{}\" (entry {}, term {}) overwritten?", description, index.value(),
                   log.at(index).term.value()),
              text("entry {}", index.value()));
  inquiry.expect(
      EntryUncommittedOutcome{index, description, count_committed(scene.after, index, description)},
      millis(300));
  inquiry.conclude(explain_overwrite(inquiry, scene, step, index), LinkRole::Outcome, step, "",
                   {"raft-logs", scene.member});
  return true;
}

Result<void> ask_about(Inquiry& inquiry, const EntryTopic& topic) {
  const sim::World& world = inquiry.world();
  const Index index = topic.index != Index(0) ? topic.index : entry_in_question(world);
  inquiry.topic() = EntryTopic{index, topic.member, topic.expected};
  const std::uint32_t holder = best_holder(world, index);
  if (holder == 0 || index == Index(0)) {
    return fail(
        Errc::NotFound,
        text("no running member has a log entry {}; `show log` prints the logs", index.value()));
  }
  if (topic.member != 0 && !world.member(topic.member).up())
    return fail(member_to_ask(world, topic.member).error());
  // The entry that the user expected there may have given way to another.
  for (std::uint32_t no = 1; topic.index != Index(0) && topic.expected == UserExpects::Present &&
                             no <= world.member_count();
       ++no) {
    if (!world.member(no).up() || world.member(no).program() != nullptr) continue;
    const Term term = log_of(world, no).term_or_zero(index);
    const std::size_t step =
        inquiry.since_on(no, inquiry.position(), [&](const server::VolatileState& memory) {
          return memory.raft.log().term_or_zero(index) == term;
        });
    if (step != 0 && ask_about_lost_entry(inquiry, step, index)) return {};
  }
  EntryInquiry(inquiry, index, topic.member != 0 ? topic.member : holder).answer(topic.expected);
  return {};
}

}  // namespace orrery::explain
