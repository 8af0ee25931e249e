#include "search/fuzz/client_harm.h"

#include <algorithm>
#include <optional>
#include <set>
#include <vector>

#include "base/text.h"
#include "script/console/interpreter.h"
#include "script/console/play_lines.h"
#include "script/console/release_options.h"
#include "script/console/show/world_terms.h"
#include "script/console/syntax/script.h"
#include "script/language/expression/evaluate.h"
#include "sim/invariants/member_status.h"
#include "sim/world_lookups.h"

namespace orrery::fuzz {
namespace {

// Returns false if a line fails.
bool plays_lines(script::Interpreter& console, const std::string& lines, std::uint64_t max_steps) {
  const auto script = script::read_script("", lines);
  if (!script) return false;
  // After a violation, members may answer each other forever.
  console.set_look_up([&] { return console.world().steps() < max_steps; });
  const bool has_played = script::play_commands(console, *script).has_value();
  console.set_look_up({});
  return has_played;
}

// Returns the term's value as a literal, or an empty string if it has none.
std::string literal_of(const sim::World& world, const std::string& term) {
  const auto parsed = script::parse_filling(term);
  if (!parsed) return {};
  const auto value = script::evaluate(parsed->expression, script::WorldTerms(world));
  return value ? script::to_text(*value) : "";
}

std::vector<std::uint32_t> running_members(const sim::World& world) {
  std::vector<std::uint32_t> out;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (world.member(no).up()) out.push_back(no);
  }
  return out;
}

// The terms about the responses and events that clients have received.
std::vector<std::string> received_terms(const sim::World& world, bool with_watches) {
  std::vector<std::string> out;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, watch] : client->watches()) {
      if (with_watches && !watch.name.empty()) out.push_back(watch.name + ".revisions");
    }
    std::set<std::string> keys;
    for (const auto& [number, call] : client->calls()) {
      const auto* read = get_if<rpc::RangeRequest>(&call.request);
      if (read != nullptr) keys.emplace(read->key.view());
    }
    if (!client->open_calls().empty()) continue;
    for (const std::string& key : keys) {
      out.push_back(text("c{}.told({})", no, script::to_text(script::Value(key))));
    }
    out.push_back(text("c{}.error", no));
  }
  return out;
}

std::vector<std::string> terms_of_member(std::uint32_t no) {
  return {text("n{}.rev", no),
          text("n{}.keys", no),
          text("count(n{}.member_list)", no),
          text("count(n{}.listed_learners)", no),
          text("count(n{}.leases)", no),
          text("count(n{}.alarms)", no),
          text("n{}.hashkv", no)};
}

// Returns a condition that no correct cluster satisfies, or an empty string.
std::string evident_harm(const sim::World& world) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::Member& member = world.member(no);
    const bool has_panicked = invariants::visible_status(member) == server::Status::Panicked;
    if (has_panicked && !member.faults().stopped_by_fault)
      return text("n{}.status == panicked", no);
  }
  const std::uint32_t leader = sim::leader_number(world);
  for (const std::uint32_t no : running_members(world)) {
    if (leader == 0 || world.member(no).running().applied != world.member(leader).running().applied)
      continue;
    const std::vector<std::string> own = terms_of_member(no);
    const std::vector<std::string> leaders = terms_of_member(leader);
    for (std::size_t i = 0; i < own.size(); ++i) {
      if (literal_of(world, own[i]) == literal_of(world, leaders[i])) continue;
      return text("{} != {}", own[i], leaders[i]);
    }
  }
  return {};
}

struct SeenHarm {
  std::string condition;
  std::string without_bugs = {};
};

// Until the cluster `has_rested`, members and watches may merely be behind.
std::optional<SeenHarm> harm_in(const sim::World& world, const sim::World* correct,
                                bool has_rested) {
  const std::string evident = has_rested ? evident_harm(world) : "";
  if (!evident.empty()) return SeenHarm{evident};
  if (correct == nullptr) return std::nullopt;
  std::vector<std::string> terms = received_terms(world, has_rested);
  for (const std::uint32_t no : running_members(world)) {
    const std::vector<std::string> own = terms_of_member(no);
    // A hash means nothing to the reader.
    if (has_rested) terms.insert(terms.end(), own.begin(), own.end() - 1);
  }
  for (const std::string& term : terms) {
    const std::string seen = literal_of(world, term);
    const std::string right = literal_of(*correct, term);
    if (seen.empty() || right.empty() || seen == right) continue;
    return SeenHarm{text("{} == {}", term, seen), text("{} == {}", term, right)};
  }
  return std::nullopt;
}

// The lines that end the faults and let the cluster recover.
std::string recovery_lines(const sim::World& world, const std::string& commands) {
  std::string out;
  const auto is_pending = [&](std::string_view fault, std::string_view end) {
    const std::string all = "\n" + commands;
    const std::size_t begun = all.rfind(text("\n{} ", fault));
    const std::size_t ended = all.rfind(text("\n{}\n", end));
    return begun != std::string::npos && (ended == std::string::npos || ended < begun);
  };
  if (is_pending("partition", "heal") || is_pending("cut", "heal")) out += "heal\n";
  if (is_pending("hold", "release")) out += "release\n";
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::Member& member = world.member(no);
    if (member.faults().paused) out += text("thaw n{}\n", no);
    if (member.status() == server::Status::Down) out += text("restart n{}\n", no);
  }
  return out + "run 3s\n";
}

// The shortest come first.
std::vector<std::string> endings_for(const sim::World& world, const std::string& commands) {
  const std::string recovery = recovery_lines(world, commands);
  std::vector<std::string> out{"", recovery};
  for (const std::uint32_t no : running_members(world)) {
    const std::string compacted = literal_of(world, text("n{}.compacted", no));
    if (compacted.starts_with('-')) continue;
    out.push_back(text("{}watch \"\" --prefix --rev={} --endpoints=n{} --name=late\nrun 1s\n",
                       recovery, compacted, no));
  }
  out.push_back(recovery + "put a late\nrun 1s\n");
  for (const std::uint32_t no : running_members(world)) {
    out.push_back(text("crash n{0}\nrestart n{0}\n{1}", no, recovery));
    out.push_back(text("{1}crash n{0}\nrestart n{0}\nrun 3s\n", no, recovery));
  }
  return out;
}

}  // namespace

std::string client_harm_lines(const FuzzFind& find, const std::string& commands) {
  const std::uint64_t max_steps = 2 * find.steps + 40'000;
  const auto played = [&](script::Interpreter console, const std::string& lines) {
    return plays_lines(console, lines, max_steps) ? std::optional(std::move(console))
                                                  : std::nullopt;
  };
  sim::WorldConfig config = find.scenario.config;
  const auto broken = played({}, text("{}\n{}", script::cluster_line(config), commands));
  if (!broken) return {};
  config.bugs.clear();
  config.omitted_rules.clear();
  const auto correct = played({}, text("{}\n{}", script::cluster_line(config), commands));
  for (const std::string& ending : endings_for(broken->world(), commands)) {
    const auto ended = played(*broken, ending);
    if (!ended) continue;
    const auto twin = correct ? played(*correct, ending) : std::nullopt;
    const auto harm = harm_in(ended->world(), twin ? &twin->world() : nullptr, !ending.empty());
    if (!harm || !played(*ended, text("expect {}\n", harm->condition))) continue;
    const std::string comparison =
        harm->without_bugs.empty() ? "" : text(" In a correct cluster, {}.", harm->without_bugs);
    return text("# What a client sees.{}\n{}expect {}\n", comparison, ending, harm->condition);
  }
  return {};
}

}  // namespace orrery::fuzz
