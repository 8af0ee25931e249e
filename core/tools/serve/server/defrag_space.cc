#include "serve/server/defrag_space.h"

#include <filesystem>

#include "base/text.h"
#include "platform/files.h"
#include "platform/own_files.h"

namespace orrery::net {
namespace {

// A live member's fsync takes a nanosecond, so a defragmentation is over by then.
constexpr std::int64_t kDefragTime = 1000;  // units: nanoseconds
// For the file system's own records, and for the writes that follow.
constexpr std::uint64_t kSpareBytes = std::uint64_t{256} * 1024;
// The backend's size omits the open batch, which the defragmentation commits first.
constexpr std::uint64_t kOpenBatchBytes = std::uint64_t{64} * 1024 * 1024;

// Returns the member that the event asks to defragment, or 0.
std::uint32_t defragmented_member(const RpcEvent& event) {
  const auto* call = get_if<RpcRequest>(&event);
  const auto* request = call == nullptr ? nullptr : get_if<rpc::MaintenanceRequest>(&call->request);
  const bool is_defrag = request != nullptr && holds_alternative<rpc::DefragmentRequest>(*request);
  return is_defrag ? call->caller.member : 0;
}

// Returns false if the copy certainly fits, or if the operator has limited the disk.
bool limit_to_free_space(LiveWorld& live, std::uint32_t no, const std::string& folder) {
  const server::Member& member = live.world().member(no);
  if (!member.up() || member.disk().faults().capacity_bytes) return false;
  std::error_code error;
  const std::uint64_t free = std::filesystem::space(folder + "/member/snap", error).available;
  const auto size = static_cast<std::uint64_t>(member.running().backend.size());
  if (error || free > 2 * (size + kOpenBatchBytes)) return false;
  const sim::LimitDisk limit{.free_bytes = free > kSpareBytes ? free - kSpareBytes : 0};
  return live.act(sim::MemberFault{.member = no, .what = limit}).has_value();
}

}  // namespace

void submit_within_free_space(LiveWorld& live, const std::vector<RpcEvent>& events, Nanos now,
                              const std::vector<std::unique_ptr<platform::DiskMirror>>& mirrors) {
  std::vector<std::uint32_t> limited;
  for (const RpcEvent& event : events) {
    const std::uint32_t no = defragmented_member(event);
    if (no == 0 || no > mirrors.size() || mirrors[no - 1] == nullptr) continue;
    if (limit_to_free_space(live, no, mirrors[no - 1]->folder())) limited.push_back(no);
  }
  live.submit(events, now);
  if (limited.empty()) return;
  while (!live.run_until(now + kDefragTime)) {
  }
  for (const std::uint32_t no : limited) {
    (void)live.act(sim::MemberFault{.member = no, .what = sim::LimitDisk{}});
  }
}

void remove_defrag_leftovers(const std::string& data_dir) {
  const std::string folder = data_dir + "/member/snap";
  const platform::OwnedFolder owned(folder);
  for (const std::string& name : platform::names_in(folder)) {
    // One that stays does no harm.
    if (name.starts_with("db.tmp")) (void)platform::remove_own(text("{}/{}", folder, name));
  }
}

}  // namespace orrery::net
