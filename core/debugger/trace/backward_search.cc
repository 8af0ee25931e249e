#include "trace/backward_search.h"

#include "sim/branches.h"

namespace orrery::trace {
namespace {

// 0 for a link between members.
std::uint32_t client_on(const sim::Cut& cut) {
  if (cut.from.kind == server::Address::Kind::Client) return cut.from.no;
  return cut.to.kind == server::Address::Kind::Client ? cut.to.no : 0;
}

bool are_related(const sim::Cut& a, const sim::Cut& b) {
  const bool share_end = a.from == b.from || a.from == b.to || a.to == b.from || a.to == b.to;
  return share_end && client_on(a) == client_on(b);
}

}  // namespace

std::size_t last_stop(const sim::Timeline& timeline, std::size_t until) {
  return last_action(timeline, until, [](const sim::Action& action) {
    return holds_alternative<sim::Crash>(action) || holds_alternative<sim::MemberFault>(action);
  });
}

bool continues_partition(const sim::Timeline& timeline, std::size_t step) {
  const sim::Action action = timeline.action_before(step);
  const auto* cut = get_if<sim::Cut>(&action);
  for (std::size_t before = step - 1; cut != nullptr && before > 0; --before) {
    const sim::Action earlier = timeline.action_before(before);
    const auto* other = get_if<sim::Cut>(&earlier);
    if (other == nullptr) break;
    if (!sim::begins_line(timeline, step) || are_related(*cut, *other)) return true;
  }
  return false;
}

std::size_t end_of_partition(const sim::Timeline& timeline, std::size_t step, std::size_t until) {
  while (step < until && continues_partition(timeline, step + 1)) ++step;
  return step;
}

}  // namespace orrery::trace
