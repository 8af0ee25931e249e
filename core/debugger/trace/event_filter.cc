#include "trace/event_filter.h"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::trace {
namespace {

using FilterTerm = EventFilter::Term;
using TermType = FilterTerm::Type;

struct FilterWord {
  std::string text;
  bool is_quoted = false;
};

char folded(char letter) {
  return letter >= 'A' && letter <= 'Z' ? static_cast<char>(letter - 'A' + 'a') : letter;
}

std::string folded(std::string text) {
  for (char& letter : text) letter = folded(letter);
  return text;
}

// `query` is in lower case.
bool contains_folded(std::string_view line, std::string_view query) {
  return query.empty() ||
         !std::ranges::search(line, query, {}, [](char letter) { return folded(letter); }).empty();
}

Result<std::vector<FilterWord>> filter_tokens(std::string_view line) {
  std::vector<FilterWord> out;
  while (true) {
    line.remove_prefix(std::min(line.find_first_not_of(" \t"), line.size()));
    if (line.empty()) return out;
    const bool is_quoted = line.front() == '"';
    if (is_quoted) line.remove_prefix(1);
    const std::size_t end = line.find_first_of(is_quoted ? "\"" : " \t");
    if (is_quoted && end == std::string_view::npos) {
      return fail(Errc::Syntax, text("expected a closing quote after {}", excerpt(line)));
    }
    out.push_back({.text = std::string(line.substr(0, end)), .is_quoted = is_quoted});
    line.remove_prefix(end == std::string_view::npos ? line.size() : end + 1);
  }
}

std::optional<server::Address> party_named(std::string_view word) {
  if (!word.starts_with('n') && !word.starts_with('c')) return std::nullopt;
  const std::uint32_t no = whole_number<std::uint32_t>(word.substr(1)).value_or(0);
  if (no == 0) return std::nullopt;
  return word.front() == 'n' ? server::member_address(no) : server::client_address(no);
}

FilterTerm term_of_word(const FilterWord& word) {
  const std::string plain = folded(word.text);
  if (word.is_quoted) return {.text = plain};
  const auto is = [&](std::string_view name) {
    return plain == name || plain == text("{}s", name);
  };
  for (std::uint64_t kind = 0; kind <= static_cast<std::uint64_t>(EventKind::Step); ++kind) {
    if (is(to_text(static_cast<EventKind>(kind)))) return {.type = TermType::Kind, .number = kind};
  }
  if (is("error")) return {.type = TermType::Failed};
  if (plain == "waiting") return {.type = TermType::Waiting};
  if (const auto party = party_named(plain)) return {.type = TermType::Party, .party = *party};
  if (const RequestNumber no = request_number(plain))
    return {.type = TermType::Request, .number = no};
  return {.text = plain};
}

struct FieldWord {
  std::string_view name;
  TermType type;
  std::string_view example;
};

constexpr auto kFieldNames = std::to_array<FieldWord>({
    {"member", TermType::Party, "n1"},
    {"client", TermType::Party, "c1"},
    {"user", TermType::User, "alice"},
    {"key", TermType::Key, "/jobs/*"},
    {"entry", TermType::Entry, "58"},
});

Result<FilterTerm> term_of_field(const FieldWord& field, const FilterWord* value) {
  if (value != nullptr) {
    const auto party = party_named(value->text);
    const auto number = whole_number(value->text);
    bool fits = true;
    if (field.type == TermType::Party) fits = party.has_value();
    if (field.type == TermType::Entry) fits = number.value_or(0) != 0;
    if (fits) {
      return FilterTerm{.type = field.type,
                        .number = number.value_or(0),
                        .party = party.value_or(server::Address{}),
                        .text = value->text};
    }
  }
  return fail(Errc::Syntax, text("expected a value after `{0}`, as in `{0} {1}`; to find the word "
                                 "itself, write \"{0}\"",
                                 field.name, field.example));
}

using FilterWordIterator = std::vector<FilterWord>::const_iterator;

// Leaves `word` at the term's last word.
Result<FilterTerm> take_term(FilterWordIterator& word, FilterWordIterator end) {
  const auto field = std::ranges::find(kFieldNames, folded(word->text), &FieldWord::name);
  if (word->is_quoted || field == kFieldNames.end()) return term_of_word(*word);
  return term_of_field(*field, ++word == end ? nullptr : &*word);
}

bool fits_pattern(std::string_view key, std::string_view pattern) {
  const std::size_t star = pattern.find('*');
  if (star == std::string_view::npos) return key == pattern;
  if (!key.starts_with(pattern.substr(0, star))) return false;
  key.remove_prefix(star);
  pattern.remove_prefix(star + 1);
  for (std::size_t next = pattern.find('*'); next != std::string_view::npos;
       next = pattern.find('*')) {
    const std::size_t found = key.find(pattern.substr(0, next));
    if (found == std::string_view::npos) return false;
    key.remove_prefix(found + next);
    pattern.remove_prefix(next + 1);
  }
  return key.ends_with(pattern);
}

// A range also matches a plain key that lies in it.
bool touches_key(const KeyRange& keys, std::string_view pattern) {
  if (fits_pattern(keys.key.view(), pattern)) return true;
  const BytesView end = keys.range_end.view();
  if (end.empty() || pattern.contains('*')) return false;
  return keys.key.view() <= pattern && (end == BytesView("\0", 1) || pattern < end);
}

bool holds_for_request(const FilterTerm& term, const TracedRequest& request, std::size_t position) {
  const RequestOutcome outcome = request.outcome_at(position);
  switch (term.type) {
    case TermType::Failed:
      return outcome == RequestOutcome::Error || outcome == RequestOutcome::TimedOut;
    case TermType::Waiting: return outcome == RequestOutcome::Waiting;
    case TermType::Request: return request.no == term.number;
    case TermType::User: return request.user_at(position) == term.text;
    case TermType::Entry: return request.entry_at(position) == Index(term.number);
    case TermType::Key:
      return std::ranges::any_of(
          request.keys, [&](const KeyRange& keys) { return touches_key(keys, term.text); });
    case TermType::Text:
      return contains_folded(request.text, term.text) ||
             contains_folded(request.user_at(position), term.text) ||
             contains_folded(request.result_at(position), term.text);
    case TermType::Kind:
    case TermType::Party: break;
  }
  return false;
}

// A step that works on a batch is an event of every request in it.
bool has_milestone_at(const TracedRequest& request, std::size_t step) {
  return std::ranges::any_of(request.attempts, [&](const RpcAttempt& attempt) {
    return std::ranges::binary_search(attempt.milestones, step, {}, &Milestone::step);
  });
}

// requires: it is no text that is sought in a step
bool holds_for_event(const FilterTerm& term, const TraceEvent& event, const RequestLog& requests,
                     std::size_t position) {
  const bool is_request = event.kind == EventKind::Request;
  if (term.type == TermType::Kind) return event.kind == static_cast<EventKind>(term.number);
  if (term.type == TermType::Party) return event.at == term.party || event.from == term.party;
  if (term.type == TermType::Request && !is_request && term.number <= requests.all().size() &&
      has_milestone_at(requests.at(static_cast<RequestNumber>(term.number)), event.step))
    return true;
  const bool is_outcome = term.type == TermType::Failed || term.type == TermType::Waiting;
  if (event.request == 0 || (is_outcome && !is_request)) return false;
  return holds_for_request(term, requests.at(event.request), position);
}

}  // namespace

Result<EventFilter> EventFilter::parse(std::string_view line) {
  const auto words = filter_tokens(line);
  if (!words) return fail(words.error());
  EventFilter out;
  out.alternatives_.emplace_back();
  bool is_negated = false;
  std::string open;  // the operator that still lacks its right side
  for (auto word = words->begin(); word != words->end(); ++word) {
    const std::string keyword = word->is_quoted ? std::string() : folded(word->text);
    if (keyword == "not") {
      is_negated = !is_negated;
      open = keyword;
      continue;
    }
    if (keyword == "and" || keyword == "or") {
      if (!open.empty() || out.alternatives_.back().empty()) {
        return fail(Errc::Syntax, text("expected a term before `{}`", keyword));
      }
      if (keyword == "or") out.alternatives_.emplace_back();
      open = keyword;
      continue;
    }
    Result<Term> term = take_term(word, words->end());
    if (!term) return fail(term.error());
    term->is_negated = std::exchange(is_negated, false);
    out.alternatives_.back().push_back(std::move(*term));
    open.clear();
  }
  if (!open.empty()) return fail(Errc::Syntax, text("expected a term after `{}`", open));
  return out;
}

std::vector<std::size_t> EventFilter::matches(const EventIndex& index, std::size_t position,
                                              std::size_t first) const {
  const EventList& events = index.events();
  std::map<const Term*, EventList::TextSearch> searches;
  std::vector<std::size_t> out;
  for (std::size_t place = first, count = index.count(position); place < count; ++place) {
    const TraceEvent event = events.outline(place);
    const auto holds = [&](const Term& term) {
      if (term.type != TermType::Text || event.kind == EventKind::Request)
        return holds_for_event(term, event, index.requests(), position) != term.is_negated;
      auto& search = searches.try_emplace(&term, events, term.text).first->second;
      return search.finds(place) != term.is_negated;
    };
    const auto all_hold = [&](const std::vector<Term>& all) {
      return std::ranges::all_of(all, holds);
    };
    if (std::ranges::any_of(alternatives_, all_hold)) out.push_back(place);
  }
  return out;
}

bool EventFilter::is_by_kind() const {
  return std::ranges::all_of(alternatives_, [](const std::vector<Term>& terms) {
    return std::ranges::count(terms, Term::Type::Kind, &Term::type) == std::ssize(terms);
  });
}

}  // namespace orrery::trace
