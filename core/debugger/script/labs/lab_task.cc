#include "script/labs/lab_task.h"

#include <algorithm>
#include <vector>

#include "base/seeded_random.h"
#include "script/console/show/world_terms.h"
#include "script/language/expression/evaluate.h"

namespace orrery::script {

Result<Expression> LabTask::with_start_values(const Expression& expression) const {
  const bool asks = std::ranges::any_of(expression.nodes, [](const ExpressionNode& node) {
    return holds_alternative<AtStart>(node.what);
  });
  if (!asks) return expression;
  if (!start_) {
    return fail(Errc::InvalidState,
                "an expression in braces can be used only during a lab task, because it stands for "
                "a value at the task's start");
  }
  return script::with_start_values(expression, WorldTerms(*start_));
}

Result<Arguments> LabTask::with_start_values(const Arguments& arguments) const {
  std::vector<Capture> captures = arguments.captures();
  for (Capture& one : captures) {
    auto begun = with_start_values(one.expression);
    if (!begun) return fail(begun.error());
    one.expression = std::move(*begun);
  }
  return Arguments(arguments.place(), std::move(captures), arguments.block());
}

std::uint64_t random_repeat_count(const sim::World& world, std::uint32_t line,
                                  std::uint64_t maximum) {
  return 1 + below(draw(world.config().seed, Purpose::TestData, line, 0), maximum);
}

}  // namespace orrery::script
