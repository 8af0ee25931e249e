// Chooses the case that a member takes when several cases of a select are ready.
#include "base/text.h"
#include "sim/world.h"

namespace orrery::sim {

Result<void> World::act(ActionContext& /*effects*/, const SetSelect& action) {
  if (action.member == 0 || action.member > members_.size()) {
    return fail(Errc::NotFound, text("there is no member n{}", action.member));
  }
  if (!config_.program.empty()) {
    return fail(Errc::Unsupported,
                "`select` controls Go select statements of the built-in etcd, so it cannot be used "
                "with your own Raft implementation (--program)");
  }
  const server::SelectRow& row = server::row_of(action.select);
  if (action.choice >= row.cases.size()) {
    return fail(Errc::InvalidArgument,
                text("the Go select statement `{}` has no case number {}; its {} "
                     "cases are numbered from 0, and `help select` names them",
                     row.name, int{action.choice}, row.cases.size()));
  }
  // No lane becomes ready or blocked, because the choice is only among cases that are ready.
  edit_member(action.member).choose_case(action.select, action.choice);
  return {};
}

}  // namespace orrery::sim
