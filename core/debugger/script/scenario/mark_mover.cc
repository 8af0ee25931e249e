#include "script/scenario/mark_mover.h"

#include <algorithm>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/text.h"
#include "script/console/debugger/mark_parts.h"
#include "script/requests/password_hashing.h"
#include "script/scenario/line_list.h"
#include "script/scenario/marked_things.h"
#include "sim/replay.h"
#include "sim/world_lookups.h"
#include "trace/result/client_harm.h"

namespace orrery::scenario {
namespace {

// The headline of a step before the one on the screen begins with this.
constexpr std::string_view kEarlierCaption = "Earlier: ";
constexpr std::string_view kSelectionIsGone = " What the mark had selected is gone.";
constexpr std::size_t kStepsSearchedForATitle = 2'000;

std::string shown_line(const UserLine& line) {
  return excerpt(script::with_dotted_passwords(line.text));
}

// The first difference between two lists of numbered lines, as a sentence.
std::string describe_edit(const UserLines& old, const UserLines& now) {
  const auto [was, is] = std::ranges::mismatch(old, now, {}, &UserLine::text, &UserLine::text);
  const auto number = is - now.begin() + 1;
  const bool is_deleted = was != old.end() && !index_of(now, was->id);
  const bool is_added = is != now.end() && !index_of(old, is->id);
  if (was != old.end() && is != now.end() && (was->id == is->id || (is_deleted && is_added))) {
    return text("Line {} was changed from {} to {}.", number, shown_line(*was), shown_line(*is));
  }
  if (is_added) return text("Line {}, {}, was added.", number, shown_line(*is));
  if (is_deleted) return text("The line {} was deleted.", shown_line(*was));
  return is == now.end() ? "The scenario was played again."
                         : text("The lines from {} on are in another order.", number);
}

sim::Timeline on_branch(sim::Timeline timeline, sim::BranchId no) {
  if (timeline.branch() != no) (void)timeline.switch_to(timeline.branches()[no].name);
  return timeline;
}

std::string first_caption_line(const script::MarkScreen& screen) {
  return screen.headline.substr(0, screen.headline.find('\n'));
}

std::string first_of_sentences(const std::string& sentences) {
  const std::size_t end = sentences.find(". ");
  return end == std::string::npos ? sentences : sentences.substr(0, end + 1);
}

std::string harm_at_mark(MarkedBranch& branch, const script::TimelineMark& mark) {
  const std::size_t steps = std::min(std::max<std::size_t>(mark.screen.since, 1), mark.position);
  return result::harm_between(branch.world_at(mark.position - steps),
                              branch.world_at(mark.position))
      .sentence;
}

std::size_t typed_requests(const sim::Timeline& timeline, std::size_t from, std::size_t to) {
  std::size_t out = 0;
  for (std::size_t step = from + 1; step <= to; ++step)
    out += holds_alternative<sim::Submit>(timeline.action_before(step)) ? 1U : 0U;
  return out;
}

std::pair<std::int64_t, Index> latest_numbers(const sim::World& world) {
  std::pair<std::int64_t, Index> out;
  for (const server::VolatileState* memory : sim::all_running(world)) {
    out = {std::max(out.first, memory->store.current_revision()),
           std::max(out.second, memory->raft.log().last_index())};
  }
  return out;
}

// The entries, revisions and other things that the caption names, if the mark stores them.
std::vector<std::string> named_in_caption(const script::MarkScreen& screen) {
  std::vector<std::string> out = script::parts_in(screen.about);
  std::erase_if(out, [](const std::string& part) { return std::ranges::count(part, ':') < 4; });
  return out;
}

// Where the line that had reached this position ends now. If it was deleted, the nearest line above it counts.
std::size_t end_after_edit(const UserLines& old_lines, const UserLines& lines,
                           std::size_t position) {
  const auto own = std::ranges::lower_bound(old_lines, position, {}, &UserLine::end);
  for (auto line = own == old_lines.end() ? own : own + 1; line != old_lines.begin();) {
    --line;
    const auto same = line->is_aside() ? std::nullopt : index_of(lines, line->id);
    if (same) return lines[*same].end;
  }
  return 0;
}

}  // namespace

MarkMover::MarkMover(const EditedBranch& edit, trace::FactRecord& old_record,
                     trace::FactRecord& record)
    : old_lines_(edit.old_lines),
      lines_(edit.lines),
      old_(on_branch(edit.old_timeline, edit.no), edit.old_lines, old_record),
      now_(on_branch(edit.timeline, edit.no), edit.lines, record),
      common_(edit.common) {}

// Release 0.4.7 stored neither that a title was the headline, nor always which step that was about.
script::TimelineMark MarkMover::with_caption_of_title(script::TimelineMark mark) {
  if (!mark.lost.empty() || !mark.title.ends_with('.') ||
      script::part_named(mark.screen.about, "titled"))
    return mark;
  if (!mark.screen.headline.empty()) {
    if (mark.title == first_caption_line(mark.screen))
      script::set_automatic_title(mark, mark.title);
    return mark;
  }
  const bool is_earlier = mark.title.starts_with(kEarlierCaption);
  const std::string sentence = mark.title.substr(is_earlier ? kEarlierCaption.size() : 0);
  const auto known = script::caption_step(mark.screen, mark.position);
  const std::size_t last = known.value_or(mark.position);
  const std::size_t first =
      last - std::min(last, is_earlier && !known ? kStepsSearchedForATitle : 1);
  const sim::Timeline& timeline = old_.facts().timeline();
  sim::World world = old_.world_at(first);
  std::size_t found = 0;
  for (std::size_t at = first; at < last; ++at) {
    const sim::World before = world;
    sim::walk_on(timeline, at, world);
    const auto one = narration::narrate(before, timeline.action_before(at + 1), world).sentence;
    if (one.text == sentence || (is_earlier && one.text.starts_with(sentence))) found = at + 1;
  }
  if (found == 0) return mark;
  script::set_part(mark.screen.about, "step", std::to_string(mark.position - found));
  script::set_automatic_title(mark, mark.title);
  return mark;
}

// Both runs together tell more than an identity can. Returns the moment to look for, if it is another one.
std::optional<std::string> MarkMover::corrected(const std::string& old_moment,
                                                const std::string& moment) {
  auto was = trace::parse_fact_id(old_moment, kNoLineLabel);
  auto is = trace::parse_fact_id(moment, kNoLineLabel);
  if (!was || !is) return std::nullopt;
  const std::vector<std::size_t> steps = old_.facts().occurrences(*was);
  // In a `repeat`, the fifth of some routine step is of the same put only if there are as many as before.
  if (steps.size() > 1 && !was->subject.contains('.') &&
      typed_requests(old_.facts().timeline(), steps.front(), steps.back()) > 0 &&
      steps.size() != now_.facts().occurrences(*is).size()) {
    is->line = kNoLineLabel;
    return trace::to_text(*is);
  }
  if (steps.size() != 1 || now_.facts().find(*is)) return std::nullopt;
  // An election, or the snapshot that comes with every hundredth entry, belongs to no line. It has slid into the next
  // or the previous one if that has gained such a fact.
  const std::size_t step = steps.front();
  const auto least = is->line == kNoLineLabel ? narration::Rank::Story : narration::Rank::Detail;
  if (narration::is_act_of_people(old_.facts().timeline().action_before(step)) ||
      old_.sentence_at(step).rank > least)
    return std::nullopt;
  const std::vector<trace::LabeledSteps>& lines = old_.facts().lines();
  const std::size_t own = old_.facts().line_of(step);
  for (const std::size_t index : {own + 1, own - 1}) {
    if (index >= lines.size()) continue;
    was->line = lines[index].label;
    is->line = now_.label_of(old_.id_of(was->line));
    const std::size_t count = now_.facts().occurrences(*is).size();
    if (count <= old_.facts().occurrences(*was).size()) continue;
    is->occurrence = index > own ? 1 : static_cast<std::uint32_t>(count);
    return trace::to_text(*is);
  }
  return std::nullopt;
}

script::TimelineMark MarkMover::tied_for_edited(const script::TimelineMark& mark) {
  const script::TimelineMark old = old_.tied(mark);
  script::TimelineMark out =
      relabeled(old, [&](std::string_view label) { return now_.label_of(old_.id_of(label)); });
  for (const std::string_view name : {"fact", "at"}) {
    const auto moment = script::part_named(out.screen.about, name);
    const auto slid =
        moment ? corrected(*script::part_named(old.screen.about, name), *moment) : std::nullopt;
    if (slid) script::set_part(out.screen.about, name, slid);
  }
  forget_unnamed_things(out.screen);
  out.position = end_after_edit(old_lines_, lines_, mark.position);
  return out;
}

std::string MarkMover::lost_words(const script::TimelineMark& mark) {
  if (!mark.lost.empty()) return mark.lost;
  if (!mark.screen.headline.empty()) return first_caption_line(mark.screen);
  const narration::Sentence own =
      old_.sentence_at(script::caption_step(mark.screen, mark.position).value_or(mark.position));
  const bool is_telling = script::caption_step(mark.screen, mark.position) ||
                          mark.position < old_.end_of_line_at(mark.position) ||
                          own.rank <= narration::Rank::Story;
  return is_telling && !own.text.empty() ? own.text : "The marked moment.";
}

// A caption can also name a revision or an entry that is yet to come. That keeps its number if the latest one does.
bool MarkMover::names_the_same(const script::TimelineMark& old, const script::TimelineMark& mark) {
  const std::vector<std::string> is = named_in_caption(mark.screen);
  const std::vector<std::string> was = named_in_caption(old.screen);
  const std::vector<std::string> names = named_in_caption(old_.tied(old).screen);
  std::vector<std::string> known;
  for (std::size_t i = 0; i < was.size(); ++i) {
    const bool is_to_come = names[i] == was[i] && !std::ranges::contains(is, was[i]) &&
                            (was[i].starts_with("revision:") || was[i].starts_with("entries:"));
    if (!is_to_come) known.push_back(was[i]);
  }
  return known == is && (known == was || latest_numbers(old_.world_at(old.position)) ==
                                             latest_numbers(now_.world_at(mark.position)));
}

namespace {

// Without a harm, the caption is gone. A second line has the step's sentence.
void replace_caption_harm(script::MarkScreen& screen, const std::string& lead,
                          const std::string& harm, const std::string& sentence) {
  const std::string rule = screen.headline.contains('\n') ? "\n" + sentence : "";
  screen.headline = harm.empty() ? "" : lead + harm + rule;
}

}  // namespace

// Words that were stored cannot be computed again, so they stay only while all that they name is the same.
void MarkMover::reword(const script::TimelineMark& old, script::TimelineMark& mark) {
  script::MarkScreen& screen = mark.screen;
  const std::size_t old_step =
      script::caption_step(old.screen, old.position).value_or(old.position);
  const std::size_t step = script::caption_step(screen, mark.position).value_or(mark.position);
  const std::string sentence = now_.sentence_at(step).text;
  const bool is_of_state = script::part_named(screen.about, "state").has_value();
  const bool is_same = old.lost.empty() && names_the_same(old, mark) &&
                       (is_of_state || (old_.sentence_at(old_step).text == sentence &&
                                        (old_step < old.position) == (step < mark.position)));
  const std::string words = first_caption_line(screen);
  const std::string harm = words.empty() || !old.lost.empty() ? "" : harm_at_mark(old_, old);
  if (!harm.empty() && words.ends_with(harm)) {
    const std::string now = harm_at_mark(now_, mark);
    replace_caption_harm(screen, words.substr(0, words.size() - harm.size()), now, sentence);
  } else if (is_same) {
    return;
  } else {
    screen.headline.clear();
  }
  if (screen.headline.empty()) {
    for (const char* name : {"harm", "minor"}) script::set_part(screen.about, name, std::nullopt);
    // The step at which such words stood is about something else.
    if (is_of_state) return script::hide_caption(screen, true);
  }
  if (!script::has_automatic_title(mark) || sentence.empty()) return;
  const std::string plain =
      step < mark.position ? std::string(kEarlierCaption) + first_of_sentences(sentence) : sentence;
  script::set_automatic_title(mark, screen.headline.empty() ? plain : first_caption_line(screen));
}

bool MarkMover::keeps_lines_until(std::size_t position) const {
  return std::ranges::all_of(old_lines_, [&](const UserLine& line) {
    return line.kind != UserLine::Kind::Request || line.begin >= position ||
           index_of(lines_, line.id).has_value();
  });
}

script::TimelineMark MarkMover::moved(const script::TimelineMark& mark,
                                      std::optional<std::size_t> written_at) {
  script::TimelineMark out = mark;
  const bool is_lost = !mark.lost.empty();
  // A name for `jump` stands between two lines, and is about no fact.
  if (!is_lost && !mark.is_slide() && mark.position == old_.end_of_line_at(mark.position)) {
    out.position = written_at.value_or(end_after_edit(old_lines_, lines_, mark.position));
    return out;
  }
  // A line that takes the very steps of a deleted one is still another request.
  if (!is_lost && mark.position <= common_ && keeps_lines_until(mark.position)) return out;
  const script::TimelineMark old = with_caption_of_title(mark);
  const script::TimelineMark tied = tied_for_edited(old);
  const auto found =
      is_lost && !script::names_facts(mark.screen) ? std::nullopt : now_.placed(tied, SIZE_MAX);
  out = found.value_or(now_.stored(tied));
  if (!found) out.lost = lost_words(old);
  if (!found && is_lost) return out;
  const bool is_same_moment =
      found && !is_lost &&
      old_.world_at(mark.position).digest() == now_.world_at(out.position).digest();
  if (is_same_moment && out.position == mark.position) return mark;
  if (found) reword(old, out);
  out.changed = describe_edit(without_asides(old_lines_), without_asides(lines_));
  if (out.title != old.title && !old.title.contains(first_of_sentences(lost_words(old))))
    out.changed += text(" Its title was {}.", excerpt(old.title));
  if (script::hides_caption(out.screen) != script::hides_caption(old.screen))
    out.changed += " Its caption may no longer be true, and is hidden. Check its title too.";
  const bool had_selection =
      script::part_named(mark.screen.show, "select") || mark.changed.ends_with(kSelectionIsGone);
  if (had_selection && !script::part_named(out.screen.show, "select"))
    out.changed += kSelectionIsGone;
  return out;
}

}  // namespace orrery::scenario
