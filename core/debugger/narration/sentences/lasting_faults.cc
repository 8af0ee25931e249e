// Sentences for faults of disks, processes, wall clocks and link quality, and for how a member reacts to them.
#include "narration/fault_summary.h"
#include "narration/key_and_entry_format.h"
#include "narration/plain_names.h"
#include "narration/sentence_conditions.h"
#include "sim/fault_repairs.h"

namespace orrery::narration {
namespace {

template <class Kind>
const Kind* member_fault_in(const StepScene& s) {
  const auto* fault = s.act<sim::MemberFault>();
  return fault == nullptr ? nullptr : get_if<Kind>(&fault->what);
}

template <class Kind>
bool ends_fault(const StepScene& s, SentenceValues& /*v*/) {
  return member_fault_in<Kind>(s) != nullptr && sim::repair_of(s.action) == s.action;
}

template <class Kind>
bool injects_fault(const StepScene& s, SentenceValues& v) {
  if (member_fault_in<Kind>(s) == nullptr) return false;
  v.set("fault", describe_fault(s.action));
  return true;
}

std::string describe_damaged_file(const std::string& path) {
  if (path.starts_with(prefix_of(sim::DiskArea::Wal))) return "WAL";
  return path == "member/snap/db" ? "backend file" : "snapshot file";
}

bool flips_bit(const StepScene& s, SentenceValues& v) {
  const auto* flip = member_fault_in<sim::FlipBit>(s);
  if (flip == nullptr) return false;
  v.set("file", describe_damaged_file(flip->path));
  v.set("offset", flip->offset);
  return true;
}

bool truncates_file(const StepScene& s, SentenceValues& v) {
  const auto* cut = member_fault_in<sim::TruncateFile>(s);
  if (cut == nullptr) return false;
  v.set("file", describe_damaged_file(cut->path));
  v.set("offset", cut->size);
  return true;
}

bool has_shut_down(const StepScene& s, SentenceValues& /*v*/) {
  return s.on_lane(server::LaneKind::Node) &&
         s.after.member(s.member).status() == server::Status::Down;
}

bool clears_failpoint(const StepScene& s, SentenceValues& v) {
  if (!ends_fault<sim::SetFailpoint>(s, v)) return false;
  v.set("name", member_fault_in<sim::SetFailpoint>(s)->name);
  return true;
}

bool degrades_link(const StepScene& s, SentenceValues& v) {
  const auto* link = s.act<sim::SetLink>();
  if (link == nullptr) return false;
  v.set_party("a", link->from);
  v.set_party("b", link->to);
  v.set("fault", describe_fault(s.action));
  return true;
}

bool restores_link(const StepScene& s, SentenceValues& v) {
  return degrades_link(s, v) && s.act<sim::SetLink>()->quality == sim::LinkQuality{};
}

bool sleeps_in_failpoint(const StepScene& s, SentenceValues& v) {
  if (s.lane == nullptr || !s.runs()) return false;
  const Nanos* until = s.after.member(s.member).faults().sleeping.find(*s.lane);
  if (until == nullptr) return false;
  v.set("lane", std::string(plain_lane_name(s.lane->kind)));
  v.set("time", time_text(*until - s.after.clock_of(s.member).value()));
  return true;
}

bool fails_to_defragment(const StepScene& s, SentenceValues& v) {
  if (!s.runs_on(server::LaneKind::Handler)) return false;
  const server::HandlerLane* was = s.was->handlers.find(s.lane->no);
  const server::HandlerLane* is = s.is->handlers.find(s.lane->no);
  if (was == nullptr || is == nullptr || defrag_of(*was) == nullptr || !is->error) return false;
  v.set("text", describe_error(*is->error));
  return true;
}

// raftDropHeartbeat is the only failpoint that a delivery reaches.
bool drops_in_failpoint(const StepScene& s, SentenceValues& v) {
  if (!s.is_arrival() || s.raft_message == nullptr || !s.runs()) return false;
  if (!s.before.member(s.member).faults().failpoints.contains(std::string("raftDropHeartbeat"))) {
    return false;
  }
  v.set_party("m", s.message->from);
  return true;
}

}  // namespace

constexpr auto kFaultActRows = std::to_array<SentenceTemplate>({
    {"disk-space-ok", kStory, kSafe, ends_fault<sim::LimitDisk>, "{n}'s disk has free space again.",
     "The limit on the disk's size was removed."},
    {"disk-full", kMark, kLost, injects_fault<sim::LimitDisk>, "{fault}.",
     "This fault was injected. A write that needs more space fails with ENOSPC.",
     "The WAL is preallocated, so the backend file is usually the first to run out of space.",
     "{n} disk full"},
    {"disk-errors-ok", kStory, kSafe, ends_fault<sim::FailDisk>,
     "{n}'s disk no longer returns I/O errors.", "The injected fault was removed."},
    {"disk-errors", kMark, kLost, injects_fault<sim::FailDisk>, "{fault}.",
     "This fault was injected. Writes and fsyncs fail with EIO.",
     "etcd exits when it cannot write its WAL or commit its backend.", "{n} I/O errors"},
    {"disk-speed-ok", kStory, kSafe, ends_fault<sim::SlowDisk>,
     "{n}'s fsyncs take the usual time again.", "The injected fault was removed."},
    {"disk-slow", kMark, kLost, injects_fault<sim::SlowDisk>, "{fault}.",
     "This fault was injected. {n} sends no Raft messages while it waits for a WAL fsync.",
     "A leader whose fsync outlasts the election timeout loses its leadership.", "{n} slow disk"},
    {"bit-flips", kMark, kLost, flips_bit, "A bit flips at byte {offset} of {n}'s {file}.",
     "This fault was injected. {n} reads the damaged file when it next starts.",
     "WAL records and snapshot files have checksums. The backend's data pages have none.",
     "{n} bit flip"},
    {"file-truncated", kMark, kLost, truncates_file, "{n}'s {file} is truncated at byte {offset}.",
     "This fault was injected. {n} reads the shortened file when it next starts.",
     "A member repairs a torn last WAL record, but cannot know that it had acknowledged it.",
     "{n} file cut"},
    {"gets-sigterm", kStory, kNeutral, injects_fault<sim::StopProcess>, "{n} begins to shut down.",
     "The process was sent SIGTERM.",
     "A leader transfers its leadership before it exits, which avoids an election timeout."},
    {"disk-wiped", kMark, kLost, injects_fault<sim::WipeDisk>,
     "{n} is down, and its data directory is erased.",
     "This fault was injected. {n} has forgotten its term, its vote and its log.",
     "A member that has lost its disk must be removed and added again under a new ID.",
     "{n} wiped"},
    {"process-resumes", kMark, kSafe, ends_fault<sim::PauseProcess>, "{n}'s process resumes.",
     "The process was sent SIGCONT. Its overdue timers fire, and it reads the queued messages.", "",
     "{n} resumes"},
    {"process-pauses", kMark, kLost, injects_fault<sim::PauseProcess>, "{n}'s process is paused.",
     "The process was sent SIGSTOP. Its clock keeps running, and incoming messages are queued.",
     "A paused process keeps its memory, so it may wake up believing that it is still the leader.",
     "{n} paused"},
    {"wall-clock-ok", kStory, kSafe, ends_fault<sim::SetWallClock>,
     "{n}'s wall clock is correct again.", "The injected offset was removed."},
    {"wall-clock-jumps", kStory, kNeutral, injects_fault<sim::SetWallClock>, "{fault}.",
     "This fault was injected. The wall clock determines when JWT auth tokens expire.",
     "Election timeouts and leases use the monotonic clock, which does not jump."},
    {"failpoint-off", kStory, kSafe, clears_failpoint, "{n}'s failpoint {name} is off.",
     "The failpoint was cleared."},
    {"failpoint-set", kStory, kNeutral, injects_fault<sim::SetFailpoint>, "{fault}.",
     "This fault was injected. It takes effect when a goroutine of {n} reaches the failpoint.",
     "A failpoint is a named place in etcd's code where a test can sleep, fail or panic."},
    {"link-ok", kStory, kSafe, restores_link, "The link from {a} to {b} is healthy again.",
     "The injected latency, loss and reordering were removed."},
    {"link-degraded", kStory, kLost, degrades_link, "The link {fault}.",
     "This fault was injected. It affects the messages that {a} sends to {b} from now on."},
});
constexpr RowTable kFaultActs = kFaultActRows;

constexpr auto kFaultOutcomeRows = std::to_array<SentenceTemplate>({
    {"shuts-down", kMark, kNeutral, has_shut_down, "{n} closes its files and exits.",
     "The process was sent SIGTERM, and has synced its WAL and committed its backend.", "",
     "{n} stops"},
    {"failpoint-sleeps", kStory, kNeutral, sleeps_in_failpoint,
     "{n}'s {lane} sleeps in a failpoint for {time}.",
     "The goroutine reached a failpoint that is set to sleep. It keeps its locks while it sleeps."},
    {"failpoint-drops", kDetail, kLost, drops_in_failpoint,
     "{n} discards a message from {m} at a failpoint.",
     "The failpoint raftDropHeartbeat is set, which drops every Raft message that arrives."},
    {"defrag-fails", kMark, kLost, fails_to_defragment, "{n} fails to defragment: {text}.",
     "The new backend file could not be written, so {n} removes it and keeps the old one.", "",
     "{n} defrag fails"},
});
constexpr RowTable kFaultOutcomes = kFaultOutcomeRows;

}  // namespace orrery::narration
