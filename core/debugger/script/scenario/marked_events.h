// Finds a step's event again after an edit. An edit changes the numbers of steps, entries and revisions, so an event
// is known by its line, by what happens in it, and by its place among the like events of that line.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "script/scenario/line.h"

namespace orrery::scenario {

struct LineEvent {
  std::size_t position = 0;
  std::string_view kind = {};  // of its sentence
  std::string sentence = {};
  std::string outline = {};  // the sentence without its numbers
  bool is_routine = true;    // such as a heartbeat or a tick
};

// The events of one branch, by line. A line's steps are narrated when they are first needed.
class LineEvents {
 public:
  // requires: the timeline is on the branch, and `numbered` are that branch's lines without their asides
  LineEvents(sim::Timeline timeline, UserLines numbered)
      : timeline_(std::move(timeline)), lines_(std::move(numbered)) {}

  const UserLines& lines() const { return lines_; }
  // Empty if there is no line with this index.
  const std::vector<LineEvent>& of_line(std::size_t index);
  LineEvent event_at(std::size_t position);
  std::uint64_t digest_at(std::size_t position) { return timeline_.world_at(position).digest(); }

 private:
  std::vector<LineEvent> narrate_steps(std::size_t begin, std::size_t end);

  sim::Timeline timeline_;
  UserLines lines_;
  std::map<std::size_t, std::vector<LineEvent>> by_line_;
};

// The step of `now`, in `line` or one beside it, with the event that `old` has at `position` in `old_line`. If the
// old line is gone, a merely similar event belongs to another request, and does not count.
std::optional<std::size_t> find_same_event(LineEvents& old, std::size_t old_line,
                                           std::size_t position, LineEvents& now, std::size_t line,
                                           bool is_line_gone);
// The first step of `line` or the next one that has exactly this sentence.
std::optional<std::size_t> find_sentence(LineEvents& events, std::size_t line,
                                         const std::string& sentence);

}  // namespace orrery::scenario
