#include "sim/invariants/member_status.h"

#include <string>

#include "server/start_checks.h"

namespace orrery::invariants {

bool has_exited(const server::Member& member) {
  const std::string& why = member.panic_text();
  const bool is_fatal = why.ends_with(disk::kNoSpace) || why.ends_with(disk::kIoError) ||
                        why.starts_with("open WAL") || why.ends_with("already been bootstrapped") ||
                        server::is_refusal_to_start(why) || server::is_refusal_of_older_binary(why);
  return was_removed(member) ||
         (member.faults().stopped_by_fault && is_fatal && !why.starts_with("failpoint panic"));
}

}  // namespace orrery::invariants
