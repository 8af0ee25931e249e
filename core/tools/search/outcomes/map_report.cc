#include "search/outcomes/map_report.h"

#include <algorithm>
#include <array>

#include "base/json.h"
#include "base/strings/plural.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "narration/invariant_text.h"
#include "narration/key_and_entry_format.h"
#include "script/language/text/duration.h"

namespace orrery::outcomes {
namespace {

constexpr std::array kVerdictNames{"untried",      "not-possible", "stuck",     "open",
                                   "usual",        "late",         "different", "fails",
                                   "takes-effect", "surprising",   "broken"};

std::string tenths_text(Nanos time) {
  const std::int64_t tenths = (time.value() + 50'000'000) / 100'000'000;
  return text("{}.{}", tenths / 10, tenths % 10);
}

bool has_verdict(const std::vector<MapRow>& rows, CellVerdict verdict) {
  return std::ranges::any_of(rows, [&](const MapRow& row) {
    return std::ranges::any_of(row.bands,
                               [&](const Band& band) { return band.outcome.verdict == verdict; });
  });
}

BandEdge edge_at(const FaultMoment& moment, const Baseline& baseline) {
  return {moment.label, moment.sentence,
          moment.event ? source_of_step(baseline.player().run().timeline(), moment.position) : "",
          moment.position};
}

Json edge_json(const BandEdge& edge) {
  return {{"event", edge.label}, {"step", edge.position}, {"source", edge.source}};
}

Json band_json(const Band& band, const MapRow& row, const Baseline& baseline, std::size_t during) {
  const BandStory story = story_of(band, baseline, during);
  Json lines = Json::array();
  for (std::size_t column = band.first; column <= band.last; ++column)
    lines.push_back(anchored(baseline.moments(during)[column], row.faults.front()));
  return {{"verdict", kVerdictNames.at(static_cast<std::size_t>(band.outcome.verdict))},
          {"outcome", band.outcome.label},
          {"begins", edge_json(story.begins)},
          {"ends", story.ends ? edge_json(*story.ends) : Json()},
          {"nanoseconds", story.lasts.value()},
          {"lines", lines}};
}

}  // namespace

std::string band_label(const Band& band) {
  if (band.outcome.verdict != CellVerdict::Late) return band.outcome.label;
  const std::string fastest = tenths_text(band.fastest);
  const std::string slowest = tenths_text(band.slowest);
  return text("{} after {} s", band.outcome.label.substr(0, band.outcome.label.rfind(',')),
              fastest == slowest ? fastest : text("{} to {}", fastest, slowest));
}

std::string short_band_label(const Band& band) {
  switch (band.outcome.verdict) {
    case CellVerdict::Untried:
    case CellVerdict::Usual: return {};
    case CellVerdict::NotPossible: return "not possible";
    case CellVerdict::Stuck: return "stuck";
    case CellVerdict::Open: return "open";
    case CellVerdict::Late: return "late";
    case CellVerdict::Different: return "differs";
    case CellVerdict::Fails: return "fails";
    case CellVerdict::TakesEffect: return "takes effect";
    case CellVerdict::Surprising: return "harm";
    case CellVerdict::Broken: return "breaks";
  }
  return {};
}

BandStory story_of(const Band& band, const Baseline& baseline, std::size_t during) {
  const std::vector<FaultMoment>& moments = baseline.moments(during);
  const FaultMoment& end = moments[std::min(band.last + 1, moments.size() - 1)];
  BandStory out{.begins = edge_at(moments[band.first], baseline),
                .ends = {},
                .lasts = Nanos(end.time.value() - moments[band.first].time.value())};
  if (band.last + 1 < moments.size()) out.ends = edge_at(end, baseline);
  return out;
}

ClosingVerdict verdict_of(OutcomeMap& map, std::size_t subject, std::size_t during) {
  const Baseline& baseline = map.baseline();
  const std::vector<MapRow> rows = map.rows(subject, during);
  ClosingVerdict out = closing_verdict({.purpose = TriedRuns::Purpose::Map,
                                        .extent = map.tried(during) == map.cells(during)
                                                      ? TriedRuns::Extent::Whole
                                                      : TriedRuns::Extent::Unfinished,
                                        .runs = map.runs(during),
                                        .has_find = has_verdict(rows, CellVerdict::Broken),
                                        .has_unsettled_run = has_verdict(rows, CellVerdict::Stuck),
                                        .ends_unsettled = !baseline.is_judged()});
  if (out.status != ClosingVerdict::Status::Clear) return out;
  // What the scenario does by itself matters more than what these faults add.
  const scenario::LineResult& usual = baseline.unchanged().results[subject];
  if (!baseline.unchanged().broken.empty()) {
    out.sentence = text("Even without a fault, the scenario breaks {}.",
                        narration::invariant_text(baseline.unchanged().broken.front().invariant));
  } else if (usual.is_bad) {
    out.sentence = text("Without these faults, it already ends so: {}.", usual.text);
  } else if (out.is_complete && has_verdict(rows, CellVerdict::Fails) &&
             has_verdict(rows, CellVerdict::TakesEffect)) {
    out.sentence += " The client cannot tell the two failures apart.";
  }
  return out;
}

std::string tried_text(OutcomeMap& map, std::size_t during) {
  std::vector<std::string> faults;
  for (const FaultChoice& one : map.choices()) {
    faults.emplace_back(row_of(one.kind).name);
    if (one.kind != FaultKind::Compact)
      faults.back() += " for " + script::duration_text(one.duration);
  }
  const std::size_t all = map.cells(during);
  const bool has_fault = std::ranges::any_of(map.baseline().lines(), [](const auto& line) {
    return line.kind == scenario::UserLine::Kind::Fault ||
           line.kind == scenario::UserLine::Kind::WaitingFault;
  });
  return text("Tried {}{} with one {}fault: {}.{}",
              map.tried(during) == all ? "" : text("{} of ", map.tried(during)),
              count_text(all, "run"), has_fault ? "more " : "", joined(faults, ", "),
              map.tried(during) == all ? "" : " The bands are estimates.");
}

std::string map_text(OutcomeMap& map, std::size_t subject, std::size_t during) {
  const Baseline& baseline = map.baseline();
  std::string out = text("What could go wrong with `{}`", baseline.lines()[subject].text);
  if (during != subject)
    out += text(" if a fault strikes during `{}`", baseline.lines()[during].text);
  out += "?\n";
  const std::vector<MapRow> rows = map.rows(subject, during);
  for (const MapRow& row : rows) {
    out += row.title + "\n";
    for (const Band& band : row.bands) {
      if (row.bands.size() == 1) {
        out += text("  at any moment: {}\n", band_label(band));
        continue;
      }
      const BandStory story = story_of(band, baseline, during);
      const std::string source = story.begins.source.empty() ? "" : story.begins.source + ", ";
      out += text("  from \"{}\" ({}{}): {}\n", story.begins.label, source,
                  narration::time_text(story.lasts), band_label(band));
    }
  }
  return text("{}{}\n{}\n", out, verdict_of(map, subject, during).sentence,
              tried_text(map, during));
}

std::string map_json(OutcomeMap& map, std::size_t subject, std::size_t during) {
  Json rows = Json::array();
  for (const MapRow& row : map.rows(subject, during)) {
    Json bands = Json::array();
    for (const Band& band : row.bands)
      bands.push_back(band_json(band, row, map.baseline(), during));
    rows.push_back({{"title", row.title}, {"with_fix", row.is_fixed}, {"bands", bands}});
  }
  const Json out{{"line", subject + 1},
                 {"during", during + 1},
                 {"faults", to_text(map.choices())},
                 {"tried", map.tried(during)},
                 {"cells", map.cells(during)},
                 {"steps", map.steps()},
                 {"rows", rows},
                 {"verdict", to_text(verdict_of(map, subject, during).status)}};
  return json_text(out) + "\n";
}

}  // namespace orrery::outcomes
