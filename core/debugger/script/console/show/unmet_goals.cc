#include "script/console/show/unmet_goals.h"

#include <utility>

namespace orrery::course {

namespace {

using script::Expression;

// Children precede their parents, so truncating the node list leaves a complete expression.
void add_conditions(const Expression& goal, script::NodeIndex root, std::vector<Expression>& out) {
  const auto* both = get_if<script::Binary>(&goal.nodes[root].what);
  if (both != nullptr && both->op == script::BinaryOp::And) {
    add_conditions(goal, both->left, out);
    add_conditions(goal, both->right, out);
    return;
  }
  Expression one = goal;
  one.nodes.resize(root + 1);
  out.push_back(std::move(one));
}

}  // namespace

std::vector<Expression> conditions_in(const Expression& goal) {
  std::vector<Expression> out;
  add_conditions(goal, goal.root(), out);
  return out;
}

}  // namespace orrery::course
