// One rule scores every question. Each distinct word of the user adds kOwnWord if it is one of the question's own,
// kRelatedWord if it merely comes with it, and kOtherThing if it names a thing that the question does not involve.
// A denial counts as a word, the name of the question's own thing as two, and the circumstances count half. Each level
// of notability adds kLead, which is also how far ahead of the others a question must be to be answered.
#include "why/question/readings.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "base/strings/ascii.h"
#include "base/strings/excerpt.h"
#include "base/strings/search_terms.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "narration/list_format.h"
#include "narration/plain_names.h"
#include "sim/world_lookups.h"
#include "trace/backward_search.h"
#include "trace/request_text.h"
#include "why/question/askable.h"
#include "why/question/lock_wait.h"
#include "why/question/question.h"
#include "why/question/typed_words.h"
#include "why/question/world_facts.h"

namespace orrery::explain {
namespace {

constexpr int kOwnWord = 8;
constexpr int kRelatedWord = 2;
constexpr int kOtherThing = -4;
constexpr int kLead = 3;
// A pasted log can be of any length, and its error comes early.
constexpr std::size_t kMaxTypedBytes = 4'000;

// -- the questions' words

// A phrase has spaces between its terms, and a denied term has a "!" before it.
using TermSet = std::set<std::string, std::less<>>;
using TypedWords = std::vector<TypedWord>;

struct Vocabulary {
  TermSet subjects = {};
  TermSet symptoms = {};
  TermSet related = {};

  void add(const Vocabulary& more) {
    subjects.insert(more.subjects.begin(), more.subjects.end());
    symptoms.insert(more.symptoms.begin(), more.symptoms.end());
    related.insert(more.related.begin(), more.related.end());
  }
};

TermSet terms_of_list(std::string_view list) {
  TermSet out;
  for (const std::string_view entry : split_fields(list)) {
    std::vector<std::string> terms;
    for (TypedWord& one : typed_words(entry)) terms.push_back(std::move(one.term));
    out.insert((entry.starts_with('!') ? "!" : "") + joined(terms, " "));
  }
  return out;
}

// One for each cue, and a last one with the words of all.
const std::vector<Vocabulary>& cue_vocabularies() {
  static const std::vector<Vocabulary> all = [] {
    std::vector<Vocabulary> out;
    Vocabulary known;
    for (const CueWords& row : cue_table()) {
      out.push_back(
          {terms_of_list(row.subjects), terms_of_list(row.symptoms), terms_of_list(row.related)});
      known.add(out.back());
    }
    out.push_back(std::move(known));
    return out;
  }();
  return all;
}

Vocabulary vocabulary_of(const Askable& question) {
  Vocabulary out{.subjects = terms_of_list(question.subject),
                 .symptoms = terms_of_list(question.verbs)};
  for (const Cue cue : question.cues) out.add(cue_vocabularies()[static_cast<std::size_t>(cue)]);
  for (const std::string& name : question.names) out.subjects.insert(name_term(name));
  for (const std::string& name : question.near) out.related.insert(name_term(name));
  if (!question.denied.empty()) out.symptoms.insert("!" + name_term(question.denied));
  // One word of an error is a coincidence, but two in a row are a quotation.
  const TypedWords error = typed_words(question.error);
  for (std::size_t at = 0; at < error.size(); ++at) {
    if (!error[at].is_common) out.related.insert(error[at].term);
    if (at > 0) out.symptoms.insert(error[at - 1].term + " " + error[at].term);
  }
  return out;
}

// -- the rule

// Whether the word is part of one of the set's phrases, which have two or three terms.
bool is_in_phrase(const TermSet& set, const TypedWords& words, std::size_t at) {
  constexpr std::size_t kLongest = 3;
  if (words[at].is_common) return false;
  for (std::size_t first = at - std::min(at, kLongest - 1); first <= at; ++first) {
    std::string phrase = words[first].term;
    for (std::size_t last = first + 1; last < std::min(first + kLongest, words.size()); ++last) {
      phrase += " " + words[last].term;
      if (last >= at && set.contains(phrase)) return true;
    }
  }
  return false;
}

// What a word is to a vocabulary.
struct WordUse {
  bool is_subject = false;
  bool is_symptom = false;
  bool is_denial = false;
  bool is_related = false;

  int points() const {
    const int denial = is_denial ? kOwnWord : 0;
    return denial +
           (is_subject || is_symptom ? kOwnWord : kRelatedWord * static_cast<int>(is_related));
  }
};

WordUse use_of(const Vocabulary& vocabulary, const TypedWords& words, std::size_t at) {
  const TypedWord& word = words[at];
  const bool has_plain = vocabulary.symptoms.contains(word.term);
  const bool has_denied = vocabulary.symptoms.contains("!" + word.term);
  return {
      .is_subject =
          vocabulary.subjects.contains(word.term) || is_in_phrase(vocabulary.subjects, words, at),
      .is_symptom = (has_plain && !word.is_denied) || is_in_phrase(vocabulary.symptoms, words, at),
      .is_denial = has_denied && word.is_denied,
      .is_related = has_plain || has_denied || vocabulary.related.contains(word.term)};
}

bool names_symptom(const Vocabulary& vocabulary, const TypedWords& words) {
  for (std::size_t at = 0; at < words.size(); ++at) {
    const WordUse use = use_of(vocabulary, words, at);
    if (!words[at].is_circumstance && (use.is_symptom || use.is_denial)) return true;
  }
  return false;
}

// 0 if none of the words is the question's own.
int score_of(const Askable& question, const TypedWords& words) {
  const Vocabulary vocabulary = vocabulary_of(question);
  if (!question.verbs.empty() && !names_symptom(vocabulary, words)) return 0;
  // Only these words tell `member add` from `member remove`.
  const TermSet command = terms_of_list(question.subject);
  std::map<std::string_view, int> points;
  bool has_own_word = false;
  for (std::size_t at = 0; at < words.size(); ++at) {
    int worth = use_of(vocabulary, words, at).points();
    has_own_word = has_own_word || worth >= kOwnWord;
    if (std::ranges::count(question.names, words[at].word) > 0 && worth > 0) worth += kOwnWord;
    if (command.contains(words[at].term)) worth += kLead;
    if (worth == 0 && use_of(cue_vocabularies().back(), words, at).is_subject) worth = kOtherThing;
    if (words[at].is_circumstance) worth /= 2;
    int& best = points.try_emplace(words[at].term, worth).first->second;
    best = std::max(best, worth);
  }
  int out = kLead * static_cast<int>(question.notability);
  for (const auto& [term, worth] : points) out += worth;
  return has_own_word ? std::max(out, 1) : 0;
}

// The things or the complaints among the user's words, and which of them a question uses.
struct WordTally {
  std::size_t used = 0;
  std::vector<std::string> unused = {};

  void add(const TypedWord& word, bool is_used) {
    if (is_used) ++used;
    if (!is_used) unused.push_back(word.word);
  }
};

// A question must use every thing that the words are about, which are those of the circumstances if the rest names
// none. Returns the ones that it leaves.
std::vector<std::string> unused_things(const Vocabulary& vocabulary, const TypedWords& words) {
  for (const bool of_circumstances : {false, true}) {
    WordTally things;
    bool uses_name = false;
    for (std::size_t at = 0; at < words.size(); ++at) {
      if (words[at].is_common || words[at].is_circumstance != of_circumstances) continue;
      const WordUse own = use_of(vocabulary, words, at);
      const bool is_thing = use_of(cue_vocabularies().back(), words, at).is_subject;
      if (is_thing) things.add(words[at], own.points() > 0);
      uses_name = uses_name || (!is_thing && own.is_subject);
    }
    if (!things.unused.empty()) return things.unused;
    if (things.used > 0 || uses_name) break;
  }
  return {};
}

// A question must use one of the complaints outside the circumstances. What the user denies is one, and so is an
// unknown word if the question fits by a name alone. Returns them all if it uses none.
std::vector<std::string> unused_complaints(const Vocabulary& vocabulary, const TypedWords& words) {
  WordTally complaints;
  std::vector<std::string> unknown;
  bool uses_known_word = false;
  for (std::size_t at = 0; at < words.size(); ++at) {
    if (words[at].is_circumstance || words[at].is_common) continue;
    const WordUse known = use_of(cue_vocabularies().back(), words, at);
    const WordUse own = use_of(vocabulary, words, at);
    if (own.is_symptom || own.is_denial) return {};
    if ((known.is_symptom || known.is_denial) && !known.is_subject)
      complaints.add(words[at], own.points() > 0);
    uses_known_word = uses_known_word || (known.points() > 0 && own.points() > 0);
    if (known.points() + own.points() == 0 && !whole_number(words[at].word))
      unknown.push_back(words[at].word);
  }
  const auto is_denied = [](const TypedWord& one) { return one.is_denied && !one.is_circumstance; };
  if (!uses_known_word || std::ranges::any_of(words, is_denied))
    complaints.unused.insert(complaints.unused.end(), unknown.begin(), unknown.end());
  return complaints.used > 0 ? std::vector<std::string>() : complaints.unused;
}

// A complaint alone, such as "increase", fits many things. Unless the words name the question's subject, they must name
// nothing else that a run can have. Returns what they do name.
std::vector<std::string> other_subjects(const Vocabulary& vocabulary, const TypedWords& words) {
  std::vector<std::string> out;
  for (std::size_t at = 0; at < words.size(); ++at) {
    const WordUse own = use_of(vocabulary, words, at);
    if (own.is_subject) return {};
    if (words[at].is_common || words[at].is_circumstance || own.points() > 0) continue;
    const WordUse known = use_of(cue_vocabularies().back(), words, at);
    if (known.is_related && !known.is_symptom && !known.is_denial) out.push_back(words[at].word);
  }
  return out;
}

// The important words that the question leaves unused. A thing that no question is about is always important.
std::vector<std::string> unused_words(const Askable& question, const TypedWords& words) {
  static const Vocabulary foreign{.subjects = terms_of_list(kForeignSubjects)};
  const Vocabulary vocabulary = vocabulary_of(question);
  std::vector<std::string> out;
  for (std::size_t at = 0; at < words.size(); ++at) {
    if (!words[at].is_circumstance && use_of(foreign, words, at).is_subject &&
        use_of(vocabulary, words, at).points() == 0)
      out.push_back(words[at].word);
  }
  std::ranges::move(unused_things(vocabulary, words), std::back_inserter(out));
  std::ranges::move(other_subjects(vocabulary, words), std::back_inserter(out));
  std::ranges::move(unused_complaints(vocabulary, words), std::back_inserter(out));
  return out;
}

// Contenders differ only by their names, so a question must be about each one that the words name.
std::vector<std::string> unused_contenders(const Askable& question, const TypedWords& words,
                                           const sim::World& world) {
  std::vector<std::string> out;
  for (const Contender& one : contenders_for(world)) {
    const std::string& name = one.program->name;
    const auto is_it = [&](const TypedWord& word) {
      return word.word == name && !word.is_common && !word.is_circumstance;
    };
    if (!question.mentions(name) && std::ranges::any_of(words, is_it)) out.push_back(name);
  }
  return out;
}

// -- ranking

// A restart leaves no trace of a panic in the world. Each look costs a replay, so it takes only the last few.
void add_past_panics(Askables& out, sim::Timeline timeline) {
  constexpr int kMaxRestarts = 8;
  std::size_t step = timeline.position();
  for (int i = 0; i < kMaxRestarts; ++i) {
    step = trace::last_action(timeline, step, [](const sim::Action& action) {
      return holds_alternative<sim::Restart>(action);
    });
    if (step == 0) return;
    const std::uint32_t no = get<sim::Restart>(timeline.action_before(step)).member;
    const sim::World before = timeline.world_at(--step);
    if (before.member(no).status() == server::Status::Panicked && timeline.world().member(no).up())
      add_member_questions(out, before, no);
  }
}

Askables askable_in(const sim::Timeline& timeline, const Names& names,
                    const ProgressCallback& progress_callback) {
  const sim::World& world = timeline.world();
  Askables out{{.topic = ViolationTopic{},

                .notability = Notability::Harmful,
                .cues = {Cue::Violation},
                .when = world.now()}};
  add_request_questions(out, timeline, names, nullptr, progress_callback);
  add_watch_questions(out, world, names, nullptr);
  add_leader_questions(out, world, names);
  add_lease_questions(out, world, names, nullptr);
  add_key_questions(out, world, names, nullptr);
  add_lock_questions(out, world, names);
  add_entry_question(out, world, {});
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) add_member_questions(out, world, no);
  for (const std::string& name : names) {
    const auto index = whole_number(name);
    const std::size_t first = out.size();
    for (const UserExpects expected : {UserExpects::Unsaid, UserExpects::Present}) {
      if (index && *index != 0)
        add_entry_question(out, world, {.index = Index(*index), .expected = expected});
    }
    // A number alone is no sign that an entry is meant.
    for (Askable& one : std::span(out).subspan(first)) one.near = {name};
  }
  add_past_panics(out, timeline);
  return out;
}

// The title is that of the answer. A question that has none, or whose title is there already, is left out.
void add_reading(std::vector<Reading>& out, const sim::Timeline& timeline, const WhyTopic& topic,
                 const ProgressCallback& progress_callback) {
  // Only replays show what a violation did, and so what its answer is called.
  std::string title = "Why was an invariant violated?";
  std::string answer;
  if (!holds_alternative<ViolationTopic>(topic)) {
    const auto question = question_about(timeline, topic, progress_callback);
    if (!question) return;
    title = narration::with_plain_names(question->text, timeline.world());
    answer = narration::with_plain_names(question->found.sentence, timeline.world());
  }
  if (std::ranges::count(out, title, &Reading::text) == 0) {
    out.push_back(
        {topic, std::move(title), "why " + to_text(topic, timeline.world()), std::move(answer)});
  }
}

struct ScoredQuestion {
  const Askable* question = nullptr;  // not state: points into the caller's list
  int score = 0;
};

// The same question about another member or call is no other reading.
bool is_same_kind(const Askable& one, const Askable& other) {
  return one.topic.index() == other.topic.index() && one.cues == other.cues &&
         one.error == other.error;
}

std::vector<ScoredQuestion> best_of(std::vector<ScoredQuestion> scored,
                                    const ViolationCheck& has_violation) {
  std::ranges::stable_sort(scored, std::ranges::greater(), [](const ScoredQuestion& one) {
    return std::pair(one.score, one.question->when);
  });
  std::vector<ScoredQuestion> out;
  for (const ScoredQuestion& one : scored) {
    if (out.size() == kMaxReadings || (!out.empty() && 2 * one.score < out.front().score)) break;
    const auto is_alike = [&](const ScoredQuestion& kept) {
      return is_same_kind(*kept.question, *one.question);
    };
    if (std::ranges::any_of(out, is_alike)) continue;
    if (!holds_alternative<ViolationTopic>(one.question->topic) ||
        (has_violation && has_violation()))
      out.push_back(one);
  }
  return out;
}

void fill_with_notable(std::vector<Reading>& out, const sim::Timeline& timeline,
                       const std::vector<ScoredQuestion>& notable,
                       const ProgressCallback& progress_callback) {
  for (const ScoredQuestion& one : notable) {
    if (out.size() < kMaxReadings && one.question->notability >= Notability::Unusual)
      add_reading(out, timeline, one.question->topic, progress_callback);
  }
}

// Two forms of `why` can lead to one answer, and two calls can fail for one reason.
bool has_same_answer(const sim::Timeline& timeline, const Askable& one, const Askable& other,
                     const ProgressCallback& progress_callback) {
  const auto first = question_about(timeline, one.topic, progress_callback);
  const auto second = question_about(timeline, other.topic, progress_callback);
  if (!first || !second) return false;
  return first->found.sentence == second->found.sentence ||
         (!one.error.empty() && one.error == other.error);
}

bool has_rival(const sim::Timeline& timeline, const std::vector<ScoredQuestion>& best,
               const ProgressCallback& progress_callback) {
  return std::ranges::any_of(best.begin() + 1, best.end(), [&](const ScoredQuestion& one) {
    return best.front().score - one.score < kLead &&
           !has_same_answer(timeline, *best.front().question, *one.question, progress_callback);
  });
}

// Those of the possible names that something in the run has.
Names names_in_use(Names names, const Askables& all) {
  std::erase_if(names, [&](const std::string& name) {
    return std::ranges::none_of(all, [&](const Askable& one) { return one.mentions(name); });
  });
  return names;
}

// An error of etcd that the words quote, and that nothing in the run has reported. Otherwise it is empty.
std::string absent_error(std::string words, const Askables& all, const sim::World& world) {
  std::ranges::transform(words, words.begin(), lower_case);
  for (auto code = Errc::EmptyKey; code != Errc::Unavailable;
       code = static_cast<Errc>(static_cast<int>(code) + 1)) {
    const std::string message = narration::describe_error(fail(code).error());
    const auto has_it = [&](std::string_view error) { return error.contains(message); };
    if (!message.contains(' ') || !has_it(words)) continue;
    const bool is_reported =
        std::ranges::any_of(all, has_it, &Askable::error) ||
        last_call(world, [&](const client::Call& call) {
          return call.answer && call.answer->error && has_it(call.answer->error->detail);
        });
    if (!is_reported) return message;
  }
  return {};
}

bool is_offered_unasked(const Askable& question) {
  return (question.notability >= Notability::Unusual && question.verbs.empty()) ||
         holds_alternative<ElectionTopic>(question.topic);
}

// Returns false if it was interrupted.
bool add_best_readings(std::vector<Reading>& out, const sim::Timeline& timeline,
                       const std::vector<ScoredQuestion>& best,
                       const ProgressCallback& progress_callback) {
  for (const ScoredQuestion& one : best) {
    if (!progress_callback.lasts(0, 0)) return false;
    if (out.size() < kMaxReadings)
      add_reading(out, timeline, one.question->topic, progress_callback);
  }
  return true;
}

// The key that a client wrote in "revision 14", or nothing.
std::string key_of_named_revision(std::string_view words, const sim::World& world) {
  const std::vector<std::string> all = lower_case_words(words);
  for (std::size_t i = 1; i < all.size(); ++i) {
    const auto revision = whole_number<std::int64_t>(all[i]);
    if (!revision || *revision == 0 || (all[i - 1] != "revision" && all[i - 1] != "rev")) continue;
    const FoundCall write = last_call(
        world, [&](const client::Call& call) { return acknowledged_revision(call) == *revision; });
    const auto keys = write ? trace::keys_in(write.call->request) : std::vector<trace::KeyRange>();
    if (keys.size() == 1 && keys.front().range_end.empty())
      return std::string(keys.front().key.view());
  }
  return {};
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

// The lease and the lock of a key, and the watches that may lack its events.
void add_questions_near_key(Askables& out, const sim::World& world, const KeyTopic& topic) {
  const server::VolatileState* memory = sim::find_furthest(world);
  const LeaseTopic lease{memory == nullptr ? LeaseId(0) : memory->lessor.lease_of(Blob(topic.key))};
  if (lease.id != LeaseId(0)) add_lease_questions(out, world, {}, &lease);
  if (const auto owner = owner_of(world, Blob(topic.key)))
    out.push_back({LockTopic{owner->program->name}, Notability::Unwanted});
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
  const TypedWords words = typed_words(word);
  return words.size() == 1 && use_of(cue_vocabularies().back(), words, 0).points() > 0;
}

Readings match_words(const sim::Timeline& timeline, std::string_view words,
                     const ViolationCheck& has_violation,
                     const ProgressCallback& progress_callback) {
  words = words.substr(0, kMaxTypedBytes);
  Names names = possible_names(words, is_question_word);
  const std::string key = key_of_named_revision(words, timeline.world());
  if (!key.empty()) names.push_back(key);
  const Askables all = askable_in(timeline, names, progress_callback);
  if (!progress_callback.lasts(0, 0)) return {};
  const TypedWords typed = typed_words(words, names_in_use(names, all));
  std::vector<ScoredQuestion> fitting;
  std::vector<ScoredQuestion> notable;
  for (const Askable& one : all) {
    if (const int score = score_of(one, typed); score > 0) fitting.push_back({&one, score});
    // The offset keeps the lesser ones above half of the best score.
    if (is_offered_unasked(one)) {
      notable.push_back(
          {&one, static_cast<int>(one.notability) + static_cast<int>(Notability::Harmful)});
    }
  }
  std::vector<ScoredQuestion> best = best_of(std::move(fitting), has_violation);
  Readings out{.absent_error = absent_error(std::string(words), all, timeline.world())};
  if (best.empty()) {
    best = best_of(notable, has_violation);
  } else {
    out.unused = unused_words(*best.front().question, typed);
    std::ranges::move(unused_contenders(*best.front().question, typed, timeline.world()),
                      std::back_inserter(out.unused));
    const bool is_sure = out.unused.empty() && !has_rival(timeline, best, progress_callback);
    out.fit = is_sure ? Readings::Fit::Words : Readings::Fit::Unsure;
  }
  if (!key.empty() && !out.is_sure())
    add_reading(out.all, timeline, KeyTopic{key}, progress_callback);
  if (!add_best_readings(out.all, timeline, best, progress_callback)) return {};
  if (out.is_sure() && (out.all.empty() || out.all.front().topic != best.front().question->topic))
    out.fit = Readings::Fit::Nothing;
  if (out.fit == Readings::Fit::Unsure) {
    fill_with_notable(out.all, timeline, best_of(std::move(notable), has_violation),
                      progress_callback);
  }
  return out;
}

std::string absence_text(const Readings& readings) {
  if (readings.absent_error.empty()) return {};
  return text("No request of this run has failed with \"{}\".", readings.absent_error);
}

std::string doubt_text(const Readings& readings) {
  constexpr std::size_t kMaxNamed = 3;
  if (readings.fit == Readings::Fit::Nothing)
    return "these words fit nothing that has happened in this run";
  if (readings.unused.empty()) return "these words fit several questions about equally";
  std::vector<std::string> words;
  for (const std::string& one : readings.unused) {
    if (words.size() < kMaxNamed && std::ranges::count(words, excerpt(one)) == 0)
      words.push_back(excerpt(one));
  }
  return text("the closest question of this run says nothing about {}",
              narration::format_list(words));
}

std::vector<Reading> questions_about(const sim::Timeline& timeline, const WhyTopic& item) {
  const sim::World& world = timeline.world();
  Askables all;
  if (const RequestTopic* request = request_in(item))
    add_request_questions(all, timeline, {}, request);
  if (const WatchTopic* watch = watch_in(item)) {
    if (watch->created != 0) all.push_back({*watch});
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
  if (holds_alternative<StepTopic>(item)) all.push_back({item});
  // The item's own question stays first.
  if (!all.empty()) {
    std::ranges::stable_sort(
        all.begin() + 1, all.end(), std::ranges::greater(),
        [](const Askable& one) { return std::pair(one.verbs.empty(), one.notability); });
  }
  std::vector<Reading> out;
  for (const Askable& one : all) {
    if (out.size() < kMaxReadings) add_reading(out, timeline, one.topic, {});
  }
  return out;
}

}  // namespace orrery::explain
