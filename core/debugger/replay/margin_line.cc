#include "replay/margin_line.h"

#include <cstdlib>
#include <optional>
#include <span>

#include "base/strings/go_duration.h"
#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::explain {
namespace {

constexpr std::int64_t kNormalClockPercent = 100;

// What the last of these words measures, if it is an amount.
std::optional<FaultQuantity> quantity_at(std::span<const std::string_view> words) {
  const auto before = [&](std::size_t distance) {
    return distance < words.size() ? words[words.size() - 1 - distance] : std::string_view();
  };
  if (before(1) == "for") return FaultQuantity::Period;
  if (before(1) == "slow" || before(1) == "latency" || before(1) == "sleep" ||
      (words.front() == "delay" && parse_go_duration(words.back())))
    return FaultQuantity::Delay;
  if (before(1) == "loss" || before(1) == "reorder") return FaultQuantity::Rate;
  if (before(2) != "clock") return std::nullopt;
  return leading_number<std::int64_t>(words.back()) > kNormalClockPercent
             ? FaultQuantity::FastClock
             : FaultQuantity::SlowClock;
}

// 0 if the word is none.
std::int64_t amount_of(std::string_view word, FaultQuantity quantity) {
  if (word.ends_with('%')) word.remove_suffix(1);
  const auto number = whole_number<std::int64_t>(word);
  if (quantity == FaultQuantity::Rate) return number.value_or(0);
  if (quantity == FaultQuantity::FastClock || quantity == FaultQuantity::SlowClock)
    return std::abs(number.value_or(kNormalClockPercent) - kNormalClockPercent);
  // A failpoint's sleep(500) counts milliseconds.
  return number.value_or(parse_go_duration(word).value_or(Nanos(0)).value() / millis(1).value());
}

}  // namespace

std::string VariedLine::spelling_of(std::int64_t other) const {
  if (quantity == FaultQuantity::FastClock) return text("{}", kNormalClockPercent + other);
  if (quantity == FaultQuantity::SlowClock) return text("{}", kNormalClockPercent - other);
  if (quantity == FaultQuantity::Rate || before.ends_with('(')) return text("{}", other);
  return other % 1'000 == 0 ? text("{}s", other / 1'000) : text("{}ms", other);
}

std::vector<VariedLine> amounts_in(std::string_view line) {
  const std::vector<std::string_view> words = split_fields(line, " \t()*\"'");
  std::vector<VariedLine> out;
  for (std::size_t i = 1; i < words.size(); ++i) {
    const auto quantity = quantity_at(std::span(words).first(i + 1));
    const std::int64_t amount = quantity ? amount_of(words[i], *quantity) : 0;
    if (amount <= 0) continue;
    const auto begin = static_cast<std::size_t>(words[i].data() - line.data());
    out.push_back({*quantity, amount, std::string(line.substr(0, begin)),
                   std::string(line.substr(begin + words[i].size()))});
  }
  return out;
}

VariedLine with_period(std::string_view line, std::int64_t milliseconds) {
  return {.amount = milliseconds, .before = text("{} for ", line)};
}

}  // namespace orrery::explain
