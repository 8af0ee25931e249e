// Lets the window compile and run a student's C++ function.
#include "course/function_grader/bridge/runner.h"
#include "session/add_ons.h"

namespace orrery::course::function_grader {
namespace {

const AddOn function_grader_add_on([](AddOns& all) { all.build_function = build_function; });

}  // namespace
}  // namespace orrery::course::function_grader
