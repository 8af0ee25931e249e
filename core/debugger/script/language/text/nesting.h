// Limits how deeply the language's constructs nest. A script may come from a stranger, and each level takes stack when
// it is parsed, printed or run.
#pragma once

#include <string_view>

#include "base/result.h"
#include "base/text.h"
#include "script/language/text/source_location.h"

namespace orrery::script {

inline constexpr int kDeepestNesting = 50;

// A parser that can reach itself holds one of these for the duration of each call.
class NestingLevel {
 public:
  // `open` counts the calls that are under way.
  explicit NestingLevel(int& open) : open_(open), depth_(open++) {}
  NestingLevel(const NestingLevel&) = delete;
  NestingLevel& operator=(const NestingLevel&) = delete;
  ~NestingLevel() { --open_; }

  bool is_too_deep() const { return depth_ > kDeepestNesting; }

 private:
  int& open_;
  int depth_;
};

// `what` is a plural, such as "commands".
inline std::unexpected<Error> nested_too_deeply(const TextPlace& place, std::string_view what) {
  return fail_at(place, text("{} may be nested at most {} levels deep", what, kDeepestNesting));
}

}  // namespace orrery::script
