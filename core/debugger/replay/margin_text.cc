#include "replay/margin_text.h"

#include <algorithm>
#include <array>

#include "base/json_string.h"
#include "base/strings/plural.h"
#include "base/text.h"
#include "base/utf8.h"

namespace orrery::explain {
namespace {

std::string bounds_json(const VariedLine& varied, const MarginBounds& bounds) {
  const auto line_json = [&](std::int64_t amount) {
    return amount == 0 ? "null" : json_string(valid_utf8(varied.with(amount)));
  };
  return text(R"("seed":{},"survived":{},"not_survived":{})", bounds.seed,
              line_json(bounds.survived), line_json(bounds.not_survived));
}

}  // namespace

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

std::string margins_json(const std::vector<Margin>& margins) {
  constexpr std::array kQuantities{"period", "delay", "rate", "clock", "clock"};
  std::vector<std::string> all;
  for (const Margin& one : margins) {
    std::vector<std::string> left_out;
    for (const std::string& label : one.left_out) left_out.push_back(json_string(label));
    std::vector<std::string> seeds;
    for (const MarginBounds& other : one.other_seeds)
      seeds.push_back("{" + bounds_json(one.varied, other) + "}");
    all.push_back(text(
        R"({{"line":{},"command":{},"quantity":"{}","left_out":[{}],{},"other_seeds":[{}],"sentence":{}}})",
        json_string(one.line.label), json_string(valid_utf8(one.line.text)),
        kQuantities.at(static_cast<std::size_t>(one.varied.quantity)), joined(left_out, ","),
        bounds_json(one.varied, one.bounds), joined(seeds, ","),
        json_string(valid_utf8(margin_text(one)))));
  }
  return "[" + joined(all, ",") + "]";
}

}  // namespace orrery::explain
