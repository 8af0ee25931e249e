#include "raft/config.h"

namespace orrery::raft {

Result<void> validate(const Config& config) {
  const auto invalid = [](const char* why) { return fail(Errc::InvalidArgument, why); };
  if (config.id == kNobody) return invalid("cannot use none as id");
  if (is_storage_thread(config.id)) return invalid("cannot use local target as id");
  if (config.heartbeat_ticks <= 0) return invalid("heartbeat tick must be greater than 0");
  if (config.election_ticks <= config.heartbeat_ticks) {
    return invalid("election tick must be greater than heartbeat tick");
  }
  if (config.max_inflight_msgs == 0) return invalid("max inflight messages must be greater than 0");
  if (config.max_inflight_bytes < config.max_size_per_msg) {
    return invalid("max inflight bytes must be >= max message size");
  }
  if (config.read_only == ReadOnlyOption::LeaseBased && !config.check_quorum) {
    return invalid("CheckQuorum must be enabled when ReadOnlyOption is ReadOnlyLeaseBased");
  }
  return {};
}

}  // namespace orrery::raft
