// Turns what a map or a search has tried into its closing sentence and its exit status. Nothing else words a verdict,
// so a search that tried nothing, or was cut short, can never sound like one that found nothing.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace orrery::outcomes {

struct TriedRuns {
  enum class Purpose : std::uint8_t { Map, Search };
  enum class Extent : std::uint8_t { Whole, Unfinished, OutOfBudget, Interrupted };

  Purpose purpose = Purpose::Search;
  Extent extent = Extent::Whole;
  std::size_t runs = 0;   // in which a fault struck
  bool has_find = false;  // for a map: a broken guarantee
  // -- why some guarantees were not checked
  bool has_unsettled_run = false;
  bool ends_unsettled = false;  // even without a fault
};

struct ClosingVerdict {
  // The values are exit statuses.
  enum class Status : std::uint8_t { Clear = 0, Found = 1, Open = 3 };
  Status status = Status::Open;
  std::string sentence;
  bool is_complete = false;  // everything was tried and checked, and nothing was found
};

ClosingVerdict closing_verdict(const TriedRuns& tried);
// "clear", "found" or "open"
std::string_view to_text(ClosingVerdict::Status status);

}  // namespace orrery::outcomes
