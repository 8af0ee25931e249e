// Anonymizes a typed command line by replacing user data with pseudonyms. etcdctl commands are parsed and rewritten;
// in other text, known keys, values and names are replaced wherever they appear.
#pragma once

#include <string>

#include "anonymize/pseudonyms.h"
#include "base/result.h"
#include "script/console/syntax/script.h"

namespace orrery::anonymize {

// Anonymizes a call such as "put KEY VALUE", without its client. Fails if the call does arithmetic on values, which
// would no longer be numbers.
Result<std::string> anonymized_call(Pseudonyms& pseudonyms, const std::string& line);
// Anonymizes any line of a script or console session.
Result<std::string> anonymized_line(Pseudonyms& pseudonyms, const std::string& line);
// Replaces only the passwords and hashes of a line, or of a comment.
std::string without_secrets(Pseudonyms& pseudonyms, const std::string& line);
// A script with stand-ins for its passwords. Blocks without a password stay as they are.
script::Script with_stand_ins(const script::Script& script);
// The words after `why`, in which a key may stand without quotes. requires: the pseudonyms are settled
std::string anonymized_question(const Pseudonyms& pseudonyms, const std::string& words);

}  // namespace orrery::anonymize
