// Implements the filters that etcd's documentation applies to etcdctl's output, such as `grep -o '"revision":[0-9]*'`.
// A filter prints what the real program would, or is refused. tests/tools/cli/shell_oracle.py compares the two.
#pragma once

#include <string>
#include <string_view>

#include "script/language/text/source_location.h"

namespace orrery::script {

struct FilterOutput {
  std::string text;
  int exit_status = 0;
};

bool is_filter(std::string_view program);

// Applies one filter: grep (-o, -v, -E, -e), cut (-d, -f), head or tail (-n), or awk (-F) with '{print $2}'.
Result<FilterOutput> filtered(std::string_view input, const SourceLine& source);

}  // namespace orrery::script
