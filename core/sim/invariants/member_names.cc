#include "sim/invariants/member_names.h"

#include <algorithm>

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

std::vector<std::uint32_t> members_of(const Violation& violation, const sim::World& world) {
  std::vector<std::uint32_t> out = violation.about.members;
  for (const NodeId id : violation.about.nodes) {
    const std::uint32_t no = world.number_of(id);
    if (no != 0 && std::ranges::count(out, no) == 0) out.push_back(no);
  }
  return out;
}

}  // namespace orrery::invariants
