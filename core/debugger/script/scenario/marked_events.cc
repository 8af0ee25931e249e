#include "script/scenario/marked_events.h"

#include <algorithm>

#include "base/strings/split.h"
#include "narration/narration.h"
#include "sim/replay.h"

namespace orrery::scenario {
namespace {

// Names such as n1 and w8 stay.
std::string without_numbers(std::string_view sentence) {
  std::string out;
  for (const std::string_view word : split_fields(sentence)) {
    if (word.front() < '0' || word.front() > '9') out += word;
    out += ' ';
  }
  return out;
}

template <class Field>
std::vector<std::size_t> steps_like(const std::vector<LineEvent>& events, const LineEvent& wanted,
                                    Field field) {
  std::vector<std::size_t> out;
  for (const LineEvent& one : events) {
    if (one.*field == wanted.*field) out.push_back(one.position);
  }
  return out;
}

// The event of `now` that has the same place among its like as `wanted` has in `old`.
template <class Field>
std::optional<std::size_t> counterpart(const std::vector<LineEvent>& old, const LineEvent& wanted,
                                       const std::vector<LineEvent>& now, Field field,
                                       bool needs_equal_counts) {
  const std::vector<std::size_t> before = steps_like(old, wanted, field);
  const std::vector<std::size_t> after = steps_like(now, wanted, field);
  if (after.empty() || (needs_equal_counts && before.size() != after.size())) return std::nullopt;
  const auto place =
      static_cast<std::size_t>(std::ranges::find(before, wanted.position) - before.begin());
  return after[std::min(place, after.size() - 1)];
}

// An event that comes with every hundredth entry, such as a snapshot, moves up when an edit adds an entry.
std::optional<std::size_t> moved_up(LineEvents& old, std::size_t old_line, const LineEvent& wanted,
                                    LineEvents& now, std::size_t line) {
  if (old_line == 0 || line == 0) return std::nullopt;
  if (!steps_like(old.of_line(old_line - 1), wanted, &LineEvent::sentence).empty())
    return std::nullopt;
  return find_sentence(now, line - 1, wanted.sentence);
}

}  // namespace

std::vector<LineEvent> LineEvents::narrate_steps(std::size_t begin, std::size_t end) {
  std::vector<LineEvent> out;
  sim::World world = timeline_.world_at(begin);
  for (std::size_t at = begin; at < end; ++at) {
    const sim::World before = world;
    const sim::Action action = timeline_.action_before(at + 1);
    sim::walk_on(timeline_, at, world);
    narration::Sentence one = narration::narrate(before, action, world).sentence;
    const bool is_routine = one.text.empty() || one.rank == narration::Rank::Quiet;
    if (one.text.empty()) one.text = sim::to_text(action);
    out.push_back({at + 1, one.kind, one.text, without_numbers(one.text), is_routine});
  }
  return out;
}

const std::vector<LineEvent>& LineEvents::of_line(std::size_t index) {
  const auto [found, is_new] = by_line_.try_emplace(index);
  if (is_new && index < lines_.size())
    found->second = narrate_steps(lines_[index].begin, lines_[index].end);
  return found->second;
}

LineEvent LineEvents::event_at(std::size_t position) {
  return position == 0 ? LineEvent() : narrate_steps(position - 1, position).front();
}

std::optional<std::size_t> find_same_event(LineEvents& old, std::size_t old_line,
                                           std::size_t position, LineEvents& now, std::size_t line,
                                           bool is_line_gone) {
  const LineEvent wanted = old.event_at(position);
  if (is_line_gone) return find_sentence(now, line + 1, wanted.sentence);
  const std::vector<LineEvent>& before = old.of_line(old_line);
  const std::vector<LineEvent>& after = now.of_line(line);
  return counterpart(before, wanted, after, &LineEvent::outline, true)
      .or_else([&] { return counterpart(before, wanted, after, &LineEvent::sentence, false); })
      .or_else([&] { return counterpart(before, wanted, after, &LineEvent::kind, true); })
      .or_else([&] { return find_sentence(now, line + 1, wanted.sentence); })
      .or_else([&] { return moved_up(old, old_line, wanted, now, line); });
}

std::optional<std::size_t> find_sentence(LineEvents& events, std::size_t line,
                                         const std::string& sentence) {
  for (const std::size_t index : {line, line + 1}) {
    const std::vector<LineEvent>& all = events.of_line(index);
    const auto found = std::ranges::find(all, sentence, &LineEvent::sentence);
    if (found != all.end()) return found->position;
  }
  return std::nullopt;
}

}  // namespace orrery::scenario
