#include "why/question/panic_reasons.h"

#include <array>

namespace orrery::explain {
namespace {

struct KnownPanic {
  std::string_view part;  // a substring of the panic message
  std::string_view text;
};

constexpr auto kPanics = std::to_array<KnownPanic>({
    // The rest of this message is the user's, and may quote any of the others.
    {"failpoint panic: ", ""},
    {"tocommit(",
     "The member has lost entries that it had acknowledged. The leader still remembers its "
     "matchIndex and sent a commitIndex beyond the end of its log, so the member must be removed "
     "and added again."},
    {"nil pointer dereference",
     "A failed defragmentation left the backend's transaction nil, and the member then used it."},
    {"invalid downgrade",
     "The member's data directory records a cluster version that is newer than this release "
     "supports."},
    {"found data inconsistency with peers",
     "The member's store hash differs from its peers' hashes at the same revision."},
});

}  // namespace

std::string_view panic_reason(std::string_view message) {
  for (const KnownPanic& one : kPanics) {
    if (message.contains(one.part)) return one.text;
  }
  return {};
}

}  // namespace orrery::explain
