// Explains in one sentence why a member panicked.
#include <array>

#include "explain/narration/why/failure_reasons.h"

namespace orrery::narration {
namespace {

struct Panic {
  std::string_view part;  // a substring of the panic message
  std::string_view text;
};

constexpr auto kPanics = std::to_array<Panic>({
    {"tocommit(",
     "The member has lost entries that it had acknowledged. The leader still remembers its "
     "matchIndex, and sent a commitIndex beyond the end of its log. Remove the member and add it "
     "again."},
    {"nil pointer dereference",
     "A failed defragmentation left the backend's transaction nil, and the member then used it."},
    {"invalid downgrade",
     "The member's data directory records a cluster version that is newer than this release "
     "supports."},
    {"found data inconsistency with peers",
     "The member's store hash differs from its peers' hashes at the same revision."},
});

}  // namespace

bool explains_panic(const StepScene& s, SentenceValues& v) {
  const std::string& text = s.after.member(s.member).panic_text();
  std::string_view meaning;
  for (const Panic& one : kPanics) {
    if (text.find(one.part) != std::string::npos) meaning = one.text;
  }
  v.set("reason-why", std::string(meaning));
  return !meaning.empty();
}

}  // namespace orrery::narration
