#include "course/bug_catalog/log_clues.h"

#include <algorithm>
#include <array>

#include "base/strings/ascii.h"
#include "base/strings/split.h"
#include "compat/release.h"
#include "course/bug_catalog/log_messages.h"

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

// A terminal or a mail program may have wrapped the lines.
std::string comparable(std::string_view text) {
  std::string out;
  for (const std::string_view word : split_fields(text)) {
    for (const char c : word) out += lower_case(c);
    out += ' ';
  }
  if (!out.empty()) out.pop_back();
  return out;
}

// It may also have wrapped them within a word.
std::string without_blanks(std::string text) {
  std::erase(text, ' ');
  return text;
}

// The parts of a phrase belong to one message, which can quote a request between them.
bool has_phrase(std::string_view log, std::string_view phrase) {
  constexpr std::string_view kGap = "...";
  constexpr std::size_t kLongestMessage = 400;
  const std::size_t gap = phrase.find(kGap);
  const std::string_view head = phrase.substr(0, gap);
  for (std::size_t at = log.find(head); at != std::string_view::npos; at = log.find(head, at + 1)) {
    if (gap == std::string_view::npos) return true;
    const std::string_view rest = log.substr(at + head.size(), kLongestMessage);
    if (rest.contains(phrase.substr(gap + kGap.size()))) return true;
  }
  return false;
}

bool has_any(std::string_view log, std::string_view phrases) {
  return std::ranges::any_of(split_fields(phrases, "|"), [&](std::string_view one) {
    return has_phrase(log, without_blanks(comparable(one)));
  });
}

bool has_message(std::string_view log, const KnownMessage& message) {
  return has_any(log, message.phrases) && !has_any(log, message.unless);
}

void add_message(LogClues& clues, const KnownMessage& message) {
  if (!message.usual_cause.empty()) clues.operator_cause = message.usual_cause;
  clues.symptoms.add(message.symptom);
  clues.bugs.add(message.bugs);
}

void add_first_message(LogClues& clues, std::string_view log, std::span<const KnownMessage> known) {
  const auto found =
      std::ranges::find_if(known, [&](const KnownMessage& one) { return has_message(log, one); });
  if (found != known.end()) add_message(clues, *found);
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
  const std::string words = comparable(log);
  const std::string normalized_log = without_blanks(words);
  LogClues out{.release = release_in(words)};
  for (const LoggedSymptom& one : kLoggedSymptoms) {
    if (has_any(normalized_log, one.phrases)) out.symptoms.add(one.symptom);
  }
  add_first_message(out, normalized_log, operator_mistakes());
  for (const KnownMessage& one : bug_messages()) {
    if (has_message(normalized_log, one)) add_message(out, one);
  }
  for (const server::BugRow& row : server::bug_table()) {
    if (!has_any(normalized_log, row.log_text)) continue;
    out.bugs.add(row.bug);
    out.symptoms.add(row.symptoms.has(server::Symptom::Stops)
                         ? decltype(row.symptoms){server::Symptom::Stops}
                         : row.symptoms);
  }
  // Any long log has everyday errors, which would distract from a panic, an alarm or a bug's own message.
  const bool is_grave = !out.operator_cause.empty() || !out.bugs.empty() ||
                        out.symptoms.has(server::Symptom::Stops) ||
                        out.symptoms.has(server::Symptom::Alarm);
  if (!is_grave) add_first_message(out, normalized_log, everyday_errors());
  return out;
}

}  // namespace orrery::bug_catalog
