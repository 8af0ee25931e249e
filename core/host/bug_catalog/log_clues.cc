#include "host/bug_catalog/log_clues.h"

#include <algorithm>
#include <array>

#include "base/strings/split.h"
#include "compat/release.h"
#include "script/language/text/ascii.h"

namespace orrery::bug_catalog {
namespace {

struct LoggedSymptom {
  server::Symptom symptom;
  std::string_view phrases;  // separated by |
};

constexpr std::array kLoggedSymptoms{
    LoggedSymptom{server::Symptom::Stops,
                  R"(panic:|"level":"panic"|"level":"fatal"|[running]:|SIGSEGV)"},
    LoggedSymptom{server::Symptom::Alarm,
                  "alarm:CORRUPT|\"alarm\":\"CORRUPT|corrupt cluster|data inconsistency|found "
                  "different hash|hash mismatch"},
    LoggedSymptom{server::Symptom::Differ, "auth: revision in header is old|found different hash"},
    LoggedSymptom{
        server::Symptom::Stuck,
        "request timed out|etcdserver: no leader|timed out waiting for read index|waiting "
        "for ReadIndex response took too long"},
    LoggedSymptom{server::Symptom::Members,
                  "too many learner|can only promote a learner|not supported for learner|member "
                  "count is unequal"},
    LoggedSymptom{server::Symptom::Lease, "requested lease not found|failed to revoke lease"},
};

struct OperatorCause {
  std::string_view phrases;  // separated by |
  std::string_view text;
};

constexpr std::array kOperatorCauses{
    OperatorCause{
        "Was the raft log corrupted, truncated, or lost?|tocommit(",
        "The usual cause is no bug: the member lost its data directory, or got an older copy of "
        "it, "
        "and started again under its old ID. The leader still remembers the entries that it had "
        "acknowledged. Remove the member with `etcdctl member remove`, add it again, and start it "
        "with an empty data directory and --initial-cluster-state=existing."},
};

// A terminal or a mail program may have wrapped the lines.
std::string comparable(std::string_view text) {
  std::string out;
  for (const std::string_view word : split_fields(text)) {
    for (const char c : word) out += script::lower_case(c);
    out += ' ';
  }
  if (!out.empty()) out.pop_back();
  return out;
}

bool has_any(std::string_view log, std::string_view phrases) {
  return std::ranges::any_of(split_fields(phrases, "|"), [&](std::string_view one) {
    return log.find(comparable(one)) != std::string_view::npos;
  });
}

std::string release_in(std::string_view log) {
  std::string out;
  std::size_t latest = 0;
  for (const std::string_view label : {R"("etcd-version":")", "etcd version: "}) {
    const std::size_t at = log.rfind(label);
    if (at == std::string_view::npos || at < latest) continue;
    const std::string_view rest = log.substr(at + label.size());
    const std::string word =
        "v" + std::string(rest.substr(0, rest.find_first_not_of("0123456789.")));
    const auto named = server::find_release(word);
    if (!named || !named->release.patch) continue;
    out = word;
    latest = at;
  }
  return out;
}

}  // namespace

LogClues clues_in(std::string_view log) {
  const std::string normalized_log = comparable(log);
  LogClues out{.release = release_in(normalized_log)};
  for (const LoggedSymptom& one : kLoggedSymptoms) {
    if (has_any(normalized_log, one.phrases)) out.symptoms.add(one.symptom);
  }
  for (const OperatorCause& one : kOperatorCauses) {
    if (!has_any(normalized_log, one.phrases)) continue;
    out.operator_cause = one.text;
    out.symptoms.add(server::Symptom::Stops);
  }
  for (const server::BugRow& row : server::bug_table()) {
    if (!has_any(normalized_log, row.log_text)) continue;
    out.bugs.add(row.bug);
    out.symptoms.add(row.symptoms.has(server::Symptom::Stops)
                         ? decltype(row.symptoms){server::Symptom::Stops}
                         : row.symptoms);
  }
  return out;
}

}  // namespace orrery::bug_catalog
