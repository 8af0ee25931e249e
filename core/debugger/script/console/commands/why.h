// Implements `why` and `without` on the library in core/debugger/why.
#pragma once

#include <string>

#include "base/result.h"
#include "script/language/arguments.h"
#include "why/why_job.h"

namespace orrery::script {

class Interpreter;

// How a front end asks Why? about this interpreter's run: with its programs, and without giving away a lab's answer.
explain::WhyOptions why_options(const Interpreter& run);

// Only the session can prepare a run for others, so `why --report` passes its arguments on as a demand.
struct ReportRequest {
  std::string question;
  bool has_real_data = false;
};
ReportRequest report_request(const Arguments& arguments);
// The tested answer to the words after `why`. Errors: they are no question about this run, or more than one.
Result<explain::WhyAnswer> answer_to(Interpreter& on, const std::string& words);

Result<void> why_command(Interpreter& on, const Arguments& arguments);
Result<void> without_command(Interpreter& on, const Arguments& arguments);

}  // namespace orrery::script
