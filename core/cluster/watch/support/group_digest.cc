// A saved run is checked against the digests of its worlds. In those, the interval tree counts as a struct's only
// field.
#include "base/digest.h"
#include "watch/group.h"

namespace orrery::watch {

Digest WatcherGroup::digest() const {
  const Digest ranges = combine(0, digest_of(ranges_));
  return combine(combine(combine(0, digest_of(singles_)), ranges), digest_of(size_));
}

}  // namespace orrery::watch
