// Matches each message that a member received with the message that its peer sent. Messages have no IDs and
// heartbeats are identical, so matching goes backward: each arrival is paired with the latest equal message sent
// before it. A message with no matching arrival was lost.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "script/runs/member_recording.h"

namespace orrery::script {

// Identifies a step in one of the recordings.
struct RecordStep {
  std::size_t record = 0;
  std::size_t step = 0;

  friend auto operator<=>(const RecordStep&, const RecordStep&) = default;
};

struct MatchedMessages {
  std::map<RecordStep, RecordStep> sent_at;  // maps each delivery to its send
  // The messages that each step sent and that never arrived, although the receiver's record continues.
  std::map<RecordStep, std::vector<Passage>> lost;
  std::set<std::pair<RecordStep, NodeId>> came;
  std::size_t from_nobody = 0;  // deliveries missing from the sender's recording
};

// The offset to add to each recording's clock so that messages arrive after they were sent. n1's clock is the
// reference.
std::vector<Nanos> clock_differences(const std::vector<RecordedMember>& records);

MatchedMessages match(const std::vector<RecordedMember>& records, const std::vector<Nanos>& ahead);

}  // namespace orrery::script
