// Answers Why? about a log entry: why it is committed, why not, why it was overwritten, or why a member lacks it.
#include <algorithm>
#include <tuple>

#include "base/text.h"
#include "explain/narration/entry_durability.h"
#include "explain/narration/key_and_entry_format.h"
#include "explain/narration/why/why.h"
#include "explain/question/topics.h"
#include "explain/question/world_facts.h"
#include "sim/world_lookups.h"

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

class EntryInquiry {
 public:
  EntryInquiry(Inquiry& inquiry, Index index, std::uint32_t member)
      : inquiry_(inquiry),
        world_(inquiry.world()),
        index_(index),
        member_(member),
        name_(text("entry {}", index.value())) {}

  void answer() {
    const raft::Log& log = log_of(world_, member_);
    const std::uint32_t committer = committer_of(world_, index_);
    if (log.last_index() < index_)
      return answer_behind(text("Why does n{} not have {}?", member_, name_));
    if (log.committed() >= index_) {
      const bool is_etcd = world_.member(member_).program() == nullptr;
      if (is_etcd && world_.member(member_).running().applied < index_)
        return answer_behind(text("Why has n{} not applied {}?", member_, name_));
      return answer_committed();
    }
    const Term other = committer == 0 ? Term(0) : log_of(world_, committer).term_or_zero(index_);
    if (committer != 0 && other == log.term_or_zero(index_))
      return answer_behind(text("Why has n{} not committed {}?", member_, name_));
    answer_uncommitted(committer, other);
  }

 private:
  LinkView view() const { return {"raft-logs", member_}; }

  void answer_behind(const std::string& question) {
    inquiry_.ask(question, name_);
    const trace::Obstacle obstacle = trace::apply_obstacle(world_, member_, index_);
    inquiry_.add_faults(obstacle.blockers, inquiry_.position());
    if (!obstacle.blockers.empty() && committer_of(world_, index_) != 0)
      inquiry_.expect({.kind = WhyOutcome::Kind::MemberBehind, .member = member_}, millis(300));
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
    const std::size_t step = inquiry_.since(inquiry_.position(), [&](const sim::World& world) {
      return committer_of(world, index_) != 0;
    });
    inquiry_.add_causes_of(step);
    const narration::Answer answer = narration::why(inquiry_.run(), step);
    inquiry_.conclude(step == 0 || answer.causes.empty()
                          ? "It was committed before this run began."
                          : answer.causes.back().text + " " + answer.text,
                      LinkRole::Outcome, step, "", view());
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
    const std::string count = text("It is on {} of {} disks", disks, voters);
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
    const std::size_t appended = inquiry_.since_on(
        member_, inquiry_.position(),
        [&](const server::VolatileState& memory) { return memory.raft.log().has(entry); });
    inquiry_.add_causes_of(appended);
    inquiry_.add_narrated(LinkRole::Spread, appended);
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
      inquiry_.expect({.kind = WhyOutcome::Kind::EntryUncommitted,
                       .number = count_committed(world_, index_, description),
                       .text = description},
                      millis(300));
    }
    inquiry_.conclude(obstacle.text, LinkRole::Outcome, inquiry_.position(),
                      text("n{}'s commitIndex is still {}.", member_, log.committed().value()),
                      view());
  }

  Inquiry& inquiry_;
  const sim::World& world_;
  Index index_;
  std::uint32_t member_;
  std::string name_;
};

}  // namespace

Result<void> ask_about_entry(Inquiry& inquiry) {
  const sim::World& world = inquiry.world();
  WhyTopic& topic = inquiry.topic();
  if (topic.number == 0) topic.number = static_cast<std::int64_t>(entry_in_question(world).value());
  const Index index(static_cast<std::uint64_t>(topic.number));
  const std::uint32_t holder = best_holder(world, index);
  if (holder == 0 || topic.number <= 0) {
    return fail(
        Errc::NotFound,
        text("no running member has a log entry {}; `show log` prints the logs", topic.number));
  }
  if (topic.member != 0 && !world.member(topic.member).up())
    return fail(member_to_ask(world, topic.member).error());
  EntryInquiry(inquiry, index, topic.member != 0 ? topic.member : holder).answer();
  return {};
}

}  // namespace orrery::explain
