#include "trace/fact_identity.h"

#include <algorithm>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::trace {

LastingFacts::LastingFacts(sim::Timeline timeline, std::vector<LabeledSteps> lines,
                           FactRecord& record)
    : timeline_(std::move(timeline)), lines_(std::move(lines)), record_(&record) {}

std::size_t LastingFacts::line_of(std::size_t step) const {
  const auto found = std::ranges::lower_bound(lines_, step, {}, &LabeledSteps::end);
  return std::min(static_cast<std::size_t>(found - lines_.begin()), lines_.size() - 1);
}

const LabeledSteps* LastingFacts::line_labeled(std::string_view label) const {
  const auto found = std::ranges::find(lines_, label, &LabeledSteps::label);
  return found == lines_.end() ? nullptr : &*found;
}

const FactRecord& LastingFacts::record_until(std::size_t position) {
  if (!std::exchange(is_record_checked_, true)) record_->keep_if_of(timeline_);
  record_->reach(timeline_, position);
  const std::vector<TracedRequest>& all = record_->requests().all();
  while (names_.size() <= all.size()) {
    const TracedRequest& one = all[names_.size() - 1];
    // A keep-alive that falls among the puts of a `repeat` must not change their names.
    const bool is_typed = holds_alternative<sim::Submit>(timeline_.action_before(one.first_step));
    const std::string start = text("{}.{}", lines_[line_of(one.first_step)].label,
                                   is_typed ? "" : text("c{}-", one.client));
    names_.push_back(start + std::to_string(++counts_[start]));
  }
  return *record_;
}

std::string LastingFacts::subject_with(const RecordedFact& fact, RequestNumber request) const {
  std::string out = fact.places;
  for (const RequestNumber no : {fact.watch, request}) {
    if (no != 0) out += (out.empty() ? "" : " ") + name_of(no);
  }
  return out;
}

std::vector<std::size_t> LastingFacts::steps_with(const narration::FactId& id, std::size_t begin,
                                                  std::size_t end) {
  const FactRecord& record = record_until(end);
  std::vector<std::size_t> out;
  for (std::size_t step = begin + 1; step <= end; ++step) {
    const RecordedFact& fact = record.at(step);
    if (fact.kind != id.kind) continue;
    const auto is_about = [&](RequestNumber no) { return subject_with(fact, no) == id.subject; };
    if (fact.requests.empty() ? is_about(0) : std::ranges::any_of(fact.requests, is_about))
      out.push_back(step);
  }
  return out;
}

narration::FactId LastingFacts::identify(std::size_t step) {
  const RecordedFact& fact = record_until(step).at(step);
  const LabeledSteps& line = lines_[line_of(step)];
  narration::FactId out{
      .line = line.label,
      .kind = fact.kind,
      .subject = subject_with(fact, fact.requests.empty() ? 0 : fact.requests.front())};
  out.occurrence = static_cast<std::uint32_t>(steps_with(out, line.begin, step).size());
  return out;
}

std::vector<std::size_t> LastingFacts::occurrences(const narration::FactId& id) {
  const LabeledSteps* line = line_labeled(id.line);
  return line == nullptr ? std::vector<std::size_t>() : steps_with(id, line->begin, line->end);
}

std::optional<std::size_t> LastingFacts::find(const narration::FactId& id, std::size_t until) {
  const std::vector<std::size_t> own = occurrences(id);
  if (id.occurrence <= own.size() && own[id.occurrence - 1] <= until) return own[id.occurrence - 1];
  const bool is_of_request = id.subject.contains('.');
  if (!is_of_request || id.occurrence > 1 || lines_.empty()) return std::nullopt;
  const std::vector<std::size_t> all = steps_with(id, 0, std::min(until, lines_.back().end));
  return all.size() == 1 ? std::optional(all.front()) : std::nullopt;
}

std::string to_text(const narration::FactId& id) {
  return text("{}{}{}@{}", id.kind, id.subject.empty() ? "" : text("({})", id.subject),
              id.occurrence == 1 ? "" : text("#{}", id.occurrence), id.line);
}

std::optional<narration::FactId> parse_fact_id(std::string_view text, std::string_view own_line) {
  const auto take_after = [&](char sign) -> std::optional<std::string_view> {
    const std::size_t at = text.rfind(sign);
    if (at == std::string_view::npos) return std::nullopt;
    return std::exchange(text, text.substr(0, at)).substr(at + 1);
  };
  const std::string_view line = take_after('@').value_or(own_line);
  const auto occurrence = whole_number<std::uint32_t>(take_after('#').value_or("1"));
  const std::string_view subject = take_after('(').value_or(")");
  const bool is_label = whole_number(line.substr(line.starts_with('^') ? 1 : 0)).has_value();
  if (!is_label || occurrence.value_or(0) == 0 || !subject.ends_with(')') || text.empty())
    return std::nullopt;
  return narration::FactId{.line = std::string(line),
                           .kind = text,
                           .subject = std::string(subject.substr(0, subject.size() - 1)),
                           .occurrence = *occurrence};
}

std::string with_line_labels(std::string_view text,
                             const std::function<std::string(std::string_view)>& label_for) {
  std::string out;
  while (!text.empty()) {
    const std::size_t length = std::min(text.find_first_not_of("^0123456789"), text.size());
    if (length > 0) out += label_for(text.substr(0, length));
    const std::size_t next = std::min(text.find_first_of("@( ", length), text.size() - 1) + 1;
    out += text.substr(length, next - length);
    text.remove_prefix(next);
  }
  return out;
}

}  // namespace orrery::trace
