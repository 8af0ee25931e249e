// Describes each bug and report of the museum for a reader who has not seen etcd's code. The bug table
// (base/switches/bug_table.inc) has the mechanism and the releases. These rows are apart from it because the whole
// simulator includes that table.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "compat/bug_switches.h"

namespace orrery::bug_catalog {

struct BugDescription {
  std::string_view script;    // in labs/museum, without ".crank"
  std::string_view title;     // the harm, in plain words
  std::string_view seen;      // what the user saw
  std::string_view keywords;  // error messages and other terms that a user may search for
};

const BugDescription& description_of(switches::Bug bug);
// What stands in place of a fix if etcd has merged none, such as "PR #22377 is proposed". Empty = it has a fix.
std::string_view pending_fix_of(switches::Bug bug);
// "fixed by #19188", or "not fixed: ...".
std::string fix_text(const server::BugRow& row);

// The issues that need no bug switch. Their scripts are in labs/museum/reports.
std::span<const BugDescription> report_descriptions();

}  // namespace orrery::bug_catalog
