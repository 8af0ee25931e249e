// Decides whether an entry saves the consistent index. It is a separate file so that a lab can link a student's version
// instead.
#include "server/lanes/apply/save_index.h"

#include "base/switches/bugs.h"

namespace orrery::server {

// A restart applies every entry after the saved index again. That must not increment the store's revision or the auth
// revision. etcd 3.4 saves it for nothing else, so a put that NOSPACE refused can succeed when it is applied again.
bool must_save_index(const EndingEntry& entry, const switches::BugSet& bugs) {
  using switches::Bug;
  const bool changes_auth = get_if<rpc::AuthRequest>(entry.request) != nullptr && !entry.is_refused;
  /// Bug #11651: an auth change reaches the disk without its index. A restart applies it again, which leaves this
  /// member's auth revision ahead of the others'. Shows `entry.index`.
  if (bugs.has_bug(Bug::AuthOpsSkipCiSave) && changes_auth) return false;
  return entry.changed_keys > 0 || changes_auth;
}

}  // namespace orrery::server
