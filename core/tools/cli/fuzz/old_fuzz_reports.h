// Reads the fuzzer's reports of Orrery 0.4.2 and earlier, which name an unevaluated invariant only within a sentence.
#pragma once

#include <string>

namespace orrery::cli {

// The sentence is "the invariant NAME was never evaluated: REASON".
inline std::string invariant_in_old_report(std::string sentence) {
  if (sentence.starts_with("the invariant ")) sentence.erase(0, sentence.find(' ', 4) + 1);
  return sentence.substr(0, sentence.rfind(" was never evaluated"));
}

}  // namespace orrery::cli
