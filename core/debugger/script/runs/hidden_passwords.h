// Takes the plaintext passwords out of a run that others will read. Only a simulated etcd 3.4 has any, because it
// writes them to its log. The run is replayed with other passwords of the same length, so it takes the same steps.
#pragma once

#include <string>

#include "base/result.h"
#include "script/console/syntax/script.h"
#include "sim/timeline.h"

namespace orrery::script {

// Whether a command of any branch has one.
bool has_plaintext_passwords(const sim::Timeline& timeline);
// The current branch, with the cursor where it was; the timeline itself if it has no plaintext password.
// Errors: the run also has a loaded disk or a real peer's messages, whose hashes need the true passwords.
Result<sim::Timeline> with_hidden_passwords(const sim::Timeline& timeline);
// The text of a script, in any release, with such stand-ins. Blocks without a password stay as they are.
std::string with_hidden_passwords(const Script& script);

}  // namespace orrery::script
