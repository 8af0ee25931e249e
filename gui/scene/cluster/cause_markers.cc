#include "gui/scene/cluster/cause_markers.h"

namespace orrery::scene {

std::vector<CauseMarker> marks_of(const narration::Answer& answer, std::size_t position) {
  std::vector<CauseMarker> out;
  for (std::size_t i = 0; i < answer.causes.size(); ++i) {
    const narration::Cause& cause = answer.causes[i];
    server::Address at;
    if (!cause.about.members.empty()) {
      at = server::member_address(cause.about.members.front());
    } else if (cause.about.client != 0) {
      at = server::client_address(cause.about.client);
    }
    if (at.no != 0) out.push_back({at, i + 1, cause.position == position});
  }
  return out;
}

}  // namespace orrery::scene
