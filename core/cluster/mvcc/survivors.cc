// Decides which revisions of a key survive a compaction. It is a separate file so that a lab can link a student's
// version instead.
#include "mvcc/key_index.h"

namespace orrery::mvcc {

void KeyIndex::survivors(std::int64_t at, const Rules& rules, std::vector<Revision>& kept) const {
  collect(at, rules, true, kept);
}

}  // namespace orrery::mvcc
