#include "base/switches/bug_recorder.h"

#include <utility>

#include "base/condition_trace.h"
#include "base/text.h"

namespace orrery::switches {
namespace {

// A key may hold any bytes, and be long.
std::string bug_value_text(const BugValue& value) {
  constexpr std::size_t kMaxBytes = 40;
  if (value.kind == BugValue::Kind::Number) return std::to_string(value.number);
  if (value.kind == BugValue::Kind::Flag) return value.number != 0 ? "true" : "false";
  std::string out;
  for (const char byte : value.bytes.substr(0, kMaxBytes)) {
    const bool is_printable = byte >= ' ' && byte <= '~';
    out +=
        is_printable ? std::string(1, byte) : text("\\x{:02x}", static_cast<unsigned char>(byte));
  }
  return value.bytes.size() > kMaxBytes ? out + "..." : out;
}

// The recorder of the calling thread's last has_bug() whose bug was on.
BugRecorder*& last_bug_recorder() {
  thread_local BugRecorder* recorder = nullptr;
  return recorder;
}

}  // namespace

bool bug_line_sees(BugValues values) {
  if (last_bug_recorder() == nullptr) return true;
  std::string& seen = last_bug_recorder()->executions.back().values;
  for (const BugValue& value : values) {
    seen += text("{}{} = {}", seen.empty() ? "" : ", ", value.name, bug_value_text(value));
  }
  return true;
}

bool BugSet::record(Bug bug, const std::source_location& where) const {
  last_bug_recorder() = recorder_;
  if (recorder_ == nullptr) return true;
  BugExecution out{.bug = bug,
                   .file = std::string(path_from_core(where.file_name())),
                   .line = where.line(),
                   .values = {}};
  const bool is_skipped = recorder_->skipped == recorder_->executions.size();
  recorder_->executions.push_back(std::move(out));
  return !is_skipped;
}

}  // namespace orrery::switches
