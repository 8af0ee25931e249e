// A Comparison is a test that a member's code has just made, with the numbers that it compared. The headline states it
// in one sentence, and one of the four views draws it.
//   invariant: the numbers and the outcome come from the recorded condition (base/condition_trace.h) or from the worlds
//              around the step. No rule is evaluated again, so a comparison stays true with a bug on, a safety rule off
//              or a student's function.
//   in: comparison.cc, comparisons/*.cc
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "base/condition_trace.h"
#include "explain/narration/evidence.h"

namespace orrery::narration {

struct Comparison {
  enum class Topic : std::uint8_t { Logs, Revisions, Watchers, Tree };  // the view that draws it

  Topic topic = Topic::Logs;
  std::string_view kind = {};  // such as "commit"; has static lifetime
  std::size_t step = 0;
  std::uint32_t member = 0;  // whose code compared
  bool held = false;
  bool is_ignored = false;  // it did not hold, but the member went on because the rule is off
  std::map<std::string, std::int64_t, std::less<>> numbers = {};  // each kind names its own
  std::string key = {};                                           // if it is about one
  std::vector<NamedItem> items = {};  // what the sentence names, all of which the view draws
  std::string sentence = {};          // empty if it is drawn, but not worth stating
  std::string file = {};              // from core/ on
  unsigned line = 0;

  // requires: it has this number
  std::int64_t operator[](std::string_view name) const;

  friend bool operator==(const Comparison&, const Comparison&) = default;
};

// In the order in which they were made. Empty in a build without probes.
// requires: `action` is possible in `before`, and leads to `after`
std::vector<Comparison> comparisons_of_step(const sim::World& before, const sim::Action& action,
                                            const sim::World& after);

// The first that has a sentence, or null.
const Comparison* stated_among(const std::vector<Comparison>& comparisons);

// Those of the evidence's comparisons that a view draws. `member`: 0 = of any member.
std::vector<const Comparison*> comparisons_in(const Evidence& evidence, Comparison::Topic topic,
                                              std::uint32_t member = 0);

}  // namespace orrery::narration
