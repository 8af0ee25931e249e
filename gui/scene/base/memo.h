// Memo remembers the last few results of a slow function, such as decoding a file, by its input or a digest. Views
// stay pure functions, because equal inputs give equal results.
//   note: only the GUI thread draws, and WebAssembly has no thread-local destructors, so memos are plain statics.
#pragma once

#include <algorithm>
#include <cstddef>
#include <memory>
#include <utility>
#include <vector>

#include "base/digest.h"

namespace orrery::scene {

template <class Value, std::size_t kKept, class Input = Digest>
class Memo {
 public:
  template <class Compute>
  std::shared_ptr<const Value> get(const Input& input, const Compute& compute) {
    auto found = std::ranges::find(known_, input, &Known::first);
    if (found == known_.end()) {
      if (known_.size() == kKept) known_.pop_back();
      found = known_.emplace(known_.end(), input, std::make_shared<const Value>(compute()));
    }
    std::rotate(known_.begin(), found, found + 1);
    return known_.front().second;
  }

 private:
  using Known = std::pair<Input, std::shared_ptr<const Value>>;

  std::vector<Known> known_;  // the most recently used first
};

}  // namespace orrery::scene
