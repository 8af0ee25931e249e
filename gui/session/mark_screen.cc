#include "gui/session/mark_screen.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/queries/inspect.h"
#include "gui/session/layouts.h"
#include "gui/session/main_event.h"
#include "script/console/debugger/mark_parts.h"

namespace orrery::gui {
namespace {

using namespace std::string_view_literals;

// Saved runs have these names. Each list is in the order of its enum.
constexpr std::array kSelectionKinds{"nothing"sv, "member"sv,   "lane"sv,    "message"sv,
                                     "entry"sv,   "revision"sv, "watcher"sv, "link"sv,
                                     "client"sv,  "file"sv,     "record"sv,  "page"sv,
                                     "step"sv,    "action"sv,   "lease"sv,   "request"sv};
static_assert(kSelectionKinds.size() == std::to_underlying(scene::Ref::Kind::Request) + 1);
constexpr std::array kNamedKinds{
    "member"sv,           "client"sv, "entries"sv, "key"sv,        "revision"sv,
    "watcher"sv,          "lease"sv,  "message"sv, "permission"sv, "auth-revision"sv,
    "consistent-index"sv, "vote"sv,   "release"sv};
static_assert(kNamedKinds.size() == std::to_underlying(narration::NamedItem::Kind::Release) + 1);
constexpr std::array kMarkedDetails{"event"sv, "storage"sv, "phase"sv, "notable"sv, "change"sv};

template <class Kind, std::size_t kCount>
std::optional<Kind> kind_named(const std::array<std::string_view, kCount>& names,
                               std::string_view name) {
  const auto found = std::ranges::find(names, name);
  return found == names.end() ? std::nullopt
                              : std::optional(static_cast<Kind>(found - names.begin()));
}

std::string show_text(const ShownView& view) {
  std::vector<std::string> parts = actions_leading_to(view.state);
  for (std::string& action : parts) action[action.find(' ')] = ':';
  const scene::Ref& item = view.selected;
  if (item.kind != scene::Ref::Kind::Nothing) {
    parts.push_back(text("select:{}:{}:{}:{}", kSelectionKinds[std::to_underlying(item.kind)],
                         item.member, item.number, item.text));
  }
  if (view.detail < scene::StepGranularity::Change)
    parts.push_back(text("detail:{}", kMarkedDetails[std::to_underlying(view.detail)]));
  return script::list_of_parts(parts);
}

std::string evidence_text(const narration::Evidence& evidence, std::size_t position) {
  std::vector<std::string> parts{text("subject:{}:{}:{}", evidence.subject, evidence.compared_with,
                                      position - std::min(evidence.step, position))};
  for (const narration::NamedItem& one : evidence.items) {
    parts.push_back(text("{}:{}:{}:{}:{}", kNamedKinds[std::to_underlying(one.kind)], one.member,
                         one.number, one.last, one.text));
  }
  return script::list_of_parts(parts);
}

void read_evidence(const std::vector<std::string>& parts, const sim::World& world,
                   narration::Evidence& evidence) {
  const auto member_in = [&](script::PartFields& fields) {
    const auto no = fields.number<std::uint32_t>();
    return no <= world.member_count() ? no : 0;
  };
  const auto position = static_cast<std::size_t>(world.steps());
  for (const std::string& part : parts) {
    script::PartFields fields(part);
    const std::string_view name = fields.next();
    if (name == "subject") {
      evidence = {.subject = member_in(fields), .compared_with = member_in(fields)};
      evidence.step = position - std::min(fields.number<std::size_t>(), position);
    } else if (const auto kind = kind_named<narration::NamedItem::Kind>(kNamedKinds, name)) {
      narration::NamedItem item{.kind = *kind, .member = member_in(fields)};
      item.number = fields.number<std::uint64_t>();
      item.last = fields.number<std::uint64_t>();
      item.text = fields.rest();
      if (*kind != narration::NamedItem::Kind::Member || item.number <= world.member_count())
        evidence.items.push_back(std::move(item));
    }
  }
}

}  // namespace

std::vector<std::string> actions_leading_to(const scene::ViewState& state) {
  std::vector<std::string> out;
  if (!state.filter.empty()) out.push_back("filter " + state.filter);
  if (!state.lookup.empty()) out.push_back("lookup " + state.lookup);
  if (state.zoom != 0) out.push_back(text("zoom {}", state.zoom));
  for (const std::string& fold : state.opened) out.push_back("toggle " + fold);
  if (state.row) out.push_back(text("row {}", *state.row));
  if (state.column) out.push_back(text("column {}", *state.column));
  if (state.move) out.push_back(text("move {}", *state.move));
  return out;
}

// Of the headline, only what its fact would not give by itself is kept, so that a mark's line stays short.
script::MarkScreen screen_of(const ShownView& view, const CursorNarration& headline,
                             std::size_t base, const sim::Timeline& timeline,
                             const narration::BranchSummary& summary) {
  const std::size_t position = timeline.position();
  const scene::PictureRow* row = scene::find_picture_row(view.name);
  std::vector<std::string> about{text("step:{}", position - std::min(headline.position, position))};
  script::MarkScreen out{.view = row == nullptr ? "cluster" : view.name,
                         .member = row != nullptr && row->of_one ? view.member : 0,
                         .since = base + 1 < position ? position - base : 0,
                         .show = show_text(view),
                         .about = about.front()};
  const CursorNarration usual = headline_of(out, timeline, summary);
  const narration::Sentence& sentence = headline.telling.sentence;
  if (usual.telling.sentence.text != sentence.text) {
    out.headline = sentence.why.empty() ? sentence.text : sentence.text + "\n" + sentence.why;
    if (sentence.tone == narration::Tone::Lost) about.emplace_back("harm");
    if (sentence.rank == narration::Rank::Quiet) about.emplace_back("minor");
    if (sentence.kind != usual.telling.sentence.kind && headline.position == position)
      about.emplace_back("state");
  }
  if (usual.evidence != headline.evidence)
    about.push_back(evidence_text(headline.evidence, position));
  out.about = joined(about, " ");
  // A view of all members can still describe one of them.
  if (marked_view(out, headline.evidence, timeline.world()).member != view.member)
    out.member = view.member;
  return out;
}

script::MarkScreen screen_to_show(const script::TimelineMark& mark) {
  if (mark.lost.empty()) return mark.screen;
  return {.view = mark.screen.view,
          .member = mark.screen.member,
          .headline = mark.loss(),
          .about = "step:0 harm subject:0:0:0"};
}

CursorNarration headline_of(const script::MarkScreen& screen, const sim::Timeline& timeline,
                            const narration::BranchSummary& summary) {
  using narration::Rank;
  const std::size_t position = timeline.position();
  std::optional<std::size_t> step = script::caption_step(screen, position);
  // A mark that was typed into a script names no fact.
  if (!step && screen.since > 1 && summary.ranks().size() >= position)
    step = main_event(summary, position - std::min(screen.since, position), position);
  CursorNarration out = step ? narration_of_step(timeline, summary, *step, Rank::Story)
                             : narration_at_cursor(timeline, summary, Rank::Detail);
  read_evidence(script::parts_in(screen.about), timeline.world(), out.evidence);
  if (screen.headline.empty()) return out;
  narration::Sentence& sentence = out.telling.sentence;
  const std::size_t end = std::min(screen.headline.find('\n'), screen.headline.size());
  sentence.text = screen.headline.substr(0, end);
  sentence.why = trimmed(std::string_view(screen.headline).substr(end));
  sentence.rank = script::part_named(screen.about, "minor") ? Rank::Quiet : Rank::Story;
  if (script::part_named(screen.about, "harm")) sentence.tone = narration::Tone::Lost;
  return out;
}

sim::World base_of(const script::MarkScreen& screen, const sim::Timeline& timeline) {
  const std::size_t steps = std::min(std::max<std::size_t>(screen.since, 1), timeline.position());
  return sim::Timeline(timeline).world_at(timeline.position() - steps);
}

ShownView marked_view(const script::MarkScreen& screen, const narration::Evidence& evidence,
                      const sim::World& world) {
  const scene::PictureRow* row = scene::find_picture_row(screen.view);
  if (screen.view.empty()) {
    const std::vector<std::string> all(kPreviewedViews.begin(), kPreviewedViews.end());
    row = scene::find_picture_row(scene::subject_view(evidence, all));
  }
  if (row == nullptr) row = &scene::picture_row("cluster");
  const std::uint32_t pinned = screen.member <= world.member_count() ? screen.member : 0;
  ShownView out{.name = row->name,
                .member = scene::member_for(row->topic, evidence, world, {.pinned = pinned})};
  for (const std::string& part : script::parts_in(screen.show)) {
    script::PartFields fields(part);
    const std::string_view name = fields.next();
    if (name == "select") {
      const auto kind = kind_named<scene::Ref::Kind>(kSelectionKinds, fields.next());
      out.selected = {.kind = kind.value_or(scene::Ref::Kind::Nothing),
                      .member = fields.number<std::uint32_t>(),
                      .number = fields.number<std::uint64_t>(),
                      .text = fields.rest()};
    } else if (name == "detail") {
      out.detail =
          kind_named<scene::StepGranularity>(kMarkedDetails, fields.next()).value_or(out.detail);
    } else {
      scene::apply_view_action(out.state, text("{} {}", name, fields.rest()));
    }
  }
  if (out.selected.member > world.member_count() || !scene::is_there(world, out.selected))
    out.selected = {};
  return out;
}

}  // namespace orrery::gui
