// Matches each message that a member received with the message that its peer sent. Messages have no IDs and
// heartbeats are identical, so matching goes backward: each arrival is paired with the latest equal message sent
// before it. A message with no matching arrival was lost.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "script/console/runs/member_record.h"

namespace orrery::lang {

// A step of one of the records.
struct RecordStep {
  std::size_t record = 0;
  std::size_t step = 0;

  friend auto operator<=>(const RecordStep&, const RecordStep&) = default;
};

struct Passages {
  std::map<RecordStep, RecordStep> sent_at;  // where what arrives in this step was sent
  // What a step has sent and what never came, though the addressee's record goes on; and to whom something came
  std::map<RecordStep, std::vector<Passage>> lost;
  std::set<std::pair<RecordStep, NodeId>> came;
  std::size_t from_nobody = 0;  // arrived, and the sender's record doesn't have it
};

// By how much each record's clock has to be put forward for messages to arrive after they were sent. n1's stays.
std::vector<Nanos> clock_differences(const std::vector<RecordedMember>& records);

Passages match(const std::vector<RecordedMember>& records, const std::vector<Nanos>& ahead);

}  // namespace orrery::lang
