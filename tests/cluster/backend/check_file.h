// Lists the messages of a bbolt file's faults, in a form that matchers can compare.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "backend/inspect.h"

namespace orrery::backend {

inline std::vector<std::string> check_file(const Sequence<Blob>& blocks) {
  std::vector<std::string> out;
  for (Fault& fault : inspect(blocks).faults) out.push_back(std::move(fault.text));
  return out;
}

}  // namespace orrery::backend
