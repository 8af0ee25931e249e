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

}  // namespace

void BugSet::record_values(BugValues values, const std::source_location& where) const {
  BugExecution& traced = recorder_->last_traced;
  traced.file = path_from_core(where.file_name());
  traced.line = where.line();
  traced.values.clear();
  for (const BugValue& value : values) {
    traced.values +=
        text("{}{} = {}", traced.values.empty() ? "" : ", ", value.name, bug_value_text(value));
  }
}

bool BugSet::record(Bug bug, const std::source_location& where) const {
  constexpr unsigned kMaxLinesBetween = 4;  // for the comment that explains the bug
  BugExecution out{.bug = bug,
                   .file = std::string(path_from_core(where.file_name())),
                   .line = where.line(),
                   .values = {}};
  const BugExecution& traced = recorder_->last_traced;
  if (traced.file == out.file && traced.line < out.line &&
      out.line - traced.line <= kMaxLinesBetween) {
    out.values = traced.values;
  }
  const bool is_skipped = recorder_->skipped == recorder_->executions.size();
  recorder_->executions.push_back(std::move(out));
  return !is_skipped;
}

}  // namespace orrery::switches
