#include "script/scenario/mark_ties.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/text.h"
#include "script/console/debugger/mark_parts.h"
#include "script/scenario/marked_things.h"
#include "script/scenario/script_lines.h"
#include "sim/replay.h"

namespace orrery::scenario {
namespace {

constexpr std::array<std::string_view, 3> kMomentParts{"fact", "at", "from"};
constexpr std::string_view kOwnLineSuffix = "@^0";

// The evidence of a caption is nearly always that of its fact. A tied mark then leaves the evidence's step empty.
void replace_evidence_step(script::MarkScreen& screen, const std::string& old,
                           const std::string& now) {
  std::vector<std::string> parts = script::parts_in(screen.about);
  for (std::string& part : parts) {
    if (!part.starts_with("subject:") || !part.ends_with(":" + old)) continue;
    part.replace(part.size() - old.size(), old.size(), now);
    screen.about = script::list_of_parts(parts);
  }
}

}  // namespace

script::TimelineMark relabeled(script::TimelineMark tied,
                               const std::function<std::string(std::string_view)>& label_for) {
  for (const std::string_view name : kMomentParts) {
    auto moment = script::part_named(tied.screen.about, name);
    if (!moment) continue;
    if (!moment->contains('@')) *moment += kOwnLineSuffix;
    *moment = trace::with_line_labels(*moment, label_for);
    if (moment->ends_with(kOwnLineSuffix)) moment->resize(moment->size() - kOwnLineSuffix.size());
    script::set_part(tied.screen.about, name, moment);
  }
  relabel_things(tied.screen, label_for);
  return tied;
}

// `play` takes the stand-ins of a failing line one by one, and the debugger takes the line. They must count alike.
std::vector<trace::LabeledSteps> MarkedBranch::steps_of(const UserLines& lines,
                                                        std::vector<SteppingLine>& kinds) {
  std::vector<trace::LabeledSteps> out;
  std::size_t number = 0;
  bool follows_stand_in = false;
  for (const UserLine& line : lines) {
    number += line.is_aside() ? 0U : 1U;
    const bool goes_on = follows_stand_in && is_stand_in(line);
    follows_stand_in = is_stand_in(line) && (goes_on || line.end > line.begin);
    if (goes_on) {
      out.back().end = line.end;
    } else if (line.end > line.begin) {
      out.push_back({std::to_string(number), line.begin, line.end});
      kinds.push_back({line.id, !line.is_spelled, line.kind == UserLine::Kind::Wait});
    }
  }
  return out;
}

MarkedBranch::MarkedBranch(sim::Timeline timeline, const UserLines& lines,
                           trace::FactRecord& record)
    : facts_(std::move(timeline), steps_of(lines, lines_), record) {}

std::size_t MarkedBranch::end_of_line_at(std::size_t position) const {
  return position == 0 || lines_.empty() ? 0 : facts_.lines()[facts_.line_of(position)].end;
}

std::uint64_t MarkedBranch::id_of(std::string_view label) const {
  const trace::LabeledSteps* line = facts_.line_labeled(label);
  return line == nullptr ? 0 : lines_[static_cast<std::size_t>(line - facts_.lines().data())].id;
}

std::string MarkedBranch::label_of(std::uint64_t id) const {
  const auto found = std::ranges::find(lines_, id, &SteppingLine::id);
  if (id == 0 || found == lines_.end()) return std::string(kNoLineLabel);
  return facts_.lines()[static_cast<std::size_t>(found - lines_.begin())].label;
}

narration::Sentence MarkedBranch::sentence_at(std::size_t step) {
  if (step == 0) return {};
  const sim::World before = world_at(step - 1);
  sim::World after = before;
  sim::walk_on(facts_.timeline(), step - 1, after);
  return narration::narrate(before, facts_.timeline().action_before(step), after).sentence;
}

script::TimelineMark MarkedBranch::stored(script::TimelineMark tied) const {
  const std::size_t above = tied.position == 0 ? 0 : facts_.line_of(tied.position) + 1;
  return relabeled(std::move(tied), [&](std::string_view label) {
    const trace::LabeledSteps* line = facts_.line_labeled(label);
    const std::size_t index =
        line == nullptr ? above : static_cast<std::size_t>(line - facts_.lines().data());
    return index < above ? text("^{}", above - 1 - index) : std::string(kNoLineLabel);
  });
}

script::TimelineMark MarkedBranch::numbered(script::TimelineMark stored) const {
  const std::size_t above = stored.position == 0 ? 0 : facts_.line_of(stored.position) + 1;
  return relabeled(std::move(stored), [&](std::string_view label) {
    if (!label.starts_with('^')) return std::string(label);
    const std::size_t up = whole_number<std::size_t>(label.substr(1)).value_or(above);
    return up < above ? facts_.lines()[above - 1 - up].label : std::string(kNoLineLabel);
  });
}

// A mark at the end of a line shows that line's result, unless the last step is an event in its own right.
std::string MarkedBranch::moment_at(const script::TimelineMark& mark, bool has_fact) {
  const std::size_t index = facts_.line_of(mark.position);
  const SteppingLine& line = lines_[index];
  bool is_result = mark.position == facts_.lines()[index].end;
  const bool is_surely_result =
      !mark.is_slide() || (line.is_typed && (has_fact || line.is_wait || mark.screen.since > 1));
  if (is_result && !is_surely_result) {
    const narration::Sentence last = sentence_at(mark.position);
    is_result = last.text.empty() ||
                last.rank > (line.is_typed ? narration::Rank::Story : narration::Rank::Detail);
  }
  return is_result ? "end@" + facts_.lines()[index].label
                   : trace::to_text(facts_.identify(mark.position));
}

std::string MarkedBranch::moment_from(std::size_t base) {
  const std::size_t index = facts_.line_of(base + 1);
  const bool is_whole_line =
      facts_.lines()[index].begin == base &&
      (lines_[index].is_typed || base == 0 || sentence_at(base).rank == narration::Rank::Quiet);
  return is_whole_line ? "begin@" + facts_.lines()[index].label
                       : trace::to_text(facts_.identify(base));
}

script::TimelineMark MarkedBranch::tied(const script::TimelineMark& mark) {
  if (!mark.lost.empty()) return numbered(mark);
  if (mark.position == 0) return mark;
  script::TimelineMark out = mark;
  script::MarkScreen& screen = out.screen;
  const auto step = script::caption_step(screen, mark.position);
  // Words about how things stand are about no step, whichever one they stand at.
  const bool has_fact = step && !script::part_named(screen.about, "state");
  if (has_fact) {
    replace_evidence_step(screen, std::to_string(mark.position - *step), "");
    script::set_part(screen.about, "step", std::nullopt);
    script::set_part(screen.about, "fact",
                     *step == 0 ? "start" : trace::to_text(facts_.identify(*step)));
  }
  if (!has_fact || *step != mark.position)
    script::set_part(screen.about, "at", moment_at(mark, has_fact));
  if (screen.since > 1) {
    script::set_part(screen.about, "from",
                     moment_from(mark.position - std::exchange(screen.since, 0)));
  }
  name_things(screen, facts_, mark.position);
  return out;
}

std::optional<std::size_t> MarkedBranch::find_moment(const std::string& moment, std::size_t until) {
  const auto id = trace::parse_fact_id(moment, kNoLineLabel);
  if (!id) return std::nullopt;
  if (id->kind == "start") return 0;
  if (id->kind != "begin" && id->kind != "end") return facts_.find(*id, until);
  const trace::LabeledSteps* line = facts_.line_labeled(id->line);
  if (line == nullptr) return std::nullopt;
  return id->kind == "begin" ? line->begin : line->end;
}

std::optional<script::TimelineMark> MarkedBranch::placed(script::TimelineMark tied,
                                                         std::size_t until) {
  script::MarkScreen& screen = tied.screen;
  const auto find = [&](const std::string& moment) { return find_moment(moment, until); };
  const auto fact = script::part_named(screen.about, "fact");
  const auto at = script::part_named(screen.about, "at");
  const std::optional<std::size_t> step = fact.and_then(find);
  const std::optional<std::size_t> shown = at.and_then(find);
  if (fact ? !step : at && !shown) return std::nullopt;
  // The fact matters more than the framing, so a mark whose moment is gone or too early goes to its fact.
  if (fact || at) tied.position = std::max(step.value_or(0), shown.value_or(0));
  if (const auto base = script::part_named(screen.about, "from").and_then(find))
    screen.since = *base + 1 < tied.position ? tied.position - *base : 0;
  screen.since = std::min(screen.since, tied.position);
  for (const std::string_view name : kMomentParts) script::set_part(screen.about, name, {});
  if (step) {
    script::set_part(screen.about, "step", std::to_string(tied.position - *step));
    replace_evidence_step(screen, "", std::to_string(tied.position - *step));
  }
  find_things(screen, facts_, tied.position);
  tied.lost.clear();
  return tied;
}

script::TimelineMark MarkedBranch::meant(const script::TimelineMark& written) {
  if (!written.lost.empty() || !script::names_facts(written.screen)) return written;
  if (auto found = placed(numbered(written), written.position)) return *std::move(found);
  script::TimelineMark out = written;
  out.lost = script::has_automatic_title(written) ? written.title : "The marked event.";
  return out;
}

}  // namespace orrery::scenario
