// StepPrinter prints what a user would see of one step: the responses and watch events that a client receives, and
// the members that panic or exit. It compares the world after the step with what it saved before.
#pragma once

#include <cstdint>
#include <vector>

#include "script/console/command_outcome.h"
#include "sim/world.h"

namespace orrery::script {

class StepPrinter {
 public:
  // Must be called before `action` is performed.
  StepPrinter(const sim::World& before, const sim::Action& action);

  void print(const sim::World& after, Outcome& out) const;

 private:
  void print_arrivals(const sim::World& world, const client::Client& after, Outcome& out) const;
  void print_panics(const sim::World& world, Outcome& out) const;

  // The client that the action may deliver to, or 0. Its own command counts, since resuming reads buffered events.
  std::uint32_t client_id_ = 0;
  client::Client client_;
  std::vector<server::Status> statuses_;
};

}  // namespace orrery::script
