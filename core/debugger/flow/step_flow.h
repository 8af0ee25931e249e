// StepFlow has the items that one step took from the queues and put into them, found by comparing the queues before
// and after it.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "debugger/flow/goroutines.h"
#include "debugger/flow/queues.h"
#include "trace/step_subject.h"

namespace orrery::flow {

enum class LossReason : std::uint8_t {
  CutLink,
  LossyLink,
  ReceiverDown,
  Dropped,
  ConnectionClosed,
  MemberStopped,
  OtherProcess,
  Overwritten,  // in a log
};

struct Loss {
  WorkItem item;
  LossReason reason = LossReason::CutLink;
};

// What a phase does besides moving items.
enum class PhaseWork : std::uint8_t { None, Fsync, Apply, Read, CheckPassword, Renew, Refuse };

struct StepFlow {
  Goroutine goroutine;
  trace::StepSubject subject = {};
  Nanos when = {};
  PhaseWork work = PhaseWork::None;
  std::vector<WorkItem> taken = {};
  // The packets come first, in the order in which they were sent. Those that the network refused are in `lost` too.
  std::vector<WorkItem> put = {};
  std::vector<Loss> lost = {};
  std::uint32_t stopped = 0;  // a member whose memory is gone, with all its items

  bool takes(const WorkItem& item) const;
  bool puts(const WorkItem& item) const;
  std::optional<LossReason> loses(const WorkItem& item) const;
};

// Performs the action. Returns nothing if it is not possible. Throws like World::perform.
std::optional<StepFlow> perform_with_flow(sim::World& world, const sim::Action& action);

}  // namespace orrery::flow
