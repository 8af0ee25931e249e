// The stack of a line across goroutines and members: its frames, the hand-over that caused them, the frames at that
// hand-over, and so on back to a client's call, a timer, a fault or a start.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "debugger/flow/causes.h"
#include "debugger/stepping/run_lines.h"

namespace orrery::debugger {

// A follower that catches up can exchange any number of messages with its leader, each caused by the one before.
inline constexpr std::size_t kMaxStackHops = 500;

struct StackFrame {
  LinePoint point;
  std::string function;
  std::string place;  // "replication.cc:237"
};

// `trail` chooses among the causes of a batch, and may be null. Without it, the step's own subject does.
flow::CauseChain stack_at(RunLines& run, LinePoint point, const flow::Trail* trail);
// The line that put the hop's item.
LinePoint point_of(RunLines& run, const flow::Hop& hop);
// The innermost first.
std::vector<StackFrame> frames_at(RunLines& run, LinePoint point);

// "n1's Raft loop", "n3 receives MsgAppResp"
std::string stack_heading(flow::RunFlow& run, std::size_t step);
// "MsgApp with entry 5 · 0.5 ms"
std::string hop_text(flow::RunFlow& run, const flow::Hop& hop);
// For the console.
std::string stack_text(RunLines& run, LinePoint point, const flow::Trail* trail);

}  // namespace orrery::debugger
