#include "sim/linearizability/values.h"

namespace orrery::linearizability {

std::size_t HistoryValues::number(const One& one) {
  const auto [at, is_new] = numbers_.emplace(one, all_.size());
  if (is_new) all_.push_back(one);
  return at->second;
}

std::size_t HistoryValues::of(const HeldValue& value, std::int64_t version) {
  One one{.is_there = value.has_value(), .version = version};
  if (value) one.piece = *value;
  return number(one);
}

std::size_t HistoryValues::with(std::size_t before, std::string_view piece, std::int64_t version) {
  // Appending to a missing or empty text gives the piece itself.
  const One& there = all_[before];
  const bool is_empty = there.before == kNothing && there.piece.empty();
  return number({.is_there = true,
                 .before = is_empty ? kNothing : before,
                 .piece = piece,
                 .version = version});
}

bool HistoryValues::is(std::size_t number, const HeldValue& value) const {
  if (all_[number].is_there != value.has_value()) return false;
  if (!value) return true;
  std::string_view left = *value;
  for (std::size_t at = number;; at = all_[at].before) {
    if (!left.ends_with(all_[at].piece)) return false;
    left.remove_suffix(all_[at].piece.size());
    if (all_[at].before == kNothing) return left.empty();
  }
}

HeldValue HistoryValues::text_of(std::size_t number) const {
  if (!all_[number].is_there) return std::nullopt;
  std::vector<std::string_view> pieces;
  for (std::size_t at = number; at != kNothing; at = all_[at].before) {
    pieces.push_back(all_[at].piece);
  }
  std::string out;
  for (; !pieces.empty(); pieces.pop_back()) out += pieces.back();
  return out;
}

}  // namespace orrery::linearizability
