// Groups etcd's failpoints by what the member is doing, and says what each one means, for the forms that crash there.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "gui/scene/actions/forms.h"
#include "sim/armed_crash.h"

namespace orrery::scene {

// For example {"compact", "While it compacts revisions"}.
std::vector<FormOption> failpoint_activities();
// The failpoints of one activity, such as {"walBeforeSync", "Before the WAL fsync (walBeforeSync)"}.
std::vector<FormOption> failpoint_options(std::string_view activity);

// "n2 will crash before the WAL fsync"
std::string describe_armed_crash(const sim::ArmedCrash& armed);
// Whether the failpoint lies on the path of every put.
bool is_on_write_path(std::string_view point);

}  // namespace orrery::scene
