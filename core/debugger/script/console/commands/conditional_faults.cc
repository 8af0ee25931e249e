// Implements the `when` command, which injects a fault once a condition holds.
#include "script/faults/conditional_faults.h"

#include <array>
#include <utility>

#include "script/console/commands/command_groups.h"
#include "script/console/interpreter.h"

namespace orrery::script {

namespace {

Result<void> await(Interpreter& on, const Arguments& arguments) {
  auto condition = condition_of(arguments);
  if (!condition) return fail(condition.error());
  on.await(std::move(*condition));
  return {};
}

Result<void> check_condition(const Arguments& arguments) {
  const auto condition = condition_of(arguments);
  return condition ? Result<void>() : fail(condition.error());
}

constexpr std::array kMomentCommands{
    CommandRow{.name = "when",
               .traits = {Trait::Defers},
               .usage = "(EVENT | EXPR) TEXT",
               .help = "runs the fault command TEXT once, as soon as an event of the next line "
                       "happens or EXPR is true",
               .example = R"(when value("/lock") == "A" hold n1->n3 for 3s)",
               .act = await,
               .check = check_condition},
};

}  // namespace

std::span<const CommandRow> moment_commands() {
  return kMomentCommands;
}

}  // namespace orrery::script
