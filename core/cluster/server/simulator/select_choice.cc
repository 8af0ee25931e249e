#include "server/simulator/select_choice.h"

#include <algorithm>

namespace orrery::server {
namespace {

constexpr auto kReadCases =
    std::to_array<std::string_view>({"leader-changed", "answer", "timeout"});
constexpr auto kProposalCases = std::to_array<std::string_view>({"result", "timeout"});

constexpr std::array kSelects{
    SelectRow{Select::Read, "read", kReadCases, "a read that waits for its read index"},
    SelectRow{Select::Proposal, "proposal", kProposalCases, "a request that waits for its result"},
};

}  // namespace

std::optional<std::uint8_t> SelectRow::find_case(std::string_view word) const {
  const auto found = std::ranges::find(cases, word);
  if (found == cases.end()) return std::nullopt;
  return static_cast<std::uint8_t>(found - cases.begin());
}

std::span<const SelectRow> select_table() {
  return kSelects;
}

const SelectRow& row_of(Select select) {
  return kSelects.at(static_cast<std::size_t>(select));
}

}  // namespace orrery::server
