// Keeps the names that the user has given to steps of the timeline.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "base/result.h"

namespace orrery::script {

class Interpreter;

// A step that the user named with `mark`.
struct TimelineMark {
  std::string name;
  std::string branch;
  std::size_t position = 0;

  friend bool operator==(const TimelineMark&, const TimelineMark&) = default;
};

class MarkSet {
 public:
  // Ordered by name.
  std::vector<TimelineMark> all() const;
  // Null if there is no such mark.
  const TimelineMark* find(const std::string& name) const;
  // Replaces a mark of the same name.
  void put(const TimelineMark& mark) { by_name_[mark.name] = mark; }

 private:
  std::map<std::string, TimelineMark> by_name_;
};

void mark_cursor(Interpreter& on, const std::string& name);
Result<void> go_to_mark(Interpreter& on, const std::string& name);

}  // namespace orrery::script
