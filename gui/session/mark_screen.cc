#include "gui/session/mark_screen.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/queries/inspect.h"
#include "gui/session/layouts.h"
#include "gui/session/main_event.h"
#include "script/language/text/scanner.h"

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

// A list of parts is written as words, so a part that has blanks is quoted.
std::string as_words(const std::vector<std::string>& parts) {
  std::vector<std::string> words;
  words.reserve(parts.size());
  for (const std::string& part : parts) words.push_back(script::word_text(part));
  return joined(words, " ");
}

std::vector<std::string> parts_in(const std::string& words) {
  std::vector<std::string> out;
  const auto all = script::all_tokens(script::SourceLine{"mark", 1, words});
  if (!all) return out;
  for (const script::Word& word : *all) out.push_back(word.text);
  return out;
}

// Reads a part such as "select:revision:1:7:/a:b". The last field may have colons of its own.
class PartFields {
 public:
  explicit PartFields(std::string_view part) : rest_(part) {}

  std::string_view next() {
    const std::string_view field = rest_.substr(0, rest_.find(':'));
    rest_.remove_prefix(std::min(field.size() + 1, rest_.size()));
    return field;
  }
  template <class Number>
  Number number() {
    return whole_number<Number>(next()).value_or(0);
  }
  std::string rest() const { return std::string(rest_); }

 private:
  std::string_view rest_;
};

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
  return as_words(parts);
}

std::string evidence_text(const narration::Evidence& evidence, std::size_t position) {
  std::vector<std::string> parts{text("subject:{}:{}:{}", evidence.subject, evidence.compared_with,
                                      position - std::min(evidence.step, position))};
  for (const narration::NamedItem& one : evidence.items) {
    parts.push_back(text("{}:{}:{}:{}:{}", kNamedKinds[std::to_underlying(one.kind)], one.member,
                         one.number, one.last, one.text));
  }
  return as_words(parts);
}

void read_evidence(const std::vector<std::string>& parts, const sim::World& world,
                   narration::Evidence& evidence) {
  const auto member_in = [&](PartFields& fields) {
    const auto no = fields.number<std::uint32_t>();
    return no <= world.member_count() ? no : 0;
  };
  const auto position = static_cast<std::size_t>(world.steps());
  for (const std::string& part : parts) {
    PartFields fields(part);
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

// The part that begins with this name, without the name.
std::optional<std::string> part_named(const std::vector<std::string>& parts,
                                      std::string_view name) {
  for (const std::string& part : parts) {
    PartFields fields(part);
    if (fields.next() == name) return fields.rest();
  }
  return std::nullopt;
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

// Only what the steps would not give by themselves is kept, so that a mark's line stays short.
script::MarkScreen screen_of(const ShownView& view, const CursorNarration& headline,
                             std::size_t base, const sim::Timeline& timeline,
                             const narration::BranchSummary& summary) {
  const std::size_t position = timeline.position();
  const scene::PictureRow* row = scene::find_picture_row(view.name);
  script::MarkScreen out{.view = row == nullptr ? "cluster" : view.name,
                         .member = row != nullptr && row->of_one ? view.member : 0,
                         .since = base + 1 < position ? position - base : 0,
                         .show = show_text(view)};
  std::vector<std::string> about;
  if (headline_of(out, timeline, summary).position != headline.position)
    about.push_back(text("step:{}", position - std::min(headline.position, position)));
  out.about = joined(about, " ");
  const CursorNarration usual = headline_of(out, timeline, summary);
  const narration::Sentence& sentence = headline.telling.sentence;
  if (usual.telling.sentence.text != sentence.text) {
    out.headline = sentence.why.empty() ? sentence.text : sentence.text + "\n" + sentence.why;
    if (sentence.tone == narration::Tone::Lost) about.emplace_back("harm");
    if (sentence.rank == narration::Rank::Quiet) about.emplace_back("minor");
  }
  if (usual.evidence != headline.evidence)
    about.push_back(evidence_text(headline.evidence, position));
  out.about = joined(about, " ");
  // A view of all members can still describe one of them.
  if (marked_view(out, headline.evidence, timeline.world()).member != view.member)
    out.member = view.member;
  return out;
}

CursorNarration headline_of(const script::MarkScreen& screen, const sim::Timeline& timeline,
                            const narration::BranchSummary& summary) {
  using narration::Rank;
  const std::size_t position = timeline.position();
  const std::vector<std::string> about = parts_in(screen.about);
  std::optional<std::size_t> step;
  if (const auto back = part_named(about, "step")) {
    step = position - std::min(leading_number<std::size_t>(*back), position);
  } else if (screen.since > 1 && summary.ranks().size() >= position) {
    step = main_event(summary, position - std::min(screen.since, position), position);
  }
  CursorNarration out = step ? narration_of_step(timeline, summary, *step, Rank::Story)
                             : narration_at_cursor(timeline, summary, Rank::Detail);
  read_evidence(about, timeline.world(), out.evidence);
  if (screen.headline.empty()) return out;
  narration::Sentence& sentence = out.telling.sentence;
  const std::size_t end = std::min(screen.headline.find('\n'), screen.headline.size());
  sentence.text = screen.headline.substr(0, end);
  sentence.why = trimmed(std::string_view(screen.headline).substr(end));
  sentence.rank = part_named(about, "minor") ? Rank::Quiet : Rank::Story;
  if (part_named(about, "harm")) sentence.tone = narration::Tone::Lost;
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
  for (const std::string& part : parts_in(screen.show)) {
    PartFields fields(part);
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
