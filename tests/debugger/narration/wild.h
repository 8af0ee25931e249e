// Wild is a random run with clients that use every feature, and with every kind of fault.
//   used by: random_test.cc, story_test.cc    uses: fuzz (the cluster), console (lines to actions)
//   ideas:   the seed determines the release, bugs, members, quota, log length, requests and faults. Each user action
//            is a line of the command language.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "sim/world.h"
#include "tests/debugger/narration/retell.h"

namespace orrery::narration::testing {

class Wild {
 public:
  explicit Wild(std::uint64_t seed);

  const sim::World& world() const { return world_; }

  // The next thing that happens; it has happened when this returns. None = it was not possible.
  std::optional<sim::Action> step();

 private:
  std::uint64_t pick(std::uint64_t bound);
  std::uint32_t some_member();
  sim::Action choose();
  sim::Action line(const std::string& command);
  sim::Action follow();
  sim::Action ask();
  sim::Action ask_for_more();
  sim::Action ask_about_leases();
  sim::Action ask_about_users();
  sim::Action change_members();
  sim::Action watch();
  sim::Action inject_faults();
  sim::Action touch_a_message();
  std::string as_user();

  std::uint64_t seed_;
  sim::World world_;
  std::uint64_t draws_ = 0;
  std::uint64_t values_ = 0;
  std::uint64_t watches_ = 0;
  std::uint64_t users_ = 0;  // how much of the users was asked for
};

// So many of its steps, from the beginning.
void narrate_random_world(std::uint64_t seed, std::size_t steps, const Look& look);

}  // namespace orrery::narration::testing
