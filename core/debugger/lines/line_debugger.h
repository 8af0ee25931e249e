// LineDebugger is the state of debugging one step line by line: its trace, and the stop that the user is at. The
// Source layout draws it, and the console's `source` prints it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "debugger/lines/code_access.h"
#include "debugger/lines/line_values.h"
#include "debugger/lines/line_variables.h"

namespace orrery::debugger {

struct DebuggedStep {
  const sim::Timeline& timeline;  // not state: read only while the debugger is made
  std::size_t step = 0;           // the position of its branch that the step led to
  CodeAccess access = {};
  // The debugger starts at the first of these two that is set, or else at the line where the step did its work.
  std::optional<StopIndex> stop = {};
  std::optional<LineTrigger> breakpoint = {};
};

// What a listing says of one file.
struct FileMarks {
  std::map<unsigned, ShownStop> ran;  // by line
  std::set<unsigned> skipped;         // the other lines of the functions that ran
};

// A row of the tree of calls.
struct CallRow {
  std::uint32_t call = 0;
  std::size_t depth = 0;
  bool has_callees = false;
  bool is_open = false;
  // If not 0, the row stands for so many minor calls among `call` and its siblings.
  std::size_t folded = 0;
};

class LineDebugger {
 public:
  explicit LineDebugger(const DebuggedStep& of);
  LineDebugger(const LineDebugger&) = delete;
  LineDebugger& operator=(const LineDebugger&) = delete;

  const LineTrace& trace() const { return trace_; }
  std::size_t step() const { return step_; }
  // Where it started. A student's function may have no recorded lines.
  const std::optional<TracedLine>& first_line() const { return first_line_; }
  std::optional<StopIndex> cursor() const { return cursor_; }
  void move_to(StopIndex stop) { cursor_ = stop; }

  // The execution of this line that is nearest to the cursor, or else the nearest call of its function.
  std::optional<StopIndex> stop_near(const SourcePlace& place) const;
  FileMarks marks_in(const SourceFile& file) const;
  std::vector<LineNote> notes_at(StopIndex stop) const;
  // The traced conditions that this line evaluated itself.
  std::vector<const GuardRecord*> guards_at(StopIndex stop) const;
  // The file that is shown in place of a solution, or null.
  const SourceFile* exercise() const { return exercise_.get(); }
  // After the cursor's line.
  std::vector<ShownValue> variables(const std::set<std::string>& folds = {}) const;
  Result<ShownValue> variable_at(std::string_view field_path) const;
  std::string result_of(std::uint32_t call) const { return result_text(trace_, call, names_); }

  // The calls that lead to the cursor are open, and so are those in `toggled` that would not be, and the reverse.
  // `unfolded` has the first calls of folded rows that are to be listed.
  std::vector<CallRow> call_rows(const std::set<std::uint32_t>& toggled,
                                 const std::set<std::uint32_t>& unfolded) const;

 private:
  struct RowList;
  bool only_asks(std::uint32_t call) const;
  void add_rows(const std::vector<std::uint32_t>& calls, std::size_t depth, RowList& list) const;

  std::size_t step_;
  sim::World before_;
  sim::World after_;
  std::shared_ptr<const SourceFile> exercise_;  // its address is never compared
  LineTrace trace_;
  mutable ValueNamer names_;
  mutable LineVariables variables_;
  std::optional<TracedLine> first_line_;
  std::optional<StopIndex> cursor_;
};

}  // namespace orrery::debugger
