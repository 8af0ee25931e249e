// Implements `show` and the variable terms for members that are external programs, which have none of etcd's parts.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "script/console/show/program_tracer.h"
#include "script/console/show/show.h"
#include "script/language/expression/value.h"

namespace orrery::script {

// Returns nothing for what `show` prints in the same way for every kind of member.
std::optional<Result<std::string>> show_program(const sim::World& world, const ShowTarget& target,
                                                ProgramTracer& tracer);

// Evaluates `var` or `var_number`.
Result<Value> variable_term(const sim::World& world, std::string_view name,
                            const std::vector<Value>& arguments, ProgramTracer* tracer);

}  // namespace orrery::script
