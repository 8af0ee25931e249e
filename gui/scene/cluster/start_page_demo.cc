#include "gui/scene/cluster/start_page_demo.h"

#include <algorithm>

#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/entry_message_lookup.h"
#include "script/console/show/world_terms.h"
#include "sim/narration/narration.h"

namespace orrery::scene {
namespace {

constexpr int kShowLasts = 40'000;  // units: milliseconds of the reader's
constexpr int kLeads = 9'000;       // the time until the leader crashes

// Simulated time per real second, while idle and during an election.
// units: nanoseconds
constexpr std::int64_t kWaiting = 250'000'000;
constexpr std::int64_t kVoting = 170'000;

// Uses an older release, which campaigns directly instead of starting with PreVote.
sim::WorldConfig election_of(std::uint64_t seed) {
  sim::WorldConfig config;
  config.seed = seed;
  config.version = server::Version::V3_4;
  return config;
}

bool is_vote(const server::Payload& payload) {
  const auto* message = get_if<raftpb::Message>(&payload);
  return message != nullptr && (message->type == raftpb::MessageType::Vote ||
                                message->type == raftpb::MessageType::VoteResp);
}

// The demo narrates only candidacies, votes, new leaders and crashes.
bool matters(const narration::Sentence& sentence) {
  if (sentence.rank == narration::Rank::Landmark) return true;
  return sentence.kind.starts_with("stands") || sentence.kind.starts_with("refuses") ||
         sentence.kind == "votes";
}

}  // namespace

std::size_t Ballot::yes() const {
  return static_cast<std::size_t>(std::ranges::count(votes, Vote::Mark::Yes, &Vote::mark));
}

void StartPageDemo::begin() {
  world_ = sim::World(election_of(++seed_));
  lasted_ = 0;
  led_ = 0;
  has_crashed_ = false;
  ballot_ = {};
  while (ballot_.yes() == 0 && perform_next()) {
  }
  shown_ = world_.now();
}

bool StartPageDemo::perform_next() {
  const auto action = world_.next();
  if (action) perform(*action);
  return action.has_value();
}

void StartPageDemo::perform(const sim::Action& action) {
  const sim::World before = world_;
  if (!world_.perform(action)) return;
  count_votes();
  const narration::StepNarration telling = narration::narrate(before, action, world_);
  if (matters(telling.sentence) && !telling.sentence.text.empty())
    sentence_ = telling.sentence.text;
}

// The vote count stays visible until the next election starts.
void StartPageDemo::count_votes() {
  const std::vector<ShownMember> members = shown_members(world_);
  for (const ShownMember& member : members) {
    if (member.votes.empty() || member.term < ballot_.term) continue;
    ballot_ = {.candidate = member.no,
               .term = member.term,
               .votes = member.votes,
               .won = member.role == ShownMember::Role::Leader};
  }
  ballot_.leads = ballot_.won && std::ranges::any_of(members, [&](const ShownMember& member) {
                    return member.no == ballot_.candidate && member.term == ballot_.term &&
                           member.role == ShownMember::Role::Leader;
                  });
}

bool StartPageDemo::any_member_votes() const {
  return std::ranges::any_of(all_in_flight(world_), [](const MessageInFlight& one) {
    return is_vote(one.message->payload);
  });
}

void StartPageDemo::go_on(int millis) {
  lasted_ += millis;
  if (lasted_ >= kShowLasts) return begin();
  const std::uint32_t leader = script::leader_number(world_);
  led_ = leader == 0 ? 0 : led_ + millis;
  if (led_ >= kLeads && !has_crashed_) {
    has_crashed_ = true;
    perform(sim::Crash{.member = leader, .survivors = {}});
  }
  shown_ = shown_ + (any_member_votes() ? kVoting : kWaiting) * millis / 1000;
  while (world_.next_due() && *world_.next_due() <= shown_) {
    if (!perform_next()) return;
    // StartPageDemo a message that was just sent from the start of its path.
    if (any_member_votes()) shown_ = std::min(shown_, world_.now());
  }
  if (shown_ > world_.now()) (void)world_.perform(sim::Wait{.until = shown_});
}

}  // namespace orrery::scene
