#include "sim/invariants/member_names.h"

#include "base/text.h"

namespace orrery::invariants {

std::string with_member_names(std::string sentence, const sim::World& world) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const NodeId id = world.member(no).id();
    if (id == NodeId(0)) continue;
    const std::string digits = text("{:x}", id.value());
    const std::string name = text("n{}", no);
    for (std::size_t at = 0; (at = sentence.find(digits, at)) != std::string::npos;) {
      sentence.replace(at, digits.size(), name);
      at += name.size();
    }
    if (sentence.starts_with(text("{}: {} ", name, name)) ||
        sentence.starts_with(text("{}: {}: ", name, name))) {
      sentence.erase(0, name.size() + 2);
    }
  }
  return sentence;
}

}  // namespace orrery::invariants
