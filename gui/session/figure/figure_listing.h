// A figure's listing is a few statements of one function, as they ran in one of the figure's steps.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/result.h"
#include "debugger/plain_code/excerpt.h"
#include "debugger/source/source_file.h"
#include "gui/session/figure/figure_definition.h"
#include "script/console/interpreter.h"

namespace orrery::gui {

struct ListedStatement {
  // A safety rule that is off strikes statements out, and may put faulty ones in their place.
  enum class Look : std::uint8_t { Plain, Lit, Struck, Faulty, Fixed };
  plain_code::Statement statement;  // its comment is the note, with the run's values
  Look look = Look::Plain;
  bool has_run = false;
};

struct FigureListing {
  debugger::SourcePlace place;  // the line that decides
  std::string function;
  std::size_t step = 0;    // that ran it; 0 if it has no probes
  std::string where = {};  // "on n1"
  std::vector<ListedStatement> rows = {};
  int solved_lab = 0;  // if no lines were chosen, the lab whose exercise the function solves
};

// Looks for the function of a `code` line in the steps after `from`. Errors: Syntax; NotFound if the source has no such
// function, text or value, or if it did not run.
Result<FigureListing> find_listing(const script::Interpreter& run, std::size_t from,
                                   const FigureLine& code);

// What the fix changes in the function in which the bug of a `bug` line last struck, and then the short `bug_`
// functions that the faulty statements call.
Result<std::vector<FigureListing>> find_bug_listings(const script::Interpreter& run,
                                                     const FigureLine& bug);

// 0 if the function solves no exercise.
int lab_solved_by(std::string_view function);

}  // namespace orrery::gui
