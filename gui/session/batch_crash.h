// Crashes a member right after one batch of its compaction, for a click on that batch in the Revisions view.
#pragma once

#include <cstddef>
#include <cstdint>

namespace orrery::gui {

class Controller;

// The batch is the first after position `begin` that reads up to `revision`. If it lies in the past, the crash starts a
// branch. If it has yet to come, the cluster runs until then.
bool crash_after_batch(Controller& run, std::uint32_t member, std::size_t begin,
                       std::int64_t revision);

}  // namespace orrery::gui
