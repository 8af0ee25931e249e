// Reads whatever a user typed as a question for Why?. The console's `why` and the panel's field both use it.
#pragma once

#include <string_view>

#include "base/result.h"
#include "why/question/indexed_run.h"
#include "why/question/readings.h"

namespace orrery::script {

class Interpreter;

explain::IndexedRun indexed_run(const Interpreter& run);

// The questions of explain::offered_questions(), and those that only the console can state: about a violation or a
// condition.
explain::OfferedQuestions questions_of(const Interpreter& run,
                                       const ProgressCallback& progress_callback = {});

// The text may begin with "why". It is a form such as `key a`, or `not CONDITION`, or else words that filter
// questions_of(). If the readings are sure, the caller answers the first reading with explain::ask_why().
// Errors: a form names a thing that the run lacks, or a condition is malformed or too large.
Result<explain::Readings> read_question(const Interpreter& run, std::string_view typed,
                                        const ProgressCallback& progress_callback = {});

}  // namespace orrery::script
