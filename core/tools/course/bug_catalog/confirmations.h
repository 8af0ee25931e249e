// Reads labs/museum/confirmations.tsv, which records for each bug whether `orrery confirm` reproduced it on real etcd.
#pragma once

#include <functional>
#include <map>
#include <string>

#include "base/result.h"

namespace orrery::bug_catalog {

struct Confirmation {
  bool is_confirmed = false;
  std::string sentence;  // the counts, or why there are none
};

// By bug name. A bug that was never tried has no entry.
using Confirmations = std::map<std::string, Confirmation, std::less<>>;

// `folder` holds the museum's scripts. Errors: Syntax, with the file and the line.
Result<Confirmations> read_confirmations(const std::string& folder);

}  // namespace orrery::bug_catalog
