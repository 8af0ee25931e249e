#include "replay/margin_text.h"

#include <algorithm>

#include "base/strings/plural.h"
#include "base/text.h"

namespace orrery::explain {

std::string margin_text(const Margin& margin) {
  const VariedLine& varied = margin.varied;
  const MarginBounds& own = margin.bounds;
  std::string out =
      own.survived == 0
          ? text("Margin: the scenario does not survive even `{}`.", varied.with(own.not_survived))
          : text("Margin: the scenario survives `{}`, but not `{}`.", varied.with(own.survived),
                 varied.with(own.not_survived));
  if (margin.other_seeds.empty()) return out;
  MarginBounds all = own;
  for (const MarginBounds& other : margin.other_seeds) {
    all.survived = std::min(all.survived, other.survived);
    all.not_survived = std::max(all.not_survived, other.not_survived);
  }
  const std::string runs = count_text(margin.other_seeds.size(), "run");
  if (all == own) return text("{} It is the same in {} with other random timeouts.", out, runs);
  const bool is_time =
      varied.quantity == FaultQuantity::Period || varied.quantity == FaultQuantity::Delay;
  const auto amount = [&](std::int64_t one) {
    return is_time ? text("{} ms", one) : varied.spelling_of(one) + " %";
  };
  return text(
      "{} Over this run and {} more with other random timeouts, the limit lies between {} and {}.",
      out, margin.other_seeds.size(), amount(all.survived), amount(all.not_survived));
}

}  // namespace orrery::explain
