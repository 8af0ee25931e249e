#include "course/raft_grader/postconditions.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "base/text.h"

namespace orrery::lab::raft_grader {

namespace {

// The run from the start of the section to the current step.
struct Stretch {
  sim::Timeline run;
  std::size_t begin = 0;
  sim::World before;
  sim::World after;
};

std::uint64_t last_applied(const server::Member& member) {
  const auto& applied = member.program()->applied;
  return applied.empty() ? 0 : applied.back().index;
}

// A partitioned member cannot know what the others have applied.
std::string applied_alike(Stretch& section) {
  const sim::World& after = section.after;
  std::uint32_t first = 0;
  for (std::uint32_t no = 1; no <= after.member_count(); ++no) {
    const server::Member& member = after.member(no);
    if (!member.up() || member.program() == nullptr) continue;
    if (first == 0) first = no;
    const auto address = server::member_address(no);
    if (after.network().is_cut(server::member_address(first), address)) continue;
    const std::uint64_t theirs = last_applied(after.member(first));
    const std::uint64_t own = last_applied(member);
    if (own == theirs) continue;
    return text(
        "Expected all members to catch up, but n{} has applied entries up to {} and n{} up to {}.",
        first, theirs, no, own);
  }
  return "";
}

std::string at_most(std::uint64_t most, const sim::World& before, const sim::World& after) {
  const std::uint64_t sent = messages_in(after) - messages_in(before);
  if (sent <= most) return "";
  return text("Expected fewer messages, but the members sent {}; the limit is {}.", sent, most);
}

// Runs until the member that has applied least applies more, by which time its conflicting entries have been found.
// Returns nothing if it never does.
std::optional<sim::World> first_news(Stretch& section) {
  std::uint32_t behind = 1;
  for (std::uint32_t no = 2; no <= section.before.member_count(); ++no) {
    if (last_applied(section.before.member(no)) < last_applied(section.before.member(behind)))
      behind = no;
  }
  const std::uint64_t known = last_applied(section.before.member(behind));
  if (last_applied(section.after.member(behind)) <= known) return std::nullopt;
  std::size_t without = section.begin;
  std::size_t end = section.run.position();
  while (without + 1 < end) {
    const std::size_t middle = without + (end - without) / 2;
    const bool has_more = last_applied(section.run.world_at(middle).member(behind)) > known;
    (has_more ? end : without) = middle;
  }
  return section.run.world_at(end);
}

// `[]` is a reply that has no effect.
std::string has_talked(Stretch& section) {
  return messages_in(section.after) > messages_in(section.before)
             ? ""
             : "Expected the members to exchange messages, but none was sent.";
}

struct Look {
  std::string_view rule;
  std::string (*look)(Stretch& section);
};

constexpr std::array kLooks{
    Look{"answers", has_talked},
    Look{"order", applied_alike},
    Look{"away", applied_alike},
    Look{"catch-up", applied_alike},
    Look{"give-way", applied_alike},
    Look{"one-by-one", applied_alike},
    Look{"store-sent", applied_alike},
    // Allows for ten sequential writes and two idle seconds with a heartbeat every 50 ms.
    Look{"few", [](Stretch& section) { return at_most(500, section.before, section.after); }},
    // Backing up one entry per request takes a hundred requests. How the correct entries are then sent is not judged
    // here.
    Look{"quick",
         [](Stretch& section) {
           const auto news = first_news(section);
           return news ? at_most(50, section.before, *news) : applied_alike(section);
         }},
};

}  // namespace

std::uint64_t messages_in(const sim::World& world) {
  std::uint64_t out = 0;
  for (const auto& [channel, state] : world.network().channels()) {
    const bool is_theirs = channel.from.kind == server::Address::Kind::Member &&
                           channel.to.kind == server::Address::Kind::Member;
    if (is_theirs) out += state.sent;
  }
  return out;
}

std::string look_at_section(std::string_view rule, sim::Timeline run, std::size_t begin) {
  const auto* one = std::ranges::find(kLooks, rule, &Look::rule);
  if (one == kLooks.end()) return "";
  const sim::World before = run.world_at(begin);
  const sim::World after = run.world();
  Stretch section{.run = std::move(run), .begin = begin, .before = before, .after = after};
  return one->look(section);
}

}  // namespace orrery::lab::raft_grader
