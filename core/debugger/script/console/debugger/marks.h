// A mark is a named moment of a run, with a title, a note and what the debugger showed there. The flags of `mark`
// spell all of it. Its steps and numbers hold for one run; scenario/mark_ties.h ties them to facts, for scripts and
// edits.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "base/result.h"

namespace orrery::sim {
class Timeline;
}  // namespace orrery::sim

namespace orrery::script {

class Arguments;
class Interpreter;

// What was on the screen. gui/session/mark_screen.h writes and reads the texts.
struct MarkScreen {
  std::string view = {};
  std::uint32_t member = 0;   // 0 = the one that the headline is about
  std::size_t since = 0;      // the changes of this many steps are highlighted; 0 = of the last one
  std::string show = {};      // the selection, and the view's filter, zoom and folds
  std::string headline = {};  // set only if its fact alone would give another one
  std::string about = {};     // the fact and the things that the headline is about (mark_parts.h)

  friend bool operator==(const MarkScreen&, const MarkScreen&) = default;
};

struct TimelineMark {
  std::string name;
  std::string branch;
  std::size_t position = 0;
  std::string title = {};
  std::string note = {};
  MarkScreen screen = {};
  std::string changed = {};  // the edit that has changed this moment, as a sentence
  std::string lost = {};     // the event that it marked, if that no longer happens

  const std::string& label() const { return title.empty() ? name : title; }
  // Whether it was made to be shown, and is not only a name for `jump`.
  bool is_slide() const { return !title.empty() || !screen.view.empty(); }
  // What edits have done to it, as sentences for its author; empty if nothing.
  std::string warning() const;
  // What everyone is told in the place of its caption; empty unless its fact is gone.
  std::string loss() const;

  friend bool operator==(const TimelineMark&, const TimelineMark&) = default;
};

class MarkSet {
 public:
  // Ordered by step.
  std::vector<TimelineMark> all() const;
  // Null if there is no such mark.
  const TimelineMark* find(const std::string& name) const;
  // Replaces a mark of the same name.
  void put(const TimelineMark& mark) { by_name_[mark.name] = mark; }
  void erase(const std::string& name) { by_name_.erase(name); }
  bool empty() const { return by_name_.empty(); }
  // "m1", "m2" and so on.
  std::string unused_name() const;

 private:
  std::map<std::string, TimelineMark> by_name_;
};

// The mark that a `mark` command makes at this cursor. Its name is empty if the command gives none.
TimelineMark mark_of(const Arguments& arguments, const std::string& branch, std::size_t cursor);
// The flags that give a mark everything but its name and place, each after a blank.
std::string mark_flags(const TimelineMark& mark);
// The command that makes the mark, at the cursor or at the facts that it names.
std::string mark_command(const TimelineMark& mark);
// A mark of another branch is on this one too, if it lies before their fork.
bool is_on_branch(const sim::Timeline& timeline, std::size_t branch, const TimelineMark& mark);
bool is_on_current_branch(const sim::Timeline& timeline, const TimelineMark& mark);
// The error says how to make one.
Result<TimelineMark> find_mark(const Interpreter& on, const std::string& name);

}  // namespace orrery::script
