#include "own_raft/node_runner/recorded_reads.h"

#include "base/json_string.h"
#include "base/text.h"
#include "sim/external_node/go_raft.h"

namespace orrery::node_runner {
namespace {

using external_node::ExternalReads;

// Runs of earlier server models need the bridge's old behavior (core/tools/own_raft/go_raft/host/legacy.go).
constexpr std::uint32_t kFirstModelWithReads = 5;

Digest run_key(const sim::World& world) {
  return combine(digest_of(world.config().program), world.config().seed);
}

ExternalReads reads_of_all(const sim::World& world) {
  ExternalReads out;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    out.merge(external_node::external_reads_of(*world.member(no).program()));
  }
  return out;
}

std::string reads_field(std::string_view field, const ExternalReads& reads) {
  std::string members;
  for (const auto& [name, record] : reads) {
    members +=
        text("{}{}: {}", members.empty() ? "" : ", ", json_string(name), json_string(record));
  }
  return reads.empty() ? "" : text(R"(, "{}": {{{}}})", field, members);
}

}  // namespace

void RecordedReads::adopt(const sim::World& world) {
  run_ = run_key(world);
  adopted_ = reads_of_all(world);
}

std::string RecordedReads::start_fields(const sim::World& world, std::uint32_t member) const {
  if (!external_node::is_go_raft(world.config().program)) return {};
  if (world.config().settings.model() < kFirstModelWithReads) return R"(, "legacy": true)";
  ExternalReads fallback = reads_of_all(world);
  if (run_ == run_key(world)) fallback.insert(adopted_.begin(), adopted_.end());
  return reads_field("recorded_reads",
                     external_node::external_reads_of(*world.member(member).program())) +
         reads_field("fallback_reads", fallback);
}

}  // namespace orrery::node_runner
