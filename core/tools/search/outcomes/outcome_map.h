// OutcomeMap answers "What could go wrong?". It has a sheet for each line of a scenario: a row for each fault, and a
// column for each moment of that line. A cell is one trial, and remembers the result of every line. So one sheet can
// be read for any line's outcomes, which lie in a few bands. A sheet is tried from coarse to fine, and in the end every
// cell has been played. Until then, a band also covers the narrow gaps between its tried cells, and at first one
// follower stands for the others that no client uses.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "search/outcomes/baseline.h"
#include "search/outcomes/fault_kinds.h"

namespace orrery::outcomes {

enum class CellVerdict : std::uint8_t {
  Untried,
  NotPossible,
  Stuck,
  Open,   // the client still waits, or its write may still take effect
  Usual,  // as without any fault, including those that the scenario already has
  Late,
  Different,
  Fails,
  TakesEffect,  // although it fails
  Surprising,   // etcd allows it
  Broken,
};

struct LineOutcome {
  CellVerdict verdict = CellVerdict::Untried;
  std::string label = "not tried yet";

  friend auto operator<=>(const LineOutcome&, const LineOutcome&) = default;
};

// The outcome of one line in a trial. `usual` is its result without any fault.
LineOutcome outcome_in(const FaultTrial& trial, std::size_t line,
                       const scenario::LineResult& usual);

struct Band {
  std::size_t first = 0;  // columns
  std::size_t last = 0;
  LineOutcome outcome;
  Nanos fastest = {};  // of a late answer
  Nanos slowest = {};
};

struct MapRow {
  std::string title;  // "n1 crashes", or "n2 crashes or is isolated" for rows that agree
  std::vector<AddedFault> faults;
  bool is_fixed = false;
  std::vector<Band> bands = {};
};

struct CellPlace {
  std::size_t during = 0;
  AddedFault fault;
  bool is_fixed = false;
  std::size_t column = 0;

  friend auto operator<=>(const CellPlace&, const CellPlace&) = default;
};

// A cell that is to be played, and what came of it. Neither holds any part of a world, so both can change threads.
struct MapCell {
  CellPlace place;
  FaultMoment moment;
};
struct CellTrial {
  FaultTrial::State state = FaultTrial::State::Stopped;
  std::vector<scenario::LineResult> results = {};
  Violations broken = {};
  std::size_t steps = 0;
};

// Plays cells in any order.
class CellPlayer {
 public:
  explicit CellPlayer(Baseline baseline) : baseline_(std::move(baseline)) {}

  const Baseline& baseline() const { return baseline_; }
  // Whether the lines can also be played without bugs and with all safety rules, and that is another cluster.
  bool has_fix(const ProgressCallback& progress);
  CellTrial play(const MapCell& cell, const ProgressCallback& progress);

 private:
  Baseline baseline_;
  std::optional<Baseline> fixed_;
};

class OutcomeMap {
 public:
  OutcomeMap(Baseline baseline, std::vector<FaultChoice> choices);

  const Baseline& baseline() const { return player_.baseline(); }
  const std::vector<FaultChoice>& choices() const { return choices_; }

  // Plays one more cell of this line's sheet. Returns false if none was left, or if the user has stopped it.
  bool advance(std::size_t during, const ProgressCallback& progress = {});
  // The cell that advance() would play, and a guess at those after it. Fewer than `count` if no more are untried.
  std::vector<MapCell> next_cells(std::size_t during, std::size_t count);
  // The rest of advance(), for a caller that has played the cell elsewhere. requires: it is the next one
  void take(const CellPlace& place, CellTrial played, const ProgressCallback& progress = {});
  // What becomes of the line `subject` if a fault strikes during another.
  std::vector<MapRow> rows(std::size_t subject, std::size_t during);
  std::size_t tried(std::size_t during) { return sheet(during).tried; }
  // Those in which the fault struck.
  std::size_t runs(std::size_t during) { return sheet(during).runs; }
  std::size_t cells(std::size_t during);
  std::size_t steps() const { return steps_; }

  // In any cell so far.
  bool can_end_otherwise(std::size_t line) const { return changed_during_.at(line) > 0; }
  // The latest line during which a fault has changed this one's result, or else this one.
  std::size_t line_that_changes(std::size_t line) const {
    return can_end_otherwise(line) ? changed_during_[line] : line;
  }
  struct Breach {
    std::size_t during = 0;
    std::size_t subject = 0;  // the line whose client sees it, or else the last request
    Violation violation;
  };
  const std::optional<Breach>& first_breach() const { return breach_; }

 private:
  struct Change {
    std::uint32_t line = 0;
    std::uint32_t outcome = 0;  // an index into outcomes_
    Nanos latency;
  };
  struct Cell {
    CellVerdict verdict =
        CellVerdict::Untried;   // of the whole trial: Usual, unless it applies to all lines
    std::uint32_t outcome = 0;  // of the lines without a change, unless the verdict is Usual
    std::vector<Change> changes = {};
  };
  struct Row {
    AddedFault fault;
    bool is_fixed = false;
    std::vector<Cell> cells = {};
    std::size_t tried = 0;
    bool has_fixed_twin = false;
    std::optional<FaultTarget> like =
        {};  // the follower whose row is the first estimate of this one
  };
  struct Sheet {
    std::vector<Row> rows;
    std::size_t tried = 0;
    std::size_t runs = 0;
  };

  Sheet& sheet(std::size_t during);
  // Null if every cell has been tried.
  static Row* next_row(std::vector<Row>& rows);
  // requires: the row has an untried cell
  static std::size_t next_column(const Row& row);
  std::uint32_t interned(const LineOutcome& outcome);
  Cell cell_of(const FaultTrial& trial, bool is_fixed, std::size_t during);
  void note_breach(const FaultTrial& trial, std::size_t during);
  // The row itself, unless another is still the better estimate of it.
  static const Row& estimate_of(const Row& row, const Sheet& own);
  std::vector<Band> bands_of(const Row& row, std::size_t subject) const;

  CellPlayer player_;
  std::vector<FaultChoice> choices_;
  // Each line's result without any fault. A kept fault must not make its own harm look normal.
  std::vector<scenario::LineResult> usual_;
  std::map<std::size_t, Sheet> sheets_;
  std::vector<LineOutcome> outcomes_{LineOutcome()};
  std::map<LineOutcome, std::uint32_t> outcome_numbers_;
  std::vector<std::size_t> changed_during_;  // for each line; 0 = never
  std::optional<Breach> breach_;
  std::size_t steps_ = 0;
};

// The last request at or before this line, or else the first one after it. 0 if the scenario has none.
std::size_t request_near(const scenario::UserLines& lines, std::size_t line);

}  // namespace orrery::outcomes
