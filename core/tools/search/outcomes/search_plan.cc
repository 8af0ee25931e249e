#include "search/outcomes/search_plan.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <numeric>
#include <set>

#include "script/console/shell/pasted_results.h"

namespace orrery::outcomes {
namespace {

constexpr std::size_t kTurnsOfFirstFaults = 160;
constexpr std::size_t kSecondFaults = 60;  // for each first one
constexpr std::size_t kCrashesOfTheStruck = 12;
constexpr std::size_t kStagesOfAlternatives = 4;
constexpr Nanos kAftermath = seconds(1);

// Shorter than an election timeout.
constexpr Nanos kBriefFault = millis(300);
// A user notices an fsync that takes this long, but it causes no election.
constexpr Nanos kSluggishDisk = millis(700);
// Longer than an election timeout, and shorter than a request's timeout.
constexpr Nanos kMiddleFault = seconds(2);
// A fault must also outlast the election that may restart a lease's time.
constexpr Nanos kBeyondTimeout = seconds(3);
constexpr Nanos kUsualTimeout = seconds(5);
// A longer fault takes many steps, so it is tried only between lines.
constexpr Nanos kCostlyFault = seconds(33);
constexpr std::size_t kTurnsBeforeCostly = 3;
// Up to this many, each program is paused in the first turn.
constexpr std::size_t kFewPrograms = 8;

// "applied", "walBeforeSync", "MsgApp"
std::string event_class(const FaultMoment& moment) {
  return moment.event ? moment.event->name.substr(moment.event->name.find(':') + 1) : "";
}

// What the limits make of a duration that the plan would like: none if the kind is left out.
std::vector<Nanos> allowed_durations(const FaultLimits& limits, FaultKind kind, Nanos liked) {
  if (limits.empty()) return {liked};
  std::vector<Nanos> out;
  for (const FaultChoice& one : limits) {
    if (one.kind == kind) out.push_back(one.duration == Nanos(0) ? liked : one.duration);
  }
  return out;
}

// Visits 0 to size - 1 so that the first few visits are far apart, starting with the last. Steps of about the golden
// ratio of the size do that, and reach every index if the step and the size have no common factor.
std::size_t spreading_step(std::size_t size) {
  std::size_t step = size * 5 / 8 + 1;
  while (std::gcd(step, size) != 1) ++step;
  return step;
}

class FaultLister {
 public:
  FaultLister(const Baseline& baseline, const FaultLimits& limits)
      : baseline_(baseline), limits_(limits), outlasting_(outlasting_durations(baseline)) {
    const Nanos to_end = seconds(baseline.player().world().now().value() / seconds(1).value() + 1);
    between_lines_ = outlasting_;
    if (to_end > outlasting_.back()) between_lines_.push_back(std::min(to_end, kLongestFault));
    std::erase_if(outlasting_, [](Nanos one) { return one > kCostlyFault; });
  }

  void add_moment(const FaultMoment& moment) {
    enter(moment);
    for (std::uint32_t no = 1; no <= members_; ++no) {
      const bool is_aimed_at = no == moment.actor || (moment.failpoint && no == moment.next_member);
      if (!moment.event || is_aimed_at || (moment.is_landmark() && no == moment.leader))
        add_member_faults({server::member_address(no)});
    }
    moment.event ? add_next_step_faults() : add_faults_between_lines();
    if (!moment.is_landmark()) return;
    for (const FaultTarget& program : programs_) add_outlasting(FaultKind::Pause, program);
    for (const FaultTarget& client : clients_) {
      add_outlasting(FaultKind::CutOff, client);
      add_outlasting(FaultKind::SilentCutOff, client);
    }
    if (moment.revision > 1) add(FaultKind::Compact, {});
  }

  // In each turn, the faults between two lines come first. Then come the few pauses of programs, and the other kinds
  // in the order of their table. A rare event goes before a common one.
  std::vector<FaultCandidate> in_turns(const ProgressCallback& progress) const {
    std::vector<Queue> queues;
    queues.reserve(groups_.size());
    for (const auto& [key, group] : groups_)
      queues.push_back({&key, &group, spreading_step(group.size()), first_turn_of(key.choice)});
    std::ranges::stable_sort(queues, {}, [](const Queue& one) {
      const FaultKind kind = one.key->choice.kind;
      return std::tuple(one.key->is_within_line, kind != FaultKind::Pause, kind, one.group->size());
    });
    std::vector<FaultCandidate> out;
    out.reserve(count_);
    for (std::size_t turn = 0; !queues.empty() && progress.lasts(0, 0); ++turn) {
      for (Queue& one : queues) {
        if (turn < one.first_turn) continue;
        const std::size_t size = one.group->size();
        const auto& [moment, fault] = (*one.group)[(size - 1 + one.taken++ * one.step) % size];
        out.push_back({moment, *fault});
      }
      std::erase_if(queues, [](const Queue& one) { return one.taken == one.group->size(); });
    }
    return out;
  }

 private:
  struct GroupKey {
    FaultChoice choice;
    bool is_within_line = false;
    std::string place;  // the class of the event, or else the next line's command
    std::optional<server::LaneKind> lane;
    bool is_at_leader = false;
    std::string program;

    friend auto operator<=>(const GroupKey&, const GroupKey&) = default;
  };
  using Group = std::vector<std::pair<const FaultMoment*, const AddedFault*>>;
  struct Queue {
    const GroupKey* key = nullptr;
    const Group* group = nullptr;
    std::size_t step = 1;
    std::size_t first_turn = 0;
    std::size_t taken = 0;
  };

  // Most symptoms of a slow disk or a silent link also follow from a pause or a partition, and the alternatives to a
  // find try every kind anyway. So these kinds, and the long faults, must not delay the first find.
  std::size_t first_turn_of(const FaultChoice& choice) const {
    const script::FaultRow& row = row_of(choice.kind);
    if (row.aim == FaultAim::Program || !limits_.empty()) return 0;
    if (choice.duration > outlasting_.back()) return kTurnsBeforeCostly;
    if (choice.kind == FaultKind::Silence || choice.kind == FaultKind::SilentCutOff) return 2;
    return choice.kind == FaultKind::Disk || choice.kind == FaultKind::CutOff ? 1 : 0;
  }

  void enter(const FaultMoment& moment) {
    const scenario::UserLines& lines = baseline_.lines();
    if (at_ == nullptr || at_->line != moment.line) {
      const sim::World& world = baseline_.world_before(std::min(moment.line + 1, lines.size()));
      members_ = baseline_.player().world().member_count();
      programs_ = targets_of(FaultKind::Pause, world);
      clients_ = targets_of(FaultKind::CutOff, world);
    }
    at_ = &moment;
    added_here_.clear();
    place_ = event_class(moment);
    if (moment.event || moment.line == lines.size()) return;
    place_ = lines[moment.line].text.substr(0, lines[moment.line].text.find(' '));
  }

  void add_member_faults(const FaultTarget& member) {
    for (const FaultKind kind : {FaultKind::Crash, FaultKind::Kill, FaultKind::Isolate})
      add(kind, member);
    if (!at_->is_landmark()) return;
    for (const FaultKind kind : {FaultKind::Silence, FaultKind::Disk}) add(kind, member);
    for (const FaultKind kind : {FaultKind::Crash, FaultKind::Isolate, FaultKind::Freeze})
      add_outlasting(kind, member);
    if (at_->event) return;
    for (const FaultKind kind : {FaultKind::Silence, FaultKind::Disk}) add_outlasting(kind, member);
    for (const FaultKind kind : {FaultKind::Crash, FaultKind::Isolate})
      add(kind, member, kBriefFault);
    add(FaultKind::Disk, member, kSluggishDisk);
  }

  void add_faults_between_lines() {
    const sim::World& world = baseline_.player().world();
    for (const FaultTarget& lane : targets_of(FaultKind::Hold, world))
      add_outlasting(FaultKind::Hold, lane);
    for (const FaultTarget& link : targets_of(FaultKind::Delay, world)) add(FaultKind::Delay, link);
    for (const FaultTarget& client : clients_) add(FaultKind::CutOff, client);
  }

  void add_next_step_faults() {
    if (!at_->next_part) return;
    if (at_->next_part->lane) {
      for (const Nanos duration : {kBriefFault, kMiddleFault, outlasting_.back()})
        add(FaultKind::Hold, *at_->next_part, duration);
      return;
    }
    add(FaultKind::Delay, *at_->next_part);
    if (at_->next_member == 0) return;
    const FaultTarget receiver{server::member_address(at_->next_member)};
    add(FaultKind::Freeze, receiver);
    if (at_->next_member != at_->actor) add(FaultKind::Isolate, receiver);
  }

  void add_outlasting(FaultKind kind, const FaultTarget& target) {
    for (const Nanos duration : at_->event ? outlasting_ : between_lines_)
      add(kind, target, duration);
  }

  void add(FaultKind kind, const FaultTarget& target, std::optional<Nanos> liked = {}) {
    const script::FaultRow& row = row_of(kind);
    if (row.variant_of == FaultKind::Isolate && members_ == 1) return;
    for (const Nanos duration : allowed_durations(limits_, kind, liked.value_or(row.duration))) {
      const AddedFault* fault = &*faults_.insert({{kind, duration}, target}).first;
      if (std::ranges::count(added_here_, fault) > 0) continue;
      added_here_.push_back(fault);
      const GroupKey key{fault->choice,
                         at_->event.has_value(),
                         place_,
                         target.lane ? std::optional(target.lane->kind) : std::nullopt,
                         target.member() != 0 && target.member() == at_->leader,
                         !at_->event && programs_.size() <= kFewPrograms ? target.program : ""};
      groups_[key].emplace_back(at_, fault);
      ++count_;
    }
  }

  const Baseline& baseline_;
  const FaultLimits& limits_;
  std::vector<Nanos> outlasting_;
  std::vector<Nanos> between_lines_;  // also the costly ones, and one that outlasts the scenario
  std::set<AddedFault> faults_;
  std::map<GroupKey, Group> groups_;
  std::size_t count_ = 0;
  // -- of the moment that is being added
  const FaultMoment* at_ = nullptr;
  std::string place_;
  std::uint32_t members_ = 0;
  std::vector<FaultTarget> programs_;
  std::vector<FaultTarget> clients_;
  std::vector<const AddedFault*> added_here_;
};

// A transcript does not show how long the user took between two commands, and a lease may have run out meanwhile.
std::vector<FaultCandidate> pauses_of_typing(const Baseline& baseline, std::size_t last_line) {
  const scenario::UserLines& lines = baseline.lines();
  std::vector<FaultCandidate> out;
  for (const Nanos duration : outlasting_durations(baseline)) {
    for (std::size_t line = last_line; line > baseline.first_request(); --line) {
      const bool has_pasted_result =
          line + 1 < lines.size() && script::is_pasted_result(lines[line + 1].text);
      if (has_pasted_result && !baseline.moments(line).empty())
        out.push_back({&baseline.moments(line).front(), {{FaultKind::Wait, duration}, {}}});
    }
  }
  return out;
}

// A kill at a failpoint leaves half-written files. While the apply loop waits, a commit may save half of its work.
// Neither sets off much else, so the only second fault is a crash of that member.
bool only_marks_the_disk(const FaultCandidate& one) {
  const AddedFault& fault = one.fault;
  const bool stalls_applying = fault.choice == FaultChoice{FaultKind::Hold, kBriefFault} &&
                               fault.target.lane->kind == server::LaneKind::Apply;
  return stalls_applying || (fault.choice.kind == FaultKind::Kill && one.moment->failpoint);
}

// The moments of a baseline that come after this one, which may belong to another.
std::vector<const FaultMoment*> moments_after(const FaultMoment& struck, const Baseline& baseline,
                                              const ProgressCallback& progress) {
  std::vector<const FaultMoment*> out;
  for (std::size_t line = struck.line; line <= baseline.lines().size(); ++line) {
    for (const FaultMoment& one : baseline.moments(line, progress)) {
      if (one.position > struck.position) out.push_back(&one);
    }
    if (!progress.lasts(0, 0)) return {};
  }
  return out;
}

// What a fault has left on a member's disk shows only when that member starts again.
std::vector<FaultCandidate> crashes_of_the_struck(const Baseline& faulted,
                                                  const std::vector<const FaultMoment*>& later,
                                                  const FaultCandidate& first, Nanos duration) {
  const std::uint32_t member = first.fault.target.member();
  std::vector<FaultCandidate> out;
  if (member == 0 || first.fault.choice.kind == FaultKind::Delay) return out;
  for (const FaultMoment* one : later) {
    const bool is_at_commit = one->commits_backend && one->actor == member &&
                              one->time <= first.moment->time + first.fault.choice.duration.value();
    const bool is_after_wait =
        !one->event && faulted.lines()[one->line - 1].kind == scenario::UserLine::Kind::Wait;
    if ((is_at_commit || is_after_wait) && out.size() < kCrashesOfTheStruck)
      out.push_back({one, {{FaultKind::Crash, duration}, {server::member_address(member)}}});
  }
  return out;
}

std::vector<const FaultMoment*> moments_of_alternatives(const Baseline& baseline,
                                                        const FaultMoment& found,
                                                        std::size_t harmed_line) {
  std::vector<const FaultMoment*> stages;
  for (const FaultMoment& one : baseline.moments(harmed_line)) {
    if (one.is_landmark()) stages.push_back(&one);
  }
  std::vector out{&found};
  for (std::size_t i = 0; i < kStagesOfAlternatives && !stages.empty(); ++i) {
    const FaultMoment* stage = stages[i * stages.size() / kStagesOfAlternatives];
    if (std::ranges::count(out, stage) == 0) out.push_back(stage);
  }
  return out;
}

std::set<Nanos> durations_of_alternatives(const script::FaultRow& row, std::vector<Nanos> liked,
                                          const FaultLimits& limits) {
  if (row.kind == FaultKind::Kill || row.kind == FaultKind::Compact) liked = {row.duration};
  std::set<Nanos> out;
  for (const Nanos one : liked) {
    for (const Nanos allowed : allowed_durations(limits, row.kind, one)) out.insert(allowed);
  }
  return out;
}

}  // namespace

std::vector<Nanos> outlasting_durations(const Baseline& baseline) {
  std::set<Nanos> out;
  const auto outlast = [&](Nanos time) {
    const std::int64_t second = seconds(1).value();
    if (time > Nanos(0) && time <= kLongestFault - kBeyondTimeout.value())
      out.insert(seconds((time.value() + second - 1) / second) + kBeyondTimeout.value());
  };
  outlast(kUsualTimeout);
  // A follower waits for up to twice the election timeout. The usual faults outlast the usual one.
  const Nanos election(2 * baseline.config().settings.raft.election_timeout().value());
  if (election > kMiddleFault) outlast(election);
  for (const auto& [no, client] : baseline.player().world().clients()) {
    for (const auto& [number, call] : client->calls()) {
      outlast(call.deadline - call.invoked.value());
      if (!call.answer || call.answer->error) continue;
      const auto* lease = get_if<rpc::LeaseResponse>(&call.answer->response);
      const auto* grant = get_if<rpc::LeaseGrantResponse>(lease);
      if (grant != nullptr && grant->ttl <= kLongestFault.value() / seconds(1).value())
        outlast(seconds(grant->ttl));
    }
  }
  return {out.begin(), out.end()};
}

std::vector<FaultCandidate> single_faults(const Baseline& baseline, const FaultLimits& limits,
                                          std::size_t last_line, const ProgressCallback& progress) {
  FaultLister lister(baseline, limits);
  for (std::size_t line = baseline.first_request(); line <= last_line; ++line) {
    for (const FaultMoment& moment : baseline.moments(line, progress)) {
      if (progress.lasts(0, 0)) lister.add_moment(moment);
    }
    if (!progress.lasts(0, 0)) return {};
  }
  auto out = limits.empty() ? pauses_of_typing(baseline, last_line) : std::vector<FaultCandidate>();
  out.append_range(lister.in_turns(progress));
  return out;
}

std::vector<std::size_t> first_faults(const std::vector<FaultCandidate>& singles) {
  std::vector<std::size_t> wide;
  std::vector<std::size_t> narrow;
  for (std::size_t i = 0; i < singles.size(); ++i) {
    const FaultMoment& moment = *singles[i].moment;
    const FaultKind kind = singles[i].fault.choice.kind;
    const bool is_plain = !moment.event || moment.event->name == "committed";
    // Only members and links keep state that a second fault could expose.
    const bool is_of_cluster = row_of(kind).aim < FaultAim::Client && kind != FaultKind::Silence;
    if (only_marks_the_disk(singles[i])) {
      narrow.push_back(i);
    } else if (is_of_cluster && (is_plain || (kind == FaultKind::Crash && moment.failpoint))) {
      wide.push_back(i);
    }
  }
  // Both sorts get about the same number of trials.
  constexpr std::size_t kNarrowForAWide = kSecondFaults / kCrashesOfTheStruck;
  std::vector<std::size_t> out;
  for (std::size_t turn = 0; turn < kTurnsOfFirstFaults; ++turn) {
    if (turn < wide.size()) out.push_back(wide[turn]);
    const std::size_t end = std::min(narrow.size(), (turn + 1) * kNarrowForAWide);
    for (std::size_t i = turn * kNarrowForAWide; i < end; ++i) out.push_back(narrow[i]);
  }
  return out;
}

std::vector<FaultCandidate> second_faults(const Baseline& plain, const Baseline& faulted,
                                          const FaultCandidate& first, const FaultLimits& limits,
                                          const ProgressCallback& progress) {
  const FaultMoment& struck = *first.moment;
  const std::vector<const FaultMoment*> later = moments_after(struck, faulted, progress);
  const std::vector<Nanos> crashes =
      allowed_durations(limits, FaultKind::Crash, row_of(FaultKind::Crash).duration);
  std::vector<FaultCandidate> out;
  if (!crashes.empty()) out = crashes_of_the_struck(faulted, later, first, crashes.front());
  if (only_marks_the_disk(first)) return out;
  std::set<std::string> usual{""};
  for (std::size_t line = struck.line; line < plain.lines().size(); ++line) {
    for (const FaultMoment& one : plain.moments(line, progress)) usual.insert(event_class(one));
  }
  FaultLister unusual(faulted, limits);
  FaultLister meanwhile(faulted, limits);
  const Nanos until = struck.time + first.fault.choice.duration.value() + kAftermath.value();
  for (const FaultMoment* one : later) {
    if (!progress.lasts(0, 0)) return {};
    if (!usual.contains(event_class(*one))) {
      unusual.add_moment(*one);
    } else if (!one->event || (one->is_landmark() && one->time <= until)) {
      meanwhile.add_moment(*one);
    }
  }
  std::ranges::copy(unusual.in_turns(progress), std::back_inserter(out));
  out.resize(std::min(out.size(), kSecondFaults * 2 / 3));
  std::ranges::copy(meanwhile.in_turns(progress), std::back_inserter(out));
  out.resize(std::min(out.size(), kSecondFaults));
  return out;
}

std::size_t most_second_faults(const FaultCandidate& first) {
  return only_marks_the_disk(first) ? kCrashesOfTheStruck : kSecondFaults;
}

std::vector<FaultCandidate> alternatives(const Baseline& baseline, const FaultCandidate& found,
                                         std::size_t harmed_line, const FaultLimits& limits) {
  // Divisible by the usual numbers of targets and durations.
  constexpr std::size_t kWholeShare = 3600;
  std::vector<Nanos> liked{kMiddleFault + seconds(1).value(),
                           kUsualTimeout + kBeyondTimeout.value()};
  if (found.fault.choice.duration > liked.back()) liked.push_back(found.fault.choice.duration);
  if (const Nanos own = found.fault.choice.duration; own >= kBriefFault && own < kMiddleFault)
    liked.push_back(own);
  const sim::World& world =
      baseline.world_before(std::min(harmed_line + 1, baseline.lines().size()));
  std::vector<FaultCandidate> out;
  for (const FaultMoment* moment : moments_of_alternatives(baseline, *found.moment, harmed_line)) {
    for (const script::FaultRow& row : script::offered_faults()) {
      const std::vector<FaultTarget> targets = targets_of(row.kind, world);
      const std::set<Nanos> durations = durations_of_alternatives(row, liked, limits);
      const std::size_t cells = std::max<std::size_t>(targets.size() * durations.size(), 1);
      const auto weight = static_cast<std::uint32_t>(row.weight * kWholeShare / cells);
      for (const Nanos duration : durations) {
        for (const FaultTarget& target : targets)
          out.push_back({moment, {{row.kind, duration}, target}, weight});
      }
    }
  }
  return out;
}

}  // namespace orrery::outcomes
