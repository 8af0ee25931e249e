// LiveBranch tracks the one branch on which external clients act (serve/server/debugger_api_server.h), and the
// responses that wait for them. They always act at its tip, wherever the cursor is.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/timeline.h"

namespace orrery::script {

class LiveBranch {
 public:
  LiveBranch() = default;
  explicit LiveBranch(sim::BranchId branch) : branch_(branch) {}

  // Empty if external clients are not accepted, or if the timeline has been replaced.
  std::optional<sim::BranchId> branch() const { return branch_; }

  // These three require that there is a live branch.
  const std::string& name(const sim::Timeline& timeline) const;
  bool has_cursor_at_tip(const sim::Timeline& timeline) const;
  sim::World world_at_tip(const sim::Timeline& timeline) const;

  // Called after each new step, on whichever branch.
  void collect_responses(const sim::Timeline& timeline);
  // Returns the responses that the live branch has produced since the last call.
  std::vector<client::ExternalClientResponse> take_responses() {
    return std::exchange(responses_, {});
  }

 private:
  std::optional<sim::BranchId> branch_;
  std::vector<client::ExternalClientResponse> responses_;
};

}  // namespace orrery::script
