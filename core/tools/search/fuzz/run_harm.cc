#include "search/fuzz/run_harm.h"

#include <algorithm>
#include <array>

#include "base/invariant_catalog.h"
#include "base/text.h"
#include "narration/invariant_text.h"
#include "narration/list_format.h"
#include "script/console/show/known_messages.h"
#include "script/scenario/line_list.h"
#include "script/scenario/line_result.h"

namespace orrery::fuzz {
namespace {

using HarmKind = result::ClientResult::Kind;

// Whether a client or an operator could notice a violation, without looking into a member.
bool shows_outside(std::string_view invariant) {
  const auto is_in = [&](const auto& group) {
    return std::ranges::contains(group, invariant, &Invariant::name);
  };
  constexpr std::array<std::string_view, 4> kOthers{"StateEq"_invariant, "RevMonotone"_invariant,
                                                    "NobodyPanics"_invariant, "Progress"_invariant};
  return is_in(invariants::kRaftGroup) || is_in(invariants::kAtRest) ||
         is_in(invariants::kWatches) || is_in(invariants::kServices) ||
         std::ranges::contains(kOthers, invariant);
}

std::vector<RunHarm::Broken> broken_in(const scenario::LinePlayer& player) {
  const Violations standing = player.witness().checks().standing(player.world());
  std::vector<RunHarm::Broken> out;
  for (const Violation& one : player.witness().violations(player.world())) {
    const bool is_panic = one.invariant == "NobodyPanics"_invariant;
    out.push_back({one.invariant,
                   is_panic ? script::message_words(script::without_values(one.sentence)) : "",
                   std::ranges::contains(standing, one.invariant, &Violation::invariant)});
  }
  return out;
}

scenario::WitnessedRun witnessed_by(const scenario::LinePlayer& player) {
  return {player.world(), player.witness(),
          player.run().conditions().fired(player.run().timeline(), SIZE_MAX)};
}

// The chosen line if its result is bad, or else the first of the gravest.
std::optional<RunHarm::HarmedLine> worst_line(const scenario::UserLines& lines,
                                              const scenario::LinePlayer& player,
                                              std::uint64_t chosen) {
  const scenario::WitnessedRun seen = witnessed_by(player);
  std::optional<RunHarm::HarmedLine> out;
  for (const scenario::UserLine& line : lines) {
    if (line.kind != scenario::UserLine::Kind::Request) continue;
    result::ClientResult got = result_of(line, seen).client;
    if (!got.is_bad()) continue;
    if (line.id == chosen) return RunHarm::HarmedLine{line.id, std::move(got)};
    if (!out || got.kind > out->got.kind) out = {line.id, std::move(got)};
  }
  return out;
}

}  // namespace

RunHarm harm_of(const scenario::UserLines& lines, const scenario::LinePlayer& player,
                std::uint64_t chosen) {
  RunHarm out{.broken = broken_in(player), .line = worst_line(lines, player, chosen)};
  if (out.line && out.line->id != chosen && out.line->got.kind < HarmKind::Stale &&
      !out.broken.empty())
    out.line.reset();
  const auto is_inside = [](const RunHarm::Broken& one) { return !shows_outside(one.invariant); };
  const bool has_outside = !std::ranges::all_of(out.broken, is_inside);
  if (has_outside) std::erase_if(out.broken, is_inside);
  out.is_internal = !has_outside && !out.line;
  return out;
}

bool has_harm(const scenario::UserLines& lines, const scenario::LinePlayer& player,
              const RunHarm& harm) {
  if (harm.line) {
    const auto index = scenario::index_of(lines, harm.line->id);
    if (!index) return false;
    const result::ClientResult got = result_of(lines[*index], witnessed_by(player)).client;
    const result::ClientResult& was = harm.line->got;
    if (got.kind != was.kind || got.error != was.error || got.effect != was.effect) return false;
  }
  const std::vector<RunHarm::Broken> now = broken_in(player);
  return std::ranges::all_of(harm.broken, [&](const RunHarm::Broken& kept) {
    const auto same = std::ranges::find(now, kept.invariant, &RunHarm::Broken::invariant);
    return same != now.end() && same->panic == kept.panic && (same->stands || !kept.stands);
  });
}

std::size_t position_of(const RunHarm& harm, const scenario::LinePlayer& player) {
  if (harm.line) return player.position();
  const auto& findings = player.witness().findings();
  std::size_t out = 0;
  for (const RunHarm::Broken& kept : harm.broken) {
    std::size_t i = 0;
    while (i < findings.size() && findings[i].what.invariant != kept.invariant) ++i;
    // A violation that one step caused may be over by the end.
    out = std::max(out,
                   kept.stands || i == findings.size() ? player.position() : findings[i].position);
  }
  return out;
}

std::string harm_text(const scenario::UserLines& lines, const scenario::LinePlayer& player,
                      const RunHarm& harm) {
  std::vector<std::string> clauses;
  if (harm.line) {
    const std::size_t index = *scenario::index_of(lines, harm.line->id);
    clauses.push_back(text("line {} still {}", index + 1,
                           predicate_of(result_of(lines[index], witnessed_by(player)).client)));
  }
  std::vector<std::string> names;
  names.reserve(harm.broken.size());
  for (const RunHarm::Broken& one : harm.broken)
    names.push_back(narration::invariant_text(one.invariant));
  if (!names.empty()) clauses.push_back("the run still violates " + narration::format_list(names));
  return joined(clauses, ", and ");
}

}  // namespace orrery::fuzz
