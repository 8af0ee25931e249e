// AnonymizedLine: a typed line with Pseudonyms for what it says of somebody's data.
//   used by: anonymize_run.h    uses: pseudonyms.h, lang
//   ideas:   etcdctl's commands are taken apart and written anew. In whatever else people type, what is known is
//            replaced where it stands.
#pragma once

#include <string>

#include "base/result.h"
#include "tools/anonymize/pseudonyms.h"

namespace orrery::lab {

// "put KEY VALUE", without its client. Errors: it counts with values, which would then be no numbers.
Result<std::string> anonymized_call(Pseudonyms& words, const std::string& line);
// Any line of a script or a console.
Result<std::string> anonymized_line(Pseudonyms& words, const std::string& line);

}  // namespace orrery::lab
