// Groups etcd's failpoints by what the member is doing, and says what each one means, for the forms that crash there.
#pragma once

#include <string_view>
#include <vector>

#include "gui/scene/actions/forms.h"

namespace orrery::scene {

// For example {"compact", "While it compacts revisions"}.
std::vector<FormOption> failpoint_activities();
// The failpoints of one activity, such as {"walBeforeSync", "Before the WAL fsync (walBeforeSync)"}.
std::vector<FormOption> failpoint_options(std::string_view activity);

}  // namespace orrery::scene
