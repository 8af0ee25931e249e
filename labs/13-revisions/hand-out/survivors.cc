// Implement the part of MVCC compaction that chooses which revisions of a key to keep.
//
// After a compaction at the revision `at`, clients can still read and watch at `at` and later. Your function is called
// once for each key.
//
// A key's history is a list of generations. A generation starts with a put and ends with a tombstone. The last
// generation is still open, and it is empty if the key is currently deleted. Your function can use:
//
//   generations_.size()           the number of generations, oldest first; it can be 0
//   generations_[i].revisions     the revisions of generation i in ascending order. Like a std::vector<Revision>, it
//                                 has .empty(), .size(), .front(), .back(), [] and forward iterators
//   is_last(i)                    whether i is the last generation; in every other one, .back() is the tombstone
//   r.main                        the number of a Revision r (std::int64_t); r.sub numbers the changes within one
//                                 transaction, which can delete a key and create it again. Revisions compare with ==
//   kept.push_back(r)             keeps the revision r
//
// Requirements, for the revisions with r.main <= at:
//   1. Keep the version that a read at `at` returns.
//   2. Keep a tombstone at exactly `at`, because a watch that starts there must receive the delete.
//   3. Keep nothing else. Do not list later revisions, which are always kept.
//   4. List the kept revisions in ascending order.
//
// Grade it with: orrery grade 13 survivors.cc
#include "mvcc/key_index.h"

namespace orrery::mvcc {

void KeyIndex::survivors(std::int64_t at, std::vector<Revision>& kept) const {
  // Your code. This placeholder keeps nothing.
}

}  // namespace orrery::mvcc
