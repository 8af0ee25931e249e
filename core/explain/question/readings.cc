// A question scores for each term of the user's words that it has, and for being notable. Reports name the thing first
// and the circumstances later ("watch misses events after a leader change"), so the circumstances count half.
#include "explain/question/readings.h"

#include <algorithm>
#include <set>
#include <utility>

#include "base/strings/search_terms.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "explain/question/askable.h"
#include "explain/question/question.h"
#include "explain/question/world_facts.h"
#include "sim/world_lookups.h"

namespace orrery::explain {
namespace {

constexpr int kNameScore = 12;
constexpr int kOwnNameScore = 3;  // "k" is the key itself, more than a request for it
constexpr int kSubjectScore = 8;
constexpr int kSymptomScore = 6;
constexpr int kRelatedScore = 2;
constexpr int kWholeErrorScore = 12;
constexpr int kOtherSubjectScore = -8;
constexpr int kNotabilityScore = 2;  // for each level
// One related word is not enough.
constexpr int kLeastScore = 3;
// A pasted log can be of any length, and its error comes early.
constexpr std::size_t kMaxTypedBytes = 4'000;
constexpr std::size_t kMaxNames = 32;

// "t" is what lower_case_words() leaves of "n't".
constexpr std::string_view kDenials =
    "not no never cannot cant doesnt dont didnt isnt wont t unable without";
constexpr std::string_view kCircumstances =
    "after when while during if because once since upon despite although though with on under due";
// What comes before one of these is the circumstance.
constexpr std::string_view kConsequences =
    "cause causes caused causing leads results makes triggers";
// A word after one of these may be a key, however common it is.
constexpr std::string_view kKeyMarkers = "key put get del watch of for";

bool is_listed(std::string_view list, std::string_view word) {
  return std::ranges::count(split_fields(list), word) > 0;
}

// -- the user's words

struct TypedTerm {
  std::string term;
  bool is_denied = false;
  bool is_circumstance = false;
};

// Adds the terms of words that hold no denial. A denial before them reaches the first two: "not get events".
void add_phrase(std::vector<TypedTerm>& out, std::string& phrase, bool is_denied,
                bool is_circumstance) {
  std::size_t count = 0;
  for (std::string& term : search_terms(std::exchange(phrase, "")))
    out.push_back({std::move(term), is_denied && count++ < 2, is_circumstance});
}

void mark_as_circumstance(std::vector<TypedTerm>& terms, std::size_t first) {
  for (std::size_t at = first; at < terms.size(); ++at) terms[at].is_circumstance = true;
}

void add_clause(std::vector<TypedTerm>& out, std::string_view clause) {
  const std::size_t first = out.size();
  const std::vector<std::string> words = lower_case_words(clause);
  std::string phrase;
  bool is_denied = false;
  bool is_circumstance = false;
  for (std::size_t i = 0; i < words.size(); ++i) {
    const std::string& word = words[i];
    const std::string_view next = i + 1 < words.size() ? std::string_view(words[i + 1]) : "";
    const bool is_failure_to = word.starts_with("fail") && next == "to";
    const bool denies = is_failure_to || is_listed(kDenials, word);
    const bool has_cause = is_listed(kCircumstances, word) || (word == "caused" && next == "by");
    const bool has_effect = !has_cause && is_listed(kConsequences, word);
    if (is_failure_to || !(denies || has_cause || has_effect)) phrase += " " + word;
    // The search drops this word as too common.
    if (word == "still") out.push_back({word, false, is_circumstance});
    if (!denies && !has_cause && !has_effect) continue;
    add_phrase(out, phrase, std::exchange(is_denied, denies), is_circumstance);
    if (has_effect) mark_as_circumstance(out, first);
    is_circumstance = has_cause || (is_circumstance && !has_effect);
  }
  add_phrase(out, phrase, is_denied, is_circumstance);
}

std::vector<TypedTerm> typed_terms(std::string_view words) {
  std::vector<TypedTerm> all;
  for (const std::string_view clause : split_fields(words, ",;:?!\n")) add_clause(all, clause);
  const bool has_main_clause = !std::ranges::all_of(all, &TypedTerm::is_circumstance);
  std::ranges::stable_partition(all, [](const TypedTerm& one) { return !one.is_circumstance; });
  std::vector<TypedTerm> out;
  for (TypedTerm& one : all) {
    one.is_circumstance = one.is_circumstance && has_main_clause;
    if (std::ranges::count(out, one.term, &TypedTerm::term) == 0) out.push_back(std::move(one));
  }
  return out;
}

// -- the questions' words

using TermSet = std::set<std::string, std::less<>>;

// A denied symptom keeps its "!".
TermSet terms_of_list(std::string_view list) {
  TermSet out;
  for (const std::string_view word : split_fields(list)) {
    if (word == "still") out.emplace(word);
    for (const std::string& term : search_terms(word))
      out.insert(word.starts_with('!') ? "!" + term : term);
  }
  return out;
}

struct CueTerms {
  TermSet subjects;
  TermSet symptoms;
  TermSet related;
};

const std::vector<CueTerms>& cue_terms() {
  static const std::vector<CueTerms> terms = [] {
    std::vector<CueTerms> out;
    out.reserve(cue_table().size());
    for (const CueWords& row : cue_table()) {
      out.push_back(
          {terms_of_list(row.subjects), terms_of_list(row.symptoms), terms_of_list(row.related)});
    }
    return out;
  }();
  return terms;
}

int score_of_term(const CueTerms& cue, const TypedTerm& typed) {
  const std::string denied = "!" + typed.term;
  const bool is_symptom = cue.symptoms.contains(typed.is_denied ? denied : typed.term);
  if (cue.subjects.contains(typed.term)) return kSubjectScore;
  if (is_symptom) return kSymptomScore;
  return cue.related.contains(typed.term) || cue.symptoms.contains(typed.term) ||
                 cue.symptoms.contains(denied)
             ? kRelatedScore
             : 0;
}

// The words that may name a key, a member, a client, a watch or a lease.
Names names_in(std::string_view words) {
  Names out;
  std::string_view previous;
  for (const std::string_view word : split_fields(words)) {
    const std::size_t begin = word.find_first_not_of("\"'`(");
    const std::size_t end = word.find_last_not_of("\"'`),.:;?!");
    if (begin == std::string_view::npos || end == std::string_view::npos || end < begin) continue;
    std::string_view name = word.substr(begin, end + 1 - begin);
    if (name.ends_with("'s")) name.remove_suffix(2);
    const bool is_marked = begin > 0 || is_listed(kKeyMarkers, previous);
    const bool is_english =
        std::ranges::all_of(name, [](char c) { return c >= 'a' && c <= 'z'; }) &&
        (search_terms(name).empty() || is_question_word(name));
    if ((is_marked || !is_english) && !name.empty() && out.size() < kMaxNames)
      out.emplace_back(name);
    previous = word;
  }
  return out;
}

struct WordScore {
  int points = 0;
  bool is_specific = false;  // the words fit more than the question's subject
};

// How many of the error's terms were typed. One word of a longer error is a coincidence, and counts as none.
std::size_t terms_of_error(const std::vector<TypedTerm>& error,
                           const std::vector<TypedTerm>& typed) {
  const auto count =
      static_cast<std::size_t>(std::ranges::count_if(error, [&](const TypedTerm& own) {
        return std::ranges::any_of(typed, [&](const TypedTerm& one) {
          return one.term == own.term && (one.is_denied || !own.is_denied || error.size() > 1);
        });
      }));
  return count >= 2 || count == error.size() ? count : 0;
}

WordScore score_of_names(const Askable& question, const Names& names) {
  const WhyTopic& topic = question.topic;
  const bool is_of_thing = holds_alternative<KeyTopic>(topic) ||
                           holds_alternative<MemberStateTopic>(topic) ||
                           holds_alternative<LeaseTopic>(topic);
  WordScore out;
  for (const std::string& name : names) {
    if (std::ranges::count(question.names, name) == 0) continue;
    out.points += kNameScore + (is_of_thing && name == question.names.front() ? kOwnNameScore : 0);
    out.is_specific = is_of_thing;
  }
  return out;
}

// A second word for the thing says little more, unless it is denied: "no leader is elected".
int score_of_subject(bool is_repeated, bool is_denial) {
  return (is_repeated ? kSubjectScore / 2 : kSubjectScore) + (is_denial ? kSymptomScore : 0);
}

WordScore score_of_words(const Askable& question, const std::vector<TypedTerm>& typed,
                         const Names& names) {
  // Nothing but a lease has a TTL or is renewed.
  static const TermSet distinct = terms_of_list(
      text("{} {}", kDistinctSubjects, cue_table()[static_cast<std::size_t>(Cue::Lease)].subjects));
  const CueTerms own{.subjects = terms_of_list(question.subject), .symptoms = {}, .related = {}};
  const std::vector<TypedTerm> error = typed_terms(question.error);
  const std::size_t of_error = terms_of_error(error, typed);
  WordScore out = score_of_names(question, names);
  bool has_subject = false;
  bool lacks_subject = false;
  for (const TypedTerm& one : typed) {
    int best = score_of_term(own, one);
    bool is_denial = false;
    for (const Cue cue : question.cues) {
      const CueTerms& terms = cue_terms()[static_cast<std::size_t>(cue)];
      best = std::max(best, score_of_term(terms, one));
      is_denial |= one.is_denied && terms.symptoms.contains("!" + one.term);
    }
    out.is_specific |= best == kSymptomScore || is_denial;
    if (best == kSubjectScore) best = score_of_subject(std::exchange(has_subject, true), is_denial);
    if (of_error > 0 && std::ranges::count(error, one.term, &TypedTerm::term) > 0)
      best = std::max(best, kSymptomScore);
    lacks_subject |= best == 0 && !one.is_circumstance && distinct.contains(one.term);
    out.points += one.is_circumstance ? best / 2 : best;
  }
  if (of_error > 0 && 3 * of_error >= 2 * error.size()) out.points += kWholeErrorScore;
  if (lacks_subject) out.points += kOtherSubjectScore;
  return out;
}

// -- ranking

Askables askable_in(const sim::Timeline& timeline, const Names& names) {
  const sim::World& world = timeline.world();
  Askables out{{.topic = ViolationTopic{},
                .text = "Why was an invariant violated?",
                .notability = Notability::Harmful,
                .cues = {Cue::Violation},
                .when = world.now()}};
  add_request_questions(out, timeline, names, nullptr);
  add_watch_questions(out, world, names, nullptr);
  add_leader_questions(out, world);
  add_lease_questions(out, world, names, nullptr);
  add_key_questions(out, world, names, nullptr);
  add_entry_question(out, world, {});
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) add_member_questions(out, world, no);
  return out;
}

Reading reading_of(const Askable& question, const sim::World& world) {
  return {question.topic, question.text, "why " + to_text(question.topic, world)};
}

struct ScoredQuestion {
  const Askable* question = nullptr;  // not state: points into the caller's list
  int score = 0;
  bool is_worth_offering = true;  // as another reading
};

// People ask about what went wrong, so an unwanted outcome goes before an ordinary one that fits little better.
void prefer_unwanted(std::vector<ScoredQuestion>& ranked) {
  if (ranked.empty() || ranked.front().question->notability != Notability::Ordinary) return;
  const auto unwanted = std::ranges::find_if(ranked, [](const ScoredQuestion& one) {
    return one.question->notability >= Notability::Unwanted &&
           !holds_alternative<ViolationTopic>(one.question->topic);
  });
  if (unwanted != ranked.end() && 4 * unwanted->score >= 3 * ranked.front().score)
    std::rotate(ranked.begin(), unwanted, unwanted + 1);
}

// The same question about another member or call is no other reading.
std::vector<Reading> best_readings(std::vector<ScoredQuestion> scored, const sim::World& world,
                                   const ViolationCheck& has_violation) {
  std::ranges::stable_sort(scored, std::ranges::greater(), [](const ScoredQuestion& one) {
    return std::pair(one.score, one.question->when);
  });
  prefer_unwanted(scored);
  std::vector<Reading> out;
  std::set<std::pair<std::size_t, std::vector<Cue>>> kinds;
  int best = 0;
  for (const auto& [question, score, is_worth_offering] : scored) {
    if (out.size() == kMaxReadings || 2 * score < best) break;
    if (!out.empty() && !is_worth_offering) continue;
    if (!kinds.emplace(question->topic.index(), question->cues).second) continue;
    if (holds_alternative<ViolationTopic>(question->topic) && !(has_violation && has_violation()))
      continue;
    best = std::max(best, score);
    out.push_back(reading_of(*question, world));
  }
  return out;
}

bool has_received_key(const sim::World& world, const MissedEventTopic& topic) {
  const client::Watch* watch =
      sim::find_client(world, topic.watch.client)->watches().find(topic.watch.watch);
  if (first_missing_event(world, *watch)) return false;
  for (const rpc::WatchResponse& response : watch->responses) {
    for (const mvccpb::Event& event : response.events) {
      if (event.kv.key.view() == topic.key) return true;
    }
  }
  return false;
}

// The lease of a key, and the watches that may lack its events.
void add_questions_near_key(Askables& out, const sim::World& world, const KeyTopic& topic) {
  const server::VolatileState* memory = sim::find_furthest(world);
  const LeaseTopic lease{memory == nullptr ? LeaseId(0) : memory->lessor.lease_of(Blob(topic.key))};
  if (lease.id != LeaseId(0)) add_lease_questions(out, world, {}, &lease);
  Askables of_watches;
  add_watch_questions(of_watches, world, {topic.key}, nullptr);
  for (Askable& one : of_watches) {
    const auto* missed = get_if<MissedEventTopic>(&one.topic);
    if (missed != nullptr && missed->key == topic.key && !has_received_key(world, *missed))
      out.push_back(std::move(one));
  }
}

}  // namespace

bool is_question_word(std::string_view word) {
  const std::vector<std::string> terms = search_terms(word);
  return terms.size() == 1 && std::ranges::any_of(cue_terms(), [&](const CueTerms& cue) {
           return score_of_term(cue, {terms.front()}) > 0;
         });
}

Readings match_words(const sim::Timeline& timeline, std::string_view words,
                     const ViolationCheck& has_violation) {
  words = words.substr(0, kMaxTypedBytes);
  const Names names = names_in(words);
  const std::vector<TypedTerm> typed = typed_terms(words);
  const Askables all = askable_in(timeline, names);
  std::vector<ScoredQuestion> fitting;
  std::vector<ScoredQuestion> notable;
  for (const Askable& one : all) {
    const int notability = static_cast<int>(one.notability);
    const WordScore score = score_of_words(one, typed, names);
    if (score.points >= kLeastScore) {
      fitting.push_back({&one, score.points + kNotabilityScore * notability,
                         score.is_specific || one.notability != Notability::Ordinary});
    }
    // The offset keeps the lesser ones above half of the best score.
    if (one.notability >= Notability::Unusual || holds_alternative<ElectionTopic>(one.topic))
      notable.push_back({&one, notability + static_cast<int>(Notability::Harmful)});
  }
  std::vector<Reading> best = best_readings(std::move(fitting), timeline.world(), has_violation);
  if (!best.empty()) return {Readings::Fit::Words, std::move(best)};
  return {Readings::Fit::Nothing,
          best_readings(std::move(notable), timeline.world(), has_violation)};
}

std::vector<Reading> questions_about(const sim::Timeline& timeline, const WhyTopic& item) {
  const sim::World& world = timeline.world();
  Askables all;
  if (const RequestTopic* request = request_in(item))
    add_request_questions(all, timeline, {}, request);
  if (const WatchTopic* watch = watch_in(item)) {
    if (watch->created != 0) all.push_back({*watch, "Why has this watch received nothing more?"});
    if (watch->created == 0) add_watch_questions(all, world, {}, watch);
  }
  if (const auto* lease = get_if<LeaseTopic>(&item)) add_lease_questions(all, world, {}, lease);
  if (const auto* entry = get_if<EntryTopic>(&item)) add_entry_question(all, world, *entry);
  if (const auto* key = get_if<KeyTopic>(&item)) {
    add_key_questions(all, world, {}, key);
    add_questions_near_key(all, world, *key);
  }
  const auto* member = get_if<MemberStateTopic>(&item);
  if (member != nullptr && member->member >= 1 && member->member <= world.member_count())
    add_member_questions(all, world, member->member);
  if (const auto* step = get_if<StepTopic>(&item))
    all.push_back({item, text("Why did step {} happen?", step->step)});
  // The item's own question stays first.
  if (!all.empty()) {
    std::ranges::stable_sort(all.begin() + 1, all.end(), std::ranges::greater(),
                             &Askable::notability);
  }
  std::vector<Reading> out;
  for (const Askable& one : all) {
    if (out.size() < kMaxReadings) out.push_back(reading_of(one, world));
  }
  return out;
}

}  // namespace orrery::explain
