// Runs the start page's animation: an election, a crash of the leader, and the next election. It uses the real
// simulator and its narration, starting at the first campaign. The clock advances in small increments so that
// messages visibly travel, slowly during a vote and faster in between.
#pragma once

#include <string>
#include <vector>

#include "gui/scene/cluster/cluster_model.h"
#include "sim/world.h"

namespace orrery::scene {

// The most recent election.
struct Ballot {
  std::uint32_t candidate = 0;
  std::uint64_t term = 0;
  std::vector<Vote> votes = {};
  bool won = false;
  bool leads = false;  // still

  std::size_t yes() const;
};

class StartPageDemo {
 public:
  StartPageDemo() { begin(); }

  // Advances by this much real time. The demo restarts after a while.
  // units: milliseconds
  void go_on(int millis);

  const sim::World& world() const { return world_; }
  const Ballot& ballot() const { return ballot_; }
  const std::string& sentence() const { return sentence_; }

 private:
  void begin();
  bool perform_next();
  void perform(const sim::Action& action);
  void count_votes();
  bool any_member_votes() const;

  sim::World world_;
  Nanos shown_;  // the moment that is seen
  std::uint64_t seed_ = 0;
  int lasted_ = 0;  // units: milliseconds of the reader's
  int led_ = 0;     // the same, since a leader was elected
  bool has_crashed_ = false;
  Ballot ballot_;
  std::string sentence_;
};

}  // namespace orrery::scene
