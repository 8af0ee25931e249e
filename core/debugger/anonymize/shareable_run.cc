#include "anonymize/shareable_run.h"

#include <utility>

#include "anonymize/anonymize_run.h"
#include "script/runs/hidden_passwords.h"

namespace orrery::anonymize {

std::string ShareableRun::title_from(const std::string& name) const {
  return pseudonyms ? pseudonyms->replace_in_text(name) : name;
}

Result<void> ShareableRun::check(const SharedPage& page) const {
  return pseudonyms ? check_no_leak(page, *pseudonyms) : Result<void>();
}

Result<ShareableRun> shareable(const sim::Timeline& timeline, SharedData shared) {
  if (shared == SharedData::All || (shared == SharedData::Simulated && !has_real_data(timeline))) {
    auto hidden = script::with_hidden_passwords(timeline);
    if (hidden) return ShareableRun{.timeline = std::move(*hidden)};
    if (shared == SharedData::All) return fail(hidden.error());
  }
  Pseudonyms pseudonyms;
  auto other = anonymized(timeline, &pseudonyms);
  if (!other) return fail(other.error());
  return ShareableRun{.timeline = std::move(*other), .pseudonyms = std::move(pseudonyms)};
}

}  // namespace orrery::anonymize
