#include "analysis/outcomes/search_plan.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <numeric>
#include <set>
#include <tuple>

#include "base/text.h"
#include "explain/trace/request_text.h"
#include "sim/world_lookups.h"

namespace orrery::outcomes {
namespace {

constexpr std::size_t kTurnsOfFirstFaults = 160;
constexpr std::size_t kSecondFaults = 60;   // for each first one
constexpr Nanos kBriefFault = millis(300);  // shorter than an election timeout
constexpr Nanos kMiddleFault =
    seconds(2);  // longer than that, and shorter than a request's timeout
constexpr std::size_t kCrashesOfTheStruck = 12;
constexpr Nanos kAftermath = seconds(1);

// Outlasts the scenario's timeouts and leases, and the election that may restart a lease's time.
Nanos long_duration(const Baseline& baseline) {
  constexpr std::int64_t kLongest = 30;  // units: seconds
  std::int64_t longest = 5;
  const auto take = [&](std::int64_t time) {
    if (time <= kLongest) longest = std::max(longest, time);
  };
  for (const auto& [no, client] : baseline.player().world().clients()) {
    for (const auto& [number, call] : client->calls()) {
      take((call.deadline.value() - call.invoked.value()) / seconds(1).value());
      if (const auto* grant =
              trace::message_in<rpc::LeaseGrantRequest, rpc::LeaseRequest>(call.request))
        take(grant->ttl);
    }
  }
  return seconds(longest + 3);
}

// A lock's default TTL is a minute, which is too long to try for every fault. 0 if the work is no lock.
Nanos time_to_lose_lock(const Baseline& baseline, const result::StartedWork& work) {
  constexpr std::int64_t kLongestTtl = 120;  // units: seconds
  const client::Program* program =
      sim::find_client(baseline.player().world(), work.client)->find_program(work.name);
  const auto* lock = program == nullptr ? nullptr : get_if<client::LockHold>(&program->work);
  return lock == nullptr || lock->ttl > kLongestTtl ? Nanos(0) : seconds(lock->ttl + 3);
}

// "applied", "walBeforeSync", "MsgApp"
std::string event_class(const FaultMoment& moment) {
  return moment.event ? moment.event->name.substr(moment.event->name.find(':') + 1) : "";
}

std::set<std::string> event_classes_from(const Baseline& baseline, std::size_t first_line) {
  std::set<std::string> out;
  for (std::size_t line = first_line; line < baseline.lines().size(); ++line) {
    for (const FaultMoment& moment : baseline.moments(line)) out.insert(event_class(moment));
  }
  return out;
}

class FaultLister {
 public:
  FaultLister(const Baseline& baseline, const std::vector<FaultKind>& kinds)
      : baseline_(baseline),
        kinds_(kinds),
        members_(baseline.player().world().member_count()),
        long_(long_duration(baseline)),
        to_end_(seconds(baseline.player().world().now().value() / seconds(1).value() + 1)) {}

  void add_moment(std::size_t line, std::size_t index) {
    at_ = {line, index, {}};
    const FaultMoment& moment = baseline_.moments(line)[index];
    const bool is_landmark =
        !moment.event || moment.event->kind <= script::StepEvent::Kind::Election;
    for (std::uint32_t no = 1; no <= members_; ++no) {
      const bool is_aimed_at = no == moment.actor || (moment.failpoint && no == moment.next_member);
      if (!moment.event || is_aimed_at || (is_landmark && no == moment.leader))
        add_member_faults(no, is_landmark);
      if (!moment.event) add_faults_between_lines(no);
    }
    if (moment.event) add_next_step_faults(moment);
    if (!is_landmark) return;
    for (const result::StartedWork& work : baseline_.player().witness().started()) {
      if (work.name.empty() || work.step > moment.position) continue;
      add(FaultKind::Pause, work.name, long_);
      if (!moment.event) add_longer_pauses(work);
    }
    if (moment.revision > 1) add(FaultKind::Compact, "");
  }

  // Within a group, candidates far apart come first. Within a turn, those between two lines do.
  std::vector<FaultCandidate> in_turns() const {
    std::vector<std::tuple<std::size_t, std::size_t, std::size_t, const FaultCandidate*>> ranked;
    for (const auto& [key, group] : groups_) {
      const std::size_t size = group.size();
      std::size_t stride = size * 5 / 8 + 1;
      while (std::gcd(stride, size) != 1) ++stride;
      for (std::size_t turn = 0; turn < size; ++turn)
        ranked.emplace_back(turn, size, ranked.size(), &group[(size - 1 + turn * stride) % size]);
    }
    std::ranges::sort(ranked, {}, [](const auto& one) {
      return std::tuple(std::get<0>(one), std::get<3>(one)->moment > 0,
                        std::get<3>(one)->fault.choice.kind, std::get<1>(one), std::get<2>(one));
    });
    std::vector<FaultCandidate> out;
    out.reserve(ranked.size());
    for (const auto& one : ranked) out.push_back(*std::get<3>(one));
    return out;
  }

 private:
  void add_member_faults(std::uint32_t no, bool is_landmark) {
    const std::string member = text("n{}", no);
    add(FaultKind::Crash, member);
    add(FaultKind::Kill, member);
    if (members_ > 1) add(FaultKind::Isolate, member);
    if (!is_landmark) return;
    add(FaultKind::Crash, member, long_);
    if (members_ > 1) add(FaultKind::Isolate, member, long_);
    add(FaultKind::Freeze, member, long_);
  }

  void add_longer_pauses(const result::StartedWork& work) {
    for (const Nanos duration : {to_end_, time_to_lose_lock(baseline_, work)}) {
      if (duration > long_) add(FaultKind::Pause, work.name, duration);
    }
  }

  void add_faults_between_lines(std::uint32_t no) {
    add(FaultKind::Crash, text("n{}", no), kBriefFault);
    if (members_ > 1) add(FaultKind::Isolate, text("n{}", no), kBriefFault);
    for (const char* lane : {"raft", "apply"})
      add(FaultKind::Hold, text("n{} {}", no, lane), long_);
    for (std::uint32_t to = 1; to <= members_; ++to) {
      if (to != no) add(FaultKind::Delay, text("n{}->n{}", no, to));
    }
  }

  void add_next_step_faults(const FaultMoment& moment) {
    if (moment.next_part.empty()) return;
    if (moment.next_part.find(' ') != std::string::npos) {
      for (const Nanos duration : {kBriefFault, kMiddleFault, long_})
        add(FaultKind::Hold, moment.next_part, duration);
      return;
    }
    add(FaultKind::Delay, moment.next_part);
    if (moment.next_member == 0) return;
    add(FaultKind::Freeze, text("n{}", moment.next_member));
    if (members_ > 1 && moment.next_member != moment.actor)
      add(FaultKind::Isolate, text("n{}", moment.next_member));
  }

  void add(FaultKind kind, std::string target, std::optional<Nanos> duration = {}) {
    if (!kinds_.empty() && std::ranges::count(kinds_, kind) == 0) return;
    const FaultMoment& moment = baseline_.moments(at_.line)[at_.moment];
    const std::string& line = baseline_.lines()[at_.line].text;
    const FaultChoice choice{kind, duration.value_or(row_of(kind).duration)};
    // Between two lines, the next command is what tells the moments apart.
    const std::string place = moment.event ? event_class(moment) : line.substr(0, line.find(' '));
    const bool is_at_leader = target.starts_with(text("n{}", moment.leader));
    const std::string lane = target.substr(std::min(target.find(' '), target.size()));
    groups_[{kind, choice.duration, place + lane.substr(0, lane.find('#')), is_at_leader}]
        .push_back({at_.line, at_.moment, {choice, std::move(target)}});
  }

  const Baseline& baseline_;
  const std::vector<FaultKind>& kinds_;
  std::uint32_t members_;
  Nanos long_;
  Nanos to_end_;  // outlasts the scenario
  FaultCandidate at_;
  std::map<std::tuple<FaultKind, Nanos, std::string, bool>, std::vector<FaultCandidate>> groups_;
};

// A kill at a failpoint leaves half-written files. While the apply loop waits, a commit may save half of its work.
// Neither sets off much else, so the only second fault is a crash of that member.
bool only_marks_the_disk(const FaultMoment& moment, const AddedFault& fault) {
  const bool stalls_applying =
      fault.choice == FaultChoice{FaultKind::Hold, kBriefFault} && fault.target.ends_with(" apply");
  return stalls_applying || (fault.choice.kind == FaultKind::Kill && moment.failpoint);
}

// What a fault has left on a member's disk shows only when that member starts again.
std::vector<FaultCandidate> crashes_of_the_struck(const Baseline& faulted,
                                                  const FaultMoment& struck,
                                                  const AddedFault& first) {
  const std::string member = first.target.substr(0, first.target.find(' '));
  const AddedFault crash{{FaultKind::Crash, row_of(FaultKind::Crash).duration}, member};
  std::vector<FaultCandidate> out;
  if (!member.starts_with('n') || first.choice.kind == FaultKind::Pause ||
      first.choice.kind == FaultKind::Delay) {
    return out;
  }
  for (std::size_t line = struck.line; line < faulted.lines().size(); ++line) {
    const std::vector<FaultMoment>& moments = faulted.moments(line);
    for (std::size_t i = 0; i < moments.size() && out.size() < kCrashesOfTheStruck; ++i) {
      const FaultMoment& one = moments[i];
      const bool is_at_commit = one.commits_backend && member == text("n{}", one.actor) &&
                                one.time <= struck.time + first.choice.duration.value();
      const bool is_after_wait =
          !one.event && faulted.lines()[line - 1].kind == scenario::UserLine::Kind::Wait;
      if (one.position > struck.position && (is_at_commit || is_after_wait))
        out.push_back({line, i, crash});
    }
  }
  return out;
}

}  // namespace

std::vector<FaultCandidate> single_faults(const Baseline& baseline,
                                          const std::vector<FaultKind>& kinds) {
  FaultLister lister(baseline, kinds);
  const scenario::UserLines& lines = baseline.lines();
  // Before the first request, a fault only delays the cluster's start.
  const auto first =
      std::ranges::find(lines, scenario::UserLine::Kind::Request, &scenario::UserLine::kind);
  for (auto line = static_cast<std::size_t>(first - lines.begin()); line < lines.size(); ++line) {
    for (std::size_t i = 0; i < baseline.moments(line).size(); ++i) lister.add_moment(line, i);
  }
  return lister.in_turns();
}

std::vector<FaultCandidate> first_faults(const Baseline& baseline,
                                         const std::vector<FaultCandidate>& singles) {
  std::vector<FaultCandidate> wide;
  std::vector<FaultCandidate> narrow;
  for (const FaultCandidate& one : singles) {
    const FaultMoment& moment = baseline.moments(one.line)[one.moment];
    const FaultKind kind = one.fault.choice.kind;
    const bool is_plain = !moment.event || moment.event->name == "committed";
    if (only_marks_the_disk(moment, one.fault)) {
      narrow.push_back(one);
    } else if (kind != FaultKind::Compact &&
               (is_plain || (kind == FaultKind::Crash && moment.failpoint))) {
      wide.push_back(one);
    }
  }
  // Both sorts get about the same number of trials.
  constexpr std::size_t kNarrowForAWide = kSecondFaults / kCrashesOfTheStruck;
  std::vector<FaultCandidate> out;
  for (std::size_t turn = 0; turn < kTurnsOfFirstFaults; ++turn) {
    if (turn < wide.size()) out.push_back(wide[turn]);
    const std::size_t end = std::min(narrow.size(), (turn + 1) * kNarrowForAWide);
    for (std::size_t i = turn * kNarrowForAWide; i < end; ++i) out.push_back(narrow[i]);
  }
  return out;
}

std::vector<FaultCandidate> second_faults(const Baseline& plain, const Baseline& faulted,
                                          const FaultCandidate& first,
                                          const std::vector<FaultKind>& kinds) {
  const FaultMoment& struck = plain.moments(first.line)[first.moment];
  std::vector<FaultCandidate> out;
  if (kinds.empty() || std::ranges::count(kinds, FaultKind::Crash) > 0)
    out = crashes_of_the_struck(faulted, struck, first.fault);
  if (only_marks_the_disk(struck, first.fault)) return out;
  const std::set<std::string> usual = event_classes_from(plain, struck.line);
  FaultLister unusual(faulted, kinds);
  FaultLister meanwhile(faulted, kinds);
  const Nanos until = struck.time + first.fault.choice.duration.value() + kAftermath.value();
  for (std::size_t line = struck.line; line < faulted.lines().size(); ++line) {
    const std::vector<FaultMoment>& moments = faulted.moments(line);
    for (std::size_t i = 0; i < moments.size(); ++i) {
      if (moments[i].position <= struck.position) continue;
      if (!usual.contains(event_class(moments[i]))) {
        unusual.add_moment(line, i);
      } else if (!moments[i].event || moments[i].time <= until) {
        meanwhile.add_moment(line, i);
      }
    }
  }
  std::ranges::copy(unusual.in_turns(), std::back_inserter(out));
  out.resize(std::min(out.size(), kSecondFaults * 2 / 3));
  for (const FaultCandidate& one : meanwhile.in_turns()) {
    const auto& event = faulted.moments(one.line)[one.moment].event;
    const bool is_landmark = !event || event->kind <= script::StepEvent::Kind::Election;
    if (out.size() < kSecondFaults && is_landmark) out.push_back(one);
  }
  return out;
}

}  // namespace orrery::outcomes
