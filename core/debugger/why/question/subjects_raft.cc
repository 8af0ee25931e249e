// The subjects of questions about the leader, a log entry and a member.
#include <algorithm>
#include <ranges>

#include "base/text.h"
#include "narration/entry_durability.h"
#include "narration/key_and_entry_format.h"
#include "narration/list_format.h"
#include "narration/step_context.h"
#include "sim/invariants/member_invariants.h"
#include "sim/invariants/member_status.h"
#include "trace/request_text.h"
#include "why/question/subjects.h"

namespace orrery::explain {
namespace {

// -- the leader

struct PastElection {
  TermLeader winner = {};
  TermLeader previous = {};
  std::vector<Candidacy> campaigns = {};

  const Candidacy* last_campaign_of(std::uint32_t member) const {
    const auto found =
        std::ranges::find(campaigns | std::views::reverse, member, &Candidacy::member);
    return found == campaigns.rend() ? nullptr : &*found;
  }
};

PastElection election_of_term(Slice& slice, Term term) {
  constexpr std::int64_t kTenthsSearched =
      30;  // how far back from an election its rivals are looked for
  PastElection out{.winner = leader_of_term(slice, term)};
  const std::size_t won = out.winner.elected;
  if (won == 0 || out.winner.term != term) return out;
  out.previous = last_leader(slice, won - 1);
  out.campaigns =
      campaigns_between(slice, slice.timeouts_before(won, kTenthsSearched), won, out.previous.term);
  return out;
}

SlicedFact& add_victory(Slice& slice, const TermLeader& winner) {
  const sim::World& before = slice.world_at(winner.elected - 1);
  const server::VolatileState* memory = sim::find_running(before, winner.member);
  const sim::Action action = slice.run().action_before(winner.elected);
  const auto* last_vote = get_if<sim::Deliver>(&action);
  if (memory == nullptr || memory->raft.votes() == nullptr || last_vote == nullptr ||
      slice.flow() == nullptr)
    return slice.add("elected", winner.elected, {winner.member}, {{"term", winner.term}});
  std::vector<std::string> voters{server::to_text(last_vote->message.from)};
  for (const auto& [id, is_granted] : *memory->raft.votes()) {
    if (is_granted) voters.push_back(trace::member_name(before, id));
  }
  std::ranges::sort(voters);
  return slice.add("won", winner.elected, {winner.member},
                   {{"term", winner.term}, {"voters", narration::format_list(voters)}});
}

// Why there was an election, and why its winner won. Returns whether a higher term deposed a sound leader.
bool follow_election(Slice& slice, const PastElection& election) {
  const std::uint32_t no = election.winner.member;
  const Candidacy* winning = election.last_campaign_of(no);
  if (winning != nullptr && winning->told_by != 0) {
    add_campaign(slice, *winning).decides();
    return false;
  }
  if (election.previous.member == 0) slice.add_state("first-election", 0, {}).decides();
  const bool is_deposed =
      election.previous.member != 0 &&
      follow_leader_loss(slice, election.previous, no, election.winner.elected - 1);
  if (winning == nullptr) return is_deposed;
  add_campaign(slice, *winning).as(is_deposed ? SlicedFact::Part::Row : SlicedFact::Part::Remark);
  const auto rival = std::ranges::find_if(election.campaigns, [&](const Candidacy& one) {
    return one.member != no && one.step < winning->step && !one.refusals.empty();
  });
  if (rival != election.campaigns.end() && !is_deposed) {
    add_campaign(slice, *rival).link.weight = FactWeight::Deciding;
    follow_defeat(slice, *rival);
  }
  return is_deposed;
}

void ask_about_election(Slice& slice, const PastElection& election) {
  const TermLeader& winner = election.winner;
  const TermLeader& old = election.previous;
  slice.conclude(add_victory(slice, winner));
  if (old.member != 0) slice.expect(LeaderChangedOutcome{.previous = old.member, .term = old.term});
  std::string question =
      text("Why did n{} become the leader of term {}?", winner.member, winner.term.value());
  if (old.member != 0 && old.member != winner.member)
    question = text("Why did n{} replace n{} as the leader?", winner.member, old.member);
  if (follow_election(slice, election))
    question = text("Why did n{} stop being the leader of term {}?", old.member, old.term.value());
  slice.ask(question, text("election of term {}", winner.term.value()));
}

void ask_about_no_leader(Slice& slice) {
  constexpr std::int64_t kTimeoutsToElect = 4;
  const sim::World& world = slice.world();
  slice.ask(sim::leader_number(world) == 0 ? "Why is there no leader?"
                                           : "Why is there no leader with a quorum?",
            "the leader");
  const bool is_blocked = !blockers_of_any_quorum(world).empty();
  if (is_blocked || last_leader(slice, slice.position()).member != 0) {
    const Nanos timeout = world.config().settings.raft.election_timeout();
    slice.expect(NoLeaderOutcome{}, Nanos(is_blocked ? kTimeoutsToElect * timeout.value() : 0));
  }
  slice.conclude(slice.add_state(
      sim::leader_number(world) == 0 ? KindName("no-leader") : KindName("no-sound-leader"),
      slice.position(), {}));
  follow_missing_leader(slice);
}

// Why a member that did not campaign took no part in the election.
void follow_abstention(Slice& slice, const PastElection& election, std::uint32_t no) {
  const Candidacy* winning = election.last_campaign_of(election.winner.member);
  const std::size_t position = winning == nullptr ? election.winner.elected : winning->step - 1;
  const sim::World& world = slice.world_at(position);
  const server::VolatileState* memory = sim::find_running(world, no);
  if (winning != nullptr) {
    add_campaign(slice, *winning)
        .as(winning->told_by != 0 ? SlicedFact::Part::Reason : SlicedFact::Part::Remark);
  }
  if (winning != nullptr && winning->told_by != 0) return;
  if (memory == nullptr || !trace::process_obstacle(world, no).empty() || winning == nullptr ||
      slice.flow() == nullptr) {
    slice.add_state("absent", position, {no}, {{"term", election.winner.term}}).decides();
    if (no <= world.member_count())
      slice.suspect(trace::process_obstacle(world, no).blockers, position);
  } else if (!memory->raft.cluster().is_voter(memory->raft.id())) {
    slice.add_state("not-a-voter", position, {no}).decides();
  } else {
    add_election_timer(slice, "timer-slower", no, position).decides();
  }
}

std::size_t last_fault(Slice& slice) {
  return trace::last_action(slice.run(), slice.position(), is_fault_or_repair);
}

// A campaign against the leader, around the last fault or repair.
bool follow_failed_challenge(Slice& slice, const TermLeader& leader) {
  const std::size_t fault = std::max(last_fault(slice), leader.elected);
  const std::int64_t timeout = slice.world().config().settings.raft.election_timeout().value();
  const std::vector<Candidacy> campaigns = campaigns_between(
      slice, std::max(leader.elected, slice.timeouts_before(fault, 20)),
      slice.position_at(slice.world_at(fault).now() + (3 * timeout)), leader.term);
  if (campaigns.empty()) return false;
  const Candidacy& last = campaigns.back();
  add_campaign(slice, last);
  follow_defeat(slice, last);
  const raft::Raft& raft = slice.world_at(last.step).member(last.member).running().raft;
  if (raft.role() == raft::RoleName::PreCandidate) {
    slice.add_state("pre-vote-harmless", last.step, {last.member}, {{"term", raft.term()}})
        .remarks();
  }
  return true;
}

// The faults of the leader that its followers do not notice.
trace::Obstacle unnoticed_faults(const sim::World& world, std::uint32_t leader) {
  trace::Obstacle out = trace::lane_obstacle(world, leader, {.kind = server::LaneKind::Apply});
  if (out.empty()) out = trace::lane_obstacle(world, leader, {.kind = server::LaneKind::Commit});
  for (const auto& [no, client] : world.clients()) {
    if (out.empty())
      out = trace::link_obstacle(world, server::client_address(no), server::member_address(leader));
  }
  for (std::uint32_t no = 1; out.empty() && no <= world.member_count(); ++no)
    out = trace::peer_obstacle(world, leader, no);
  return out;
}

void follow_stay(Slice& slice, const TermLeader& leader) {
  const sim::World& world = slice.world();
  const std::uint32_t no = leader.member;
  const FoundCall move = last_call(world, [](const client::Call& call) {
    return trace::message_in<rpc::MoveLeaderRequest, rpc::MaintenanceRequest>(call.request) !=
           nullptr;
  });
  trace::Obstacle lonely = trace::process_obstacle(world, no);
  if (const auto failed = trace_failure(slice, move);
      lonely.empty() && failed && failed->request.first_step > leader.elected)
    return follow_other_failure(slice, *failed);
  if (lonely.empty()) lonely = lasting_quorum_obstacle(world, no);
  if (!lonely.empty()) {
    slice.expect(LeaderStayedOutcome{no, leader.term});
    slice.add_state("quorum-unchecked", slice.position(), {no}).decides();
    slice.suspect(lonely.blockers, slice.position());
  } else if (!follow_failed_challenge(slice, leader)) {
    slice.add_state("heartbeats-arrive", slice.position(), {no}).decides();
    slice.suspect(unnoticed_faults(world, no).blockers, slice.position());
  }
}

// -- an entry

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

// Also the subject of a member that is behind.
void conclude_log_state(Slice& slice, std::uint32_t no) {
  const raft::Log& log = log_of(slice.world(), no);
  slice.conclude(slice.add_state("log-state", slice.position(), {no},
                                 {{"last", log.last_index()},
                                  {"commit", log.committed()},
                                  {"applied", slice.world().member(no).running().applied}}));
}

void ask_about_lacking_entry(Slice& slice, std::uint32_t no, Index index, std::string question) {
  slice.ask(std::move(question), text("entry {}", index.value()));
  conclude_log_state(slice, no);
  const std::vector<trace::Blocker> blockers =
      trace::apply_obstacle(slice.world(), no, index).blockers;
  if (!blockers.empty() && committer_of(slice.world(), index) != 0)
    slice.expect(MemberBehindOutcome{no}, millis(300));
  follow_lag(slice, no, slice.position(), SlicedFact::Part::Remark);
  slice.suspect(blockers, slice.position());
}

void ask_about_commit(Slice& slice, std::uint32_t member, Index index) {
  slice.ask(text("Why is entry {} committed?", index.value()), text("entry {}", index.value()));
  const Term term = log_of(slice.world(), member).term_or_zero(index);
  const auto committer_in = [&](const sim::World& world) {
    const std::uint32_t no = committer_of(world, index);
    const Term known = no == 0 ? Term(0) : log_of(world, no).term_or_zero(index);
    return known == term || known == Term(0) || term == Term(0) ? no : 0;
  };
  const std::size_t step = slice.first_time(
      slice.position(), [&](const sim::World& world) { return committer_in(world) != 0; });
  const std::uint32_t no = step == 0 ? member : committer_in(slice.world_at(step));
  const server::VolatileState* memory = sim::find_running(slice.world_at(step), no);
  if (step == 0) return slice.conclude(slice.add("committed-before", 0, {no}, {{"entry", index}}));
  if (slice.flow() == nullptr || !memory->raft.is_leader() ||
      memory->raft.log().first_index() > index) {
    slice.conclude_step(step);
    return;
  }
  const raftpb::Entry& entry = memory->raft.log().at(index);
  slice.conclude(slice.add("entry-committed", step, {no}, {{"entry", index}}));
  follow_replication(slice, no, {entry.term, index}, step);
  follow_append(slice, entry, step);
}

void ask_about_uncommitted(Slice& slice, std::uint32_t member, Index index) {
  const sim::World& world = slice.world();
  const raftpb::Entry& entry = log_of(world, member).at(index);
  const std::string description = narration::describe_entry(world, entry);
  slice.ask(text("Why is entry {} on n{} ({}) not committed?", index.value(), member, description),
            text("entry {}", index.value()));
  slice.conclude(
      slice.add_state("entry-uncommitted", slice.position(), {member}, {{"entry", index}}));
  const std::uint32_t committer = committer_of(world, index);
  std::uint32_t leader =
      world.member(member).running().raft.is_leader() ? member : sim::leader_number(world);
  if (committer != 0 || leader == 0 || !log_of(world, leader).has({entry.term, index})) {
    slice
        .add_state(committer != 0 ? KindName("entry-superseded") : KindName("entry-leaderless"),
                   slice.position(), {committer}, {{"entry", index}})
        .decides();
    leader = member;
  } else {
    follow_replication(slice, leader, {entry.term, index}, slice.position());
  }
  const std::size_t appended = follow_append(slice, entry, slice.position());
  const Slice::Stretch stretch{appended, slice.position()};
  SlicedFact* loss = committer == 0 && follow_unheard_voters(slice, leader, stretch)
                         ? nullptr
                         : add_first_loss(slice, leader, 0, stretch);
  if (loss != nullptr) loss->decides();
  const std::vector<trace::Blocker> blockers = trace::leader_obstacle(world, leader).blockers;
  follow_blockers(slice, blockers, slice.position());
  if (!blockers.empty() || committer != 0) {
    slice.expect(
        EntryUncommittedOutcome{index, description, count_committed(world, index, description)},
        millis(300));
  }
}

void ask_about_entry_on(Slice& slice, std::uint32_t no, Index index) {
  const sim::World& world = slice.world();
  const raft::Log& log = log_of(world, no);
  const std::string name = text("entry {}", index.value());
  if (log.last_index() < index)
    return ask_about_lacking_entry(slice, no, index, text("Why does n{} not have {}?", no, name));
  if (log.committed() >= index) {
    if (slice.flow() == nullptr || world.member(no).running().applied >= index)
      return ask_about_commit(slice, no, index);
    return ask_about_lacking_entry(slice, no, index, text("Why has n{} not applied {}?", no, name));
  }
  if (follow_forgotten_commit(slice, no, index)) {
    slice.ask(text("Why has n{} not committed {}?", no, name), name);
    return slice.conclude(
        slice.add_state("entry-uncommitted", slice.position(), {no}, {{"entry", index}}));
  }
  const std::uint32_t committer = committer_of(world, index);
  if (committer == 0 || log_of(world, committer).term_or_zero(index) != log.term_or_zero(index))
    return ask_about_uncommitted(slice, no, index);
  ask_about_lacking_entry(slice, no, index, text("Why has n{} not committed {}?", no, name));
}

// -- a member

// The step since which the member is down. One that refuses to start never comes up, so that is the last attempt.
std::size_t step_of_stop(Slice& slice, std::uint32_t no, std::size_t position) {
  const std::size_t attempt =
      trace::last_action(slice.run(), position, [&](const sim::Action& action) {
        const auto* restart = get_if<sim::Restart>(&action);
        const auto* join = get_if<sim::Join>(&action);
        return (restart != nullptr && restart->member == no) ||
               (join != nullptr && join->member == no);
      });
  return std::max(attempt,
                  trace::step_behind({.at = server::member_address(no)}, slice.run(), position));
}

// etcd exits on purpose for these reasons.
std::optional<KindName> orderly_exit(server::StopReason reason) {
  using enum server::StopReason;
  if (reason == Removed) return KindName("exit-removed");
  if (reason == AlreadyBootstrapped) return KindName("exit-bootstrapped");
  if (reason == NotListed) return KindName("exit-unlisted");
  if (reason == DiskFull) return KindName("exit-disk-full");
  if (reason == DiskError) return KindName("exit-disk-error");
  return std::nullopt;
}

void ask_about_stop(Slice& slice, std::uint32_t no, std::size_t step) {
  const std::string about = text("member n{}", no);
  slice.ask(text("Why is n{} down?", no), about);
  if (step == 0) return slice.conclude(slice.add_state("down", slice.position(), {no}));
  const server::Member& member = slice.world_at(step).member(no);
  if (member.status() != server::Status::Panicked) {
    slice.suspect({{.at = server::member_address(no)}}, step);
    slice.add_state("not-restarted", 0, {no}, {{"time", slice.world_at(step).now()}}).decides();
    return slice.conclude(slice.add_state("down", step, {no}));
  }
  slice.expect(MemberDownOutcome{no});
  if (invariants::was_removed(member)) slice.suspect({{.at = server::member_address(no)}}, step);
  if (const auto reason = orderly_exit(member.stop_reason());
      reason && invariants::has_exited(member)) {
    slice.ask(text("Why did n{} exit?", no), about);
    slice.add_state(*reason, 0, {no}).decides();
    return slice.conclude(slice.add("exited", step, {no}));
  }
  slice.ask(text("Why did n{} panic?", no), about);
  slice.conclude_step(step, LinkRole::Harm);
}

void add_rising_term(Slice& slice, std::uint32_t no) {
  const raft::Raft& raft = slice.world().member(no).running().raft;
  if (raft.role() != raft::RoleName::Candidate || raft.state().config.pre_vote ||
      slice.flow() == nullptr)
    return;
  const std::size_t step = slice.since_on(
      no, slice.position(),
      [&](const server::VolatileState& memory) { return memory.raft.term() >= raft.term(); });
  slice.add("raised-term", step, {no}, {{"term", raft.term()}}).remarks();
}

}  // namespace

Result<void> ask_about(Slice& slice, const ElectionTopic& topic) {
  const sim::World& world = slice.world();
  Term term = topic.term;
  if (term == Term(0)) {
    const std::uint32_t leader = sim::leader_number(world);
    if (leader == 0 ||
        (steady_leader(world) == 0 && !trace::leader_obstacle(world, leader).empty())) {
      ask_about_no_leader(slice);
      return {};
    }
    term = world.member(leader).running().raft.term();
  }
  const PastElection election = election_of_term(slice, term);
  if (election.winner.term != term || election.winner.elected == 0) {
    return fail(Errc::NotFound, text("no leader was elected in term {} up to this step; `why "
                                     "leader` asks about the latest election",
                                     term.value()));
  }
  ask_about_election(slice, election);
  return {};
}

Result<void> ask_about(Slice& slice, const CandidateTopic& topic) {
  const sim::World& world = slice.world();
  const std::uint32_t no = topic.member;
  const std::uint32_t leader = sim::leader_number(world);
  if (leader == 0 || leader == no) return ask_about(slice, ElectionTopic{});
  const raft::Raft& raft = world.member(leader).running().raft;
  slice.ask(text("Why is n{} the leader, and not n{}?", leader, no), text("member n{}", no));
  slice.conclude(
      slice.add_state("not-leading", slice.position(), {leader, no}, {{"term", raft.term()}}));
  if (raft.cluster().is_learner(world.member(no).id())) {
    slice.add_state("not-a-voter", slice.position(), {no}).decides();
    return {};
  }
  PastElection election = election_of_term(slice, raft.term());
  if (election.winner.elected != 0) add_victory(slice, election.winner).as(LinkRole::Spread);
  if (no == election.previous.member) {
    slice.expect(NotLeaderOutcome{no});
    follow_election(slice, election);
    return {};
  }
  const std::size_t recent =
      std::max(election.winner.elected, slice.timeouts_before(slice.position(), 20));
  std::ranges::copy_if(campaigns_between(slice, recent, slice.position(), Term(0)),
                       std::back_inserter(election.campaigns),
                       [&](const Candidacy& one) { return one.member == no; });
  if (const Candidacy* campaign = election.last_campaign_of(no)) {
    add_campaign(slice, *campaign);
    follow_defeat(slice, *campaign);
  } else {
    follow_abstention(slice, election, no);
  }
  return {};
}

Result<void> ask_about(Slice& slice, const LeaderStayedTopic& topic) {
  const std::uint32_t no = topic.member != 0 ? topic.member : sim::leader_number(slice.world());
  const server::VolatileState* memory = sim::find_running(slice.world(), no);
  if (memory == nullptr || !memory->raft.is_leader()) return ask_about(slice, ElectionTopic{});
  const PastElection election = election_of_term(slice, memory->raft.term());
  const bool was_replaced = topic.member == 0 || election.previous.member == no;
  const std::size_t fault = last_fault(slice);
  if (was_replaced && election.previous.member != 0 && fault != 0 &&
      fault < election.winner.elected) {
    ask_about_election(slice, election);
    return {};
  }
  slice.ask(text("Why is n{} still the leader?", no), "the leader");
  slice.conclude(
      slice.add_state("still-leads", slice.position(), {no}, {{"term", memory->raft.term()}}));
  follow_stay(slice, {no, memory->raft.term(), election.winner.elected});
  return {};
}

bool ask_about_lost_entry(Slice& slice, std::size_t step, Index named) {
  const sim::Action action = slice.run().action_before(step);
  const narration::StepScene scene(slice.world_at(step - 1), action, slice.world_at(step));
  const raftpb::Message* append = scene.arrived(raftpb::MessageType::App);
  if (append == nullptr || !scene.before.config().program.empty()) return false;
  const auto lost = narration::taken_from(scene, *append).thrown_away;
  if (!lost) return false;
  const raft::Log& log = scene.was->raft.log();
  Index index = std::max(lost->first, named);
  while (index <= lost->last && !narration::is_client_request(log.at(index))) ++index;
  if (index > lost->last || (named != Index(0) && index != named)) return false;
  const raftpb::Entry& entry = log.at(index);
  const std::string description = narration::describe_entry(scene.before, entry);
  slice.ask(text("Why was \"{}\" (entry {}, term {}) overwritten?", description, index.value(),
                 entry.term.value()),
            text("entry {}", index.value()));
  slice.expect(
      EntryUncommittedOutcome{index, description, count_committed(scene.after, index, description)},
      millis(300));
  slice.conclude(slice.add("entry-overwritten", step, {scene.member},
                           {{"entry", index}, {"term", entry.term}}));
  const std::size_t appended = follow_append(slice, entry, step - 1);
  follow_later_leaders(slice, {entry.term, index}, append->term, step);
  add_first_loss(slice, last_leader(slice, appended).member, 0, {appended, step});
  return true;
}

Result<void> ask_about(Slice& slice, const EntryTopic& topic) {
  const sim::World& world = slice.world();
  const Index index = topic.index != Index(0) ? topic.index : entry_in_question(world);
  slice.topic() = EntryTopic{index, topic.member, topic.expected};
  const std::uint32_t holder = best_holder(world, index);
  if (holder == 0 || index == Index(0)) {
    return fail(
        Errc::NotFound,
        text("no running member has a log entry {}; `show log` prints the logs", index.value()));
  }
  if (topic.member != 0 && !world.member(topic.member).up())
    return fail(member_to_ask(world, topic.member).error());
  // The entry that the user expected there may have given way to another.
  const bool may_be_lost = topic.index != Index(0) && topic.expected == UserExpects::Present;
  for (std::uint32_t no = 1; may_be_lost && no <= world.member_count(); ++no) {
    if (!world.member(no).up() || world.member(no).program() != nullptr) continue;
    const Term term = log_of(world, no).term_or_zero(index);
    const std::size_t step =
        slice.since_on(no, slice.position(), [&](const server::VolatileState& memory) {
          return memory.raft.log().term_or_zero(index) == term;
        });
    if (step != 0 && ask_about_lost_entry(slice, step, index)) return {};
  }
  ask_about_entry_on(slice, topic.member != 0 ? topic.member : holder, index);
  return {};
}

Result<void> ask_about(Slice& slice, const MemberStateTopic& topic) {
  const sim::World& world = slice.world();
  const std::uint32_t no = topic.member;
  const server::VolatileState* memory = sim::find_running(world, no);
  if (memory == nullptr) {
    ask_about_stop(slice, no, step_of_stop(slice, no, slice.position()));
    return {};
  }
  const Index furthest = sim::find_furthest(world)->applied;
  const trace::Obstacle obstacle = trace::leader_obstacle(world, no);
  const std::uint32_t leader = sim::leader_number(world);
  if (memory->applied < furthest && !trace::apply_obstacle(world, no, furthest).blockers.empty()) {
    slice.ask(text("Why is n{} behind?", no), text("member n{}", no));
    slice.expect(MemberBehindOutcome{no}, millis(300));
    slice.conclude(slice
                       .add_state("behind", slice.position(), {no, furthest_member(world)},
                                  {{"applied", memory->applied}, {"newer", furthest}})
                       .as(LinkRole::Outcome));
    follow_lag(slice, no, slice.position());
  } else if (obstacle.blockers.empty() || leader == 0) {
    return leader == no || leader == 0 ? ask_about(slice, ElectionTopic{})
                                       : ask_about(slice, CandidateTopic{no});
  } else {
    slice.ask(std::ranges::any_of(obstacle.blockers, only_delays)
                  ? text("Why are writes through n{} held up?", no)
                  : text("Why can n{} not serve writes?", no),
              text("member n{}", no));
    slice.conclude(slice.add_state("writes-held-up", slice.position(), {no}));
    slice.add_state("leader-unreached", slice.position(), {no}).decides();
    follow_blockers(slice, obstacle.blockers, slice.position());
  }
  add_rising_term(slice, no);
  return {};
}

Result<void> ask_about(Slice& slice, const PanicTopic& topic) {
  // A member that has panicked is down until a restart, so each restart is a place to look.
  std::size_t position = slice.position();
  while (true) {
    const sim::World& world = slice.world_at(position);
    for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
      if (world.member(no).status() != server::Status::Panicked ||
          (topic.member != 0 && topic.member != no))
        continue;
      slice.topic() = PanicTopic{no};
      ask_about_stop(slice, no, step_of_stop(slice, no, position));
      return {};
    }
    position = trace::last_action(slice.run(), position, [](const sim::Action& action) {
      return holds_alternative<sim::Restart>(action) || holds_alternative<sim::Join>(action);
    });
    if (position-- == 0) break;
  }
  return fail(Errc::NotFound, topic.member == 0
                                  ? "no member has panicked up to this step"
                                  : text("n{} has not panicked up to this step", topic.member));
}

}  // namespace orrery::explain
