#include "search/outcomes/find_account.h"

#include <algorithm>
#include <set>
#include <utility>

#include "base/text.h"
#include "script/console/debugger/question_reading.h"
#include "script/console/show/known_messages.h"
#include "script/console/show/server_log.h"
#include "why/why_job.h"

namespace orrery::outcomes {
namespace {

constexpr std::size_t kMaxTellingMessages = 3;

Result<explain::WhyTopic> topic_of_result(const result::ClientResult& got,
                                          const script::Interpreter& run) {
  using enum result::ClientResult::Kind;
  if (got.work.kind == result::StartedWork::Kind::Call) {
    const explain::RequestTopic request{got.work.client, got.work.call};
    const bool is_only_late = got.kind == Ok && got.latency >= result::kNotableDelay;
    return is_only_late ? explain::WhyTopic(explain::SlowRequestTopic{request}) : request;
  }
  if (got.kind == TwoHolders) return explain::LockTopic{got.work.name, true};
  return explain::parse_topic(
      script::indexed_run(run),
      text("{}{}", got.kind == RepeatedEvent ? "repeated-event " : "", quoted(got.work.name)));
}

// The symptom, or else the nearest thing that the faults have changed.
Result<explain::WhyTopic> topic_of_find(const Find& find, const UserReport& report,
                                        const scenario::LinePlayer& faulted,
                                        const scenario::LinePlayer& control) {
  if (find.subject) return topic_of_result(find.trial.results[*find.subject].client, faulted.run());
  if (!find.trial.broken.empty())
    return explain::ViolationTopic{find.trial.broken.front().invariant};
  if (faulted.witness().elections().size() > control.witness().elections().size())
    return explain::ElectionTopic{};
  if (!report.goal || report.goal->kind != Goal::Kind::Condition) return fail(Errc::NotFound);
  const auto read = script::read_question(faulted.run(), report.goal->text);
  if (!read || !read->is_sure()) return fail(Errc::NotFound);
  return read->all.front().topic;
}

// The search has tested the faults against its control already, so Why? needs no replays of its own.
void add_facts(const explain::WhyTopic& topic, const sim::Timeline& timeline, FindAccount& out,
               const ProgressCallback& progress) {
  auto question = explain::ask_why(timeline, topic, progress);
  if (!question) return;
  explain::UntestedAnswer& answer = question->found;
  out.why = std::move(answer.sentence);
  for (explain::WhyLink& link : answer.links)
    out.facts.push_back({std::string(link.fact.id.kind), link.time, std::move(link.sentence)});
  std::ranges::stable_sort(out.facts, {}, &FindFact::time);
}

// A member and a message, without its values.
using LoggedPattern = std::pair<std::uint32_t, std::string>;

// Each once, in the order in which they first appear.
std::vector<LoggedPattern> logged_patterns(const sim::Timeline& timeline) {
  std::set<LoggedPattern> seen;
  std::vector<LoggedPattern> out;
  for (const script::ServerLogLine& line : script::ServerLog().lines(timeline, 0)) {
    const std::string general = script::without_values(line.text);
    if (!seen.emplace(line.member, general).second) continue;
    const std::string known = script::message_within(script::MessageKind::Log, line.text);
    LoggedPattern one{line.member, known.empty() ? general : known};
    if (!std::ranges::contains(out, one)) out.push_back(std::move(one));
  }
  return out;
}

std::vector<TellingMessage> telling_messages(const sim::Timeline& faulted,
                                             const sim::Timeline& control, std::uint32_t struck) {
  const std::vector<LoggedPattern> usual = logged_patterns(control);
  std::vector<TellingMessage> out;
  for (const LoggedPattern& one : logged_patterns(faulted)) {
    if (std::ranges::contains(usual, one)) continue;
    auto known = std::ranges::find(out, one.second, &TellingMessage::pattern);
    if (known == out.end()) known = out.insert(known, {one.second, {}});
    known->members.insert(std::ranges::lower_bound(known->members, one.first), one.first);
  }
  // The others notice a crash and a partition alike, so the member's own first message tells the most.
  const auto own = std::ranges::find_if(
      out, [&](const TellingMessage& one) { return std::ranges::contains(one.members, struck); });
  if (own != out.end()) std::rotate(out.begin(), own, own + 1);
  out.resize(std::min(out.size(), kMaxTellingMessages));
  return out;
}

}  // namespace

std::optional<FindAccount> account_of(const Find& find, const Baseline& baseline,
                                      const UserReport& report, const ProgressCallback& progress) {
  scenario::LinePlayer faulted(baseline.config(), scenario::LinePlayer::Use::Shown);
  scenario::LinePlayer control(baseline.config(), scenario::LinePlayer::Use::Trial);
  scenario::UserLines with_faults = baseline.lines_with(find.commands(), find.waits);
  scenario::UserLines without = baseline.lines_with({}, find.waits);
  if (!faulted.play_all(with_faults, progress) || !control.play_all(without, progress))
    return std::nullopt;
  FindAccount out;
  const sim::Timeline& timeline = faulted.run().timeline();
  if (const auto topic = topic_of_find(find, report, faulted, control))
    add_facts(*topic, timeline, out, progress);
  out.messages = telling_messages(timeline, control.run().timeline(),
                                  find.faults.back().fault.target.member());
  return progress.lasts(0, 0) ? std::optional(std::move(out)) : std::nullopt;
}

}  // namespace orrery::outcomes
