// What a compaction keeps of a key.
// It has a source to itself, so that a lab can link a student's version in its place.
#include "mvcc/key_index.h"

namespace orrery::mvcc {

void KeyIndex::survivors(std::int64_t at, const Rules& rules, std::vector<Revision>& kept) const {
  collect(at, rules, true, kept);
}

}  // namespace orrery::mvcc
