// Lets `rerun` in the debugger check the requirement that a run of the Raft grader failed.
#include "course/raft_grader/grade.h"
#include "session/add_ons.h"

namespace orrery::course::raft_grader {
namespace {

const AddOn raft_grader_add_on([](AddOns& all) { all.check_requirement = check_requirement; });

}  // namespace
}  // namespace orrery::course::raft_grader
