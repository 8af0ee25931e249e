// The table of panics: what it means when etcd stops with one of its messages.
#pragma once

#include <string_view>

namespace orrery::explain {

// One or two sentences. Empty if the message is not a known one.
std::string_view panic_reason(std::string_view message);

}  // namespace orrery::explain
