// TEMPORARY: keeps the last guards() calls compiling until each has become a comment.
#pragma once

#include <initializer_list>
#include <source_location>

#include "base/strong_types.h"

namespace orrery {
struct Fact {
  std::string_view name;
  std::int64_t value = 0;
  Fact(std::string_view n, std::integral auto v) : name(n), value(static_cast<std::int64_t>(v)) {}
  template <class Tag, class Rep>
  Fact(std::string_view n, Strong<Tag, Rep> v) : name(n), value(static_cast<std::int64_t>(v.value())) {}
};
inline bool guards(bool held, std::string_view sentence, std::initializer_list<Fact> facts = {},
                   const std::source_location& where = std::source_location::current()) {
  if (ConditionTrace::records() == nullptr) return held;
  GuardRecord out{std::string(sentence), held, {}, std::string(path_from_core(where.file_name())), where.function_name(), where.line()};
  for (const Fact& fact : facts) out.facts.emplace_back(fact.name, fact.value);
  ConditionTrace::records()->push_back(out);
  return held;
}
}  // namespace orrery
