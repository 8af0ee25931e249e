// Tale advances a world line by line, and passes each step to a checker.
//   used by: special.cc, telling_test.cc    uses: sim, console (lines to actions)
#pragma once

#include <cstddef>
#include <string_view>

#include <gtest/gtest.h>

#include "script/requests/client_submission.h"
#include "tests/debugger/narration/retell.h"

namespace orrery::narration::testing {

class NarratedRun {
 public:
  NarratedRun(const sim::WorldConfig& config, const Look& look) : world_(config), look_(look) {}

  const sim::World& world() const { return world_; }

  void perform(const sim::Action& action) {
    const sim::World before = world_;
    const auto done = world_.perform(action);
    ASSERT_TRUE(done) << sim::to_text(action) << ": " << done.error().detail;
    look_({.position = ++position_, .action = action, .before = before, .after = world_});
  }

  // An action or a client's command, and a second for what comes of it.
  void say(std::string_view line) {
    const auto action = script::parse_any_action(line, world_);
    ASSERT_TRUE(action) << line << ": " << action.error().detail;
    perform(*action);
    run(seconds(1));
  }

  void run(Nanos time) {
    const Nanos end = world_.now() + time.value();
    while (world_.next() && *world_.next_due() <= end) perform(*world_.next());
  }

 private:
  sim::World world_;
  const Look& look_;
  std::size_t position_ = 0;
};

}  // namespace orrery::narration::testing
