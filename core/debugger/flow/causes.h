// Walks back from a step through the hand-overs that caused it, across goroutines and members. This is the skeleton of
// the debugger's stack.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "debugger/flow/trail.h"

namespace orrery::flow {

// One goroutine set another to work.
struct Hop {
  // Empty if it only changed a state that the other waited for, such as a lock.
  std::optional<WorkItem> item;
  std::size_t put_step = 0;
  std::size_t take_step = 0;
  bool is_resend = false;  // the subject was kept until something else let it be sent
};

struct CauseChain {
  enum class Origin : std::uint8_t { Call, Timer, Fault, Start, TooFar };
  std::vector<Hop> hops = {};  // the latest first
  Origin origin = Origin::Start;
  std::size_t origin_step = 0;
  // The subject of the chain's latest step that has one, if the chain does not pass the step at which that began.
  std::optional<Followed> lost_subject = {};
};

// Where a batch has several causes, this takes the one on `trail`, which may be null, or else the one that has the
// `wanted` cargo. After `max_hops`, the origin is TooFar.
CauseChain causes_of(RunFlow& run, std::size_t step, Cargoes wanted, const Trail* trail,
                     std::size_t max_hops);

// The step after `since` that let the lane of `step` run, or 0 if nothing had to.
std::size_t waking_step(RunFlow& run, std::size_t step, std::size_t since);
// The goroutine's last step before `step`, or 0 if it has had none since its member started.
std::size_t previous_step(RunFlow& run, const Goroutine& goroutine, std::size_t step);

// The call or watch that a client began in this step.
std::optional<Followed> begun_at(RunFlow& run, std::size_t step);
// The name of the watch whose watcher the step serves. Empty if it has none.
std::string watch_served_at(RunFlow& run, std::size_t step);
// The entry with this index, as the log of `member`, or with 0 of any member, has it at `position`.
std::optional<Followed> followed_entry(RunFlow& run, std::size_t position, std::uint32_t member,
                                       Index index);

}  // namespace orrery::flow
