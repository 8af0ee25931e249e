// Anonymizes a typed command line by replacing user data with pseudonyms. etcdctl commands are parsed and rewritten;
// in other text, known keys, values and names are replaced wherever they appear.
#pragma once

#include <string>

#include "anonymize/pseudonyms.h"
#include "base/result.h"

namespace orrery::anonymize {

// Anonymizes a call such as "put KEY VALUE", without its client. Fails if the call does arithmetic on values, which
// would no longer be numbers.
Result<std::string> anonymized_call(Pseudonyms& pseudonyms, const std::string& line);
// Anonymizes any line of a script or console session.
Result<std::string> anonymized_line(Pseudonyms& pseudonyms, const std::string& line);

}  // namespace orrery::anonymize
