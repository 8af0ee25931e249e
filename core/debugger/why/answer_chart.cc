#include "why/answer_chart.h"

#include <algorithm>

#include "base/text.h"
#include "narration/key_and_entry_format.h"

namespace orrery::explain {
namespace {

constexpr std::int64_t kWholeSpan = 1'000'000;

// `time` as a part of kWholeSpan. requires: 0 <= time <= span, and span > 0
std::int64_t part_of_span(std::int64_t time, std::int64_t span) {
  const std::int64_t unit = (span / seconds(1).value()) + 1;  // or a span of hours would overflow
  return time / unit * kWholeSpan / (span / unit);
}

std::int64_t whole_root(std::int64_t number) {
  std::int64_t out = 0;
  while ((out + 1) * (out + 1) <= number) ++out;
  return out;
}

// A story's last row can have a later time than its fact.
Nanos time_of_fact(const WhyLink& link) {
  return link.fact.id.kind.empty() ? link.time : link.fact.time;
}

void add_party(DrawnRun& run, const server::Address& party) {
  if (std::ranges::contains(run.parties, party)) return;
  run.parties.push_back(party);
  std::ranges::sort(run.parties, {}, [](const server::Address& one) {
    return std::pair(one.kind != server::Address::Kind::Client, one.no);
  });
}

void add_drawn_fact(DrawnRun& run, const WhyLink& link, std::optional<std::size_t> index) {
  const auto is_it = [&](const DrawnFact& one) {
    return !link.fact.id.kind.empty() && one.link->fact == link.fact;
  };
  const server::Address place = place_of_fact(link);
  if (place.no == 0 || std::ranges::any_of(run.facts, is_it)) return;
  run.facts.push_back({&link, index});
  add_party(run, place);
  if (const auto message = message_of_fact(link)) {
    add_party(run, message->first);
    add_party(run, message->second);
  }
}

}  // namespace

std::vector<DrawnRun> runs_to_draw(const WhyAnswer& answer, std::size_t story) {
  constexpr std::size_t kLeastFacts = 3;
  std::vector<DrawnRun> out{{.title = "This run", .roles = answer.roles}};
  for (std::size_t i = 0; i < answer.links.size(); ++i) add_drawn_fact(out[0], answer.links[i], i);
  for (const WhyLink& link : answer.details) {
    if (!link.is_of_state && link.step <= answer.question.position)
      add_drawn_fact(out[0], link, {});
  }
  if (out[0].facts.size() < kLeastFacts) return {};
  if (answer.stories.empty()) return out;
  const Story& shown = answer.stories[story];
  out[0].result = &*shown.rows.back().here;
  DrawnRun other{
      .title = shown.other.title, .result = &*shown.rows.back().there, .roles = shown.other_roles};
  for (const WhyLink& link : shown.other_facts) {
    if (!link.is_of_state || link.fact.until != Nanos(0)) add_drawn_fact(other, link, {});
  }
  if (!other.facts.empty()) out.push_back(std::move(other));
  return out;
}

// The fact of a condition has no place, but the thing behind it does.
server::Address place_of_fact(const WhyLink& link) {
  if (link.fact.at.no != 0) return link.fact.at;
  if (!link.about.members.empty()) return server::member_address(link.about.members.front());
  return server::client_address(link.about.client);
}

std::optional<std::pair<server::Address, server::Address>> message_of_fact(const WhyLink& link) {
  const narration::Fact& fact = link.fact;
  if (fact.at.no == 0 || fact.to.no == 0 || fact.at == fact.to || link.is_of_state)
    return std::nullopt;
  if (link.group == FactGroup::Sent || link.group == FactGroup::Resumed ||
      link.group == FactGroup::Stuck)
    return std::pair(fact.at, fact.to);
  if (link.group == FactGroup::Deposed || link.group == FactGroup::Result)
    return std::pair(fact.to, fact.at);
  return std::nullopt;
}

std::string label_of_fact(const WhyLink& link) {
  if (const narration::Operand* command = link.fact.find("command"))
    return narration::cut(command->text, 32);
  const narration::Operand* time = link.fact.find("time");
  const bool is_wait =
      link.group == FactGroup::Stuck && link.fact.until != Nanos(0) && time != nullptr;
  return is_wait ? text("{}, {}", link.label, narration::time_text(Nanos(time->number)))
                 : link.label;
}

FactAxis::FactAxis(const std::vector<DrawnRun>& runs, MarkWidths widths, std::int64_t left,
                   std::int64_t right)
    : right_(right) {
  // Until they are spread out, the places hold the widths of their marks.
  Nanos last;
  for (const DrawnRun& run : runs) {
    std::map<std::pair<std::size_t, server::Address>, std::size_t> turns;
    for (const DrawnFact& one : run.facts) {
      const std::size_t turn = turns[{one.link->step, place_of_fact(*one.link)}]++;
      moments_[one.link] = {time_of_fact(*one.link), one.link->step, turn};
      std::int64_t& width = places_[moments_[one.link]];
      width = std::max(width, one.index ? widths.numbered : widths.plain);
      last = std::max(last, time_of_fact(*one.link));
    }
  }
  for (const DrawnRun& run : runs) {
    for (const DrawnFact& one : run.facts) {
      const Nanos until = one.link->fact.until;
      if (until != Nanos(0) && until <= last && !has(until)) places_[{until, 0}];
    }
  }
  spread(left);
}

std::int64_t FactAxis::x_of(Nanos time) const {
  const auto found = places_.lower_bound({time, 0});
  return found == places_.end() ? right_ : found->second;
}

std::int64_t FactAxis::x_of(const MemberRole& change) const {
  const auto next = places_.lower_bound({change.time, change.step});
  if (next == places_.end()) return right_;
  if (next == places_.begin() || next->first == FactMoment{change.time, change.step})
    return next->second;
  const auto& [before, left] = *std::prev(next);
  const std::int64_t span = next->first.time - before.time;
  const std::int64_t part =
      span == 0 ? kWholeSpan / 2 : part_of_span(change.time - before.time, span);
  return left + ((next->second - left) * part / kWholeSpan);
}

std::vector<std::pair<std::int64_t, std::string>> FactAxis::ticks() const {
  const Nanos shown(places_.rbegin()->first.time - places_.begin()->first.time);
  std::vector<std::pair<std::int64_t, std::string>> out;
  out.reserve(places_.size());
  for (const auto& [moment, x] : places_) out.emplace_back(x, seconds_text(moment.time, shown));
  return out;
}

// The marks get their widths first. The gaps share the rest, each by the root of its time.
void FactAxis::spread(std::int64_t left) {
  constexpr std::int64_t kLeastGap = 80;  // the whole span has 1,000
  const std::int64_t span =
      std::max<std::int64_t>(1, places_.rbegin()->first.time - places_.begin()->first.time);
  std::vector<std::int64_t> gaps_before;
  std::int64_t gaps = 0;
  std::int64_t marks = 0;
  Nanos before = places_.begin()->first.time;
  for (const auto& [moment, width] : places_) {
    if (!gaps_before.empty())
      gaps += kLeastGap + whole_root(part_of_span(moment.time - before, span));
    gaps_before.push_back(gaps);
    marks += width;
    before = moment.time;
  }
  const std::int64_t for_marks = std::min(marks, (right_ - left) * 4 / 5);
  const std::int64_t for_gaps = right_ - left - for_marks;
  std::int64_t marks_before = 0;
  for (auto gap = gaps_before.begin(); auto& [moment, place] : places_) {
    const std::int64_t middle = marks_before + (place / 2);
    marks_before += place;
    place = left + (middle * for_marks / marks) + (*gap++ * for_gaps / (gaps + kLeastGap));
  }
}

bool FactAxis::has(Nanos time) const {
  const auto found = places_.lower_bound({time, 0});
  return found != places_.end() && found->first.time == time;
}

std::string seconds_text(Nanos time, Nanos shown) {
  const std::int64_t millis = time.value() / 1'000'000;
  return shown < seconds(1) ? text("{}.{:03} s", millis / 1'000, millis % 1'000)
                            : text("{}.{} s", millis / 1'000, millis % 1'000 / 100);
}

}  // namespace orrery::explain
