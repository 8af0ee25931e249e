#include "why/question/campaigns.h"

#include <algorithm>
#include <map>
#include <optional>
#include <ranges>

#include "base/safety_rules.h"
#include "base/text.h"
#include "narration/condition_text.h"
#include "narration/list_format.h"
#include "narration/step_context.h"
#include "sim/replay.h"
#include "sim/world_lookups.h"

namespace orrery::explain {
namespace {

using raftpb::MessageType;

constexpr std::string_view kOwnVote = "itself";

bool is_campaigning(const raft::Raft& raft) {
  return raft.role() == raft::RoleName::Candidate || raft.role() == raft::RoleName::PreCandidate;
}

bool begins_campaign(const narration::StepScene& scene) {
  if (!scene.runs() || !is_campaigning(scene.is->raft)) return false;
  const raft::Raft& was = scene.was->raft;
  if (!is_campaigning(was)) return true;
  if (scene.on_lane(server::LaneKind::Node)) return scene.is->raft.state().election_elapsed == 0;
  return was.role() == raft::RoleName::Candidate && scene.is->raft.term() > was.term();
}

// The voter's own conditions say why it refused.
std::optional<VoteRefusal> refusal_in(const narration::StepScene& scene,
                                      const raftpb::Message& request) {
  const raft::Raft& voter = scene.was->raft;
  VoteRefusal out{.voter = scene.member, .reason = {}, .condition = {}};
  if (request.term < voter.term()) out.reason = "had reached a later term";
  for (const GuardRecord& guard : scene.before.explain(scene.action).guards) {
    const bool has_failed = !guard.held && !guard.ignored;
    if (guard.held && narration::is_tested_in(guard, "is_within_lease")) {
      out.reason = "had heard from the leader within the election timeout";
    } else if (has_failed && guard.rule == SafetyRule::ElectionRestriction) {
      out.reason = "had a more up-to-date log";
    } else if (has_failed && guard.rule == SafetyRule::OneVotePerTerm) {
      const std::string choice =
          voter.vote() == voter.state().id() ? std::string(kOwnVote) : scene.name(voter.vote());
      out.reason = voter.vote() == NodeId(0) ? "had a leader already" : "had voted for " + choice;
    } else {
      continue;
    }
    out.condition = guard;
  }
  return out.reason.empty() ? std::nullopt : std::optional(out);
}

void observe_campaigns(std::vector<Candidacy>& campaigns, const narration::StepScene& scene,
                       std::size_t step) {
  if (begins_campaign(scene)) {
    campaigns.push_back({.member = scene.member,
                         .step = step,
                         .term = scene.is->raft.term() +
                                 (scene.is->raft.role() == raft::RoleName::PreCandidate ? 1 : 0),
                         .timeout = election_timeout_of(scene.before, scene.member),
                         .is_transfer = scene.arrived(MessageType::TimeoutNow) != nullptr});
  }
  const raftpb::Message* request = scene.arrived(MessageType::PreVote);
  if (request == nullptr) request = scene.arrived(MessageType::Vote);
  if (request == nullptr) return;
  const auto newest_first = campaigns | std::views::reverse;
  const auto campaign = std::ranges::find(newest_first, scene.message->from.no, &Candidacy::member);
  if (campaign == newest_first.end()) return;
  if (auto refusal = refusal_in(scene, *request)) {
    refusal->step = step;
    campaign->refusals.push_back(std::move(*refusal));
  }
}

}  // namespace

std::vector<Candidacy> campaigns_between(Inquiry& inquiry, std::size_t from, std::size_t until,
                                         Term past) {
  std::vector<Candidacy> out;
  sim::World world = inquiry.world_at(from);
  for (std::size_t step = from + 1; step <= until; ++step) {
    const sim::World before = world;
    sim::walk_on(inquiry.run(), step - 1, world);
    observe_campaigns(out, narration::StepScene(before, inquiry.run().action_before(step), world),
                      step);
  }
  std::erase_if(out, [&](const Candidacy& one) { return one.term <= past; });
  return out;
}

Nanos election_timeout_of(const sim::World& world, std::uint32_t member) {
  if (world.member(member).program() != nullptr) return {};
  return Nanos(world.member(member).running().raft.state().randomized_election_timeout *
               world.settings_of(member).raft.tick.value());
}

std::string explain_defeat(Inquiry& inquiry, const Candidacy& campaign) {
  const std::uint32_t no = campaign.member;
  const sim::World& world = inquiry.world_at(campaign.step);
  std::map<std::string, std::vector<std::string>> voters_by_reason;
  for (const VoteRefusal& one : campaign.refusals) {
    std::vector<std::string>& voters = voters_by_reason[one.reason];
    const std::string voter = text("n{}", one.voter);
    if (std::ranges::find(voters, voter) == voters.end()) voters.push_back(voter);
  }
  std::vector<std::string> clauses;
  for (auto& [reason, voters] : voters_by_reason) {
    std::ranges::sort(voters);
    const bool says_each = voters.size() > 1 && reason.ends_with(kOwnVote);
    clauses.push_back(
        text("{}{} {}", narration::format_list(voters), says_each ? " each" : "", reason));
  }
  if (!campaign.refusals.empty()) {
    const VoteRefusal& first = campaign.refusals.front();
    inquiry.add_rule(first.step,
                     text("n{} gives n{} no vote: it {}.", first.voter, no, first.reason),
                     {"cluster", first.voter}, first.condition);
  }
  const trace::Obstacle unreachable = trace::quorum_obstacle(world, no);
  if (!unreachable.blockers.empty()) {
    clauses.push_back(inquiry.blame(unreachable.blockers, campaign.step));
  } else if (clauses.empty()) {
    clauses.emplace_back("no quorum voted for it");
  }
  return joined(clauses, ", and ");
}

}  // namespace orrery::explain
