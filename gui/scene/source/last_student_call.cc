#include "gui/scene/source/last_student_call.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "debugger/lines/value_origin.h"
#include "sim/replay.h"
#include "trace/lease_names.h"

namespace orrery::scene {
namespace {

// The most specific comes first. A watcher is "w1/0" or "s3/0" in a violation, and "w1.pool" in an expression.
std::vector<FailureSubject> subjects_of_failure(std::string_view failure,
                                                const script::Interpreter& run) {
  const script::CompletionNames names = run.names();
  std::vector<FailureSubject> out;
  std::uint32_t member = 0;
  std::string_view previous;
  for (const std::string_view word : split_fields(failure, " .,:;()")) {
    const std::string stem(word.substr(0, word.find('/')));
    const auto number = leading_number<std::uint32_t>(word.substr(1));
    const auto id = whole_number(word, 16);
    if (member == 0 && std::ranges::count(names.members, word) > 0) member = number;
    if (std::ranges::count(names.watches, stem) > 0) {
      out.push_back({.kind = "watcher", .name = stem});
    } else if (word.starts_with(text("s{}/", number))) {
      out.push_back({.kind = "watcher", .name = std::string(word)});
    } else if (previous == "lease" && id) {
      out.push_back(
          {.kind = "lease",
           .name =
               trace::LeaseNames(run.world()).name_of(LeaseId(static_cast<std::int64_t>(*id)))});
    }
    previous = word;
  }
  const std::size_t open = failure.find('"');
  if (const std::size_t close = failure.find('"', open + 1); close != std::string_view::npos)
    out.push_back({.kind = "key", .name = std::string(failure.substr(open, close + 1 - open))});
  out.emplace_back();
  for (FailureSubject& one : out) one.member = member;
  return out;
}

bool has_failure_subject(const debugger::ShownValue& value, const FailureSubject& subject) {
  const std::string_view type = value.recorded->type;
  const bool is_lease = type.contains("LeaseId");
  if (value.text == subject.name && is_lease == (subject.kind == "lease")) return true;
  if (type.contains("WatcherKey") && value.parts.size() == 2 &&
      subject.name == text("s{}/{}", value.parts[0].text, value.parts[1].text))
    return true;
  return std::ranges::any_of(value.parts, [&](const debugger::ShownValue& part) {
    return has_failure_subject(part, subject);
  });
}

class StudentCallSearch {
 public:
  StudentCallSearch(const script::ProjectCode& code, FailureSubject subject)
      : files_(split_fields(code.files)),
        given_(split_fields(code.given)),
        subject_(std::move(subject)) {}

  // The last call that begins before `limit`.
  std::optional<StudentCallPlace> before(const sim::Timeline& timeline,
                                         StudentCallPlace limit) const {
    constexpr std::size_t kStepsAtOnce = 256;
    sim::Timeline past = timeline;
    std::optional<StudentCallPlace> found;
    for (std::size_t end = limit.step;
         !found && end > 0 && limit.step - end < debugger::kMaxStepsSearched;) {
      const std::size_t begin = end - std::min(end, kStepsAtOnce);
      sim::World world = past.world_at(begin);
      for (std::size_t step = begin + 1; step <= end; ++step) {
        const sim::World was = world;
        sim::walk_on(timeline, step - 1, world);
        const StudentCallPlace bound = step == limit.step ? limit : StudentCallPlace{step};
        if (const auto place = in_step(was, timeline.action_before(step), world, bound))
          found = place;
      }
      end = begin;
    }
    return found;
  }

 private:
  bool is_students(const probes::RecordedCall& call) const {
    return std::ranges::count(files_, call.file) > 0 && std::ranges::count(given_, call.name) == 0;
  }

  std::optional<StudentCallPlace> in_step(const sim::World& was, const sim::Action& action,
                                          const sim::World& now, StudentCallPlace limit) const {
    const std::uint32_t member = debugger::acting_member(action);
    if (member == 0 || (subject_.member != 0 && member != subject_.member)) return std::nullopt;
    debugger::ValueNamer names(was, now, member);
    return in_recording(debugger::trace_step(was, action, debugger::kLinesAndValues).recording,
                        names, limit);
  }

  bool has_subject(std::span<const probes::ValueCopy> value, debugger::ValueNamer& names) const {
    if (subject_.kind.empty()) return true;
    const auto shown = value.empty() ? std::nullopt : names.shown(value.front());
    return shown && has_failure_subject(*shown, subject_);
  }

  // A call of the student's counts as one with those that it makes.
  std::optional<StudentCallPlace> in_recording(const probes::Recording& recording,
                                               debugger::ValueNamer& names,
                                               StudentCallPlace limit) const {
    std::optional<StudentCallPlace> found;
    std::optional<std::uint32_t> begin;
    for (std::uint32_t at = 0; at < recording.events.size() && at < limit.begin; ++at) {
      const probes::ProbeEvent& event = recording.events[at];
      if (event.call == probes::kNoCall || !is_students(recording.calls[event.call])) continue;
      if (!begin) begin = at;
      if ((!found || found->begin != *begin) && has_subject(recording.value_of(event), names))
        found = {limit.step, *begin, at};
      if (event.kind == probes::ProbeEvent::Kind::Leave &&
          event.call == recording.events[*begin].call)
        begin.reset();
    }
    return found;
  }

  std::vector<std::string_view> files_;
  std::vector<std::string_view> given_;
  FailureSubject subject_;
};

std::string subject_phrase(const FailureSubject& subject) {
  return (subject.kind.empty() ? "" : text(" with the {} {}", subject.kind, subject.name)) +
         (subject.member == 0 ? "" : text(" on n{}", subject.member));
}

}  // namespace

void LastStudentCall::find_from_failure(const script::Interpreter& run) {
  const sim::Timeline& timeline = run.timeline();
  const Violations violated = run.monitor().log().violations(timeline);
  const auto findings = run.monitor().log().findings(timeline, timeline.position());
  const std::size_t step = findings.empty() ? timeline.position() : findings.front().position;
  std::string failure = run.pins().all().empty() ? "" : to_text(run.pins().all().back().expression);
  if (!violated.empty()) failure = violated.front().sentence;
  for (const FailureSubject& subject : subjects_of_failure(failure, run)) {
    subject_ = subject;
    found_ = StudentCallSearch(code_, subject).before(timeline, {step});
    if (found_) return;
  }
}

std::string LastStudentCall::go(const script::Interpreter& run, LineNavigator& lines) {
  if (!found_) {
    find_from_failure(run);
    is_awaited_ = found_.has_value();
  } else if (const auto earlier =
                 StudentCallSearch(code_, subject_).before(run.timeline(), *found_)) {
    found_ = earlier;
    is_awaited_ = true;
  }
  if (!is_awaited_) {
    lines.set_notice(text("No earlier call of yours{} was found.", subject_phrase(subject_)));
    return {};
  }
  if (found_->step != lines.debugger().step()) return text("jump {}", found_->step);
  follow(run, lines);
  return {};
}

void LastStudentCall::follow(const script::Interpreter& run, LineNavigator& lines) {
  // After any other move, the search begins at the failure again.
  if (!std::exchange(is_awaited_, false) || found_->step != lines.debugger().step())
    return found_.reset();
  const debugger::LineTrace& shown = lines.debugger().trace();
  if (found_->event >= shown.recording().events.size()) return;
  if (const auto stop = shown.stop_of_event(found_->event)) lines.go_to_stop(run, *stop);
  lines.set_notice(text("Your call{}. Click again for the one before.", subject_phrase(subject_)));
}

}  // namespace orrery::scene
