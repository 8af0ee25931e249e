#include "narration/narration.h"

#include <algorithm>
#include <map>
#include <span>
#include <utility>

#include "narration/key_and_entry_format.h"
#include "narration/plain_names.h"
#include "narration/sentence_conditions.h"

namespace orrery::narration {
namespace {

constexpr std::size_t kMaxSecondarySentences = 2;

// Sets the placeholders that every sentence may use: {n}, {term} and {c}.
void set_actor_values(const StepScene& scene, SentenceValues& values) {
  if (scene.member != 0) {
    values.set("n", text("n{}", scene.member));
    auto& members = values.about().members;
    members.insert(members.begin(), scene.member);
  }
  if (scene.is != nullptr) values.set("term", scene.is->raft.term());
  if (scene.client != 0) {
    values.set("c", text("c{}", scene.client));
    if (values.about().client == 0) values.about().client = scene.client;
  }
  values.about().message = scene.message;
}

Sentence without_words(const MatchedSentence& one) {
  Sentence out;
  out.kind = one.is_later ? one.row->later_kind : one.row->kind;
  out.rank = one.is_later ? Rank::Story : one.row->rank;
  out.tone = one.row->tone;
  return out;
}

Sentence sentence_of(const MatchedSentence& one, const sim::World& world) {
  Sentence out = without_words(one);
  out.text = with_plain_names(one.values.fill(one.row->text), world);
  out.why = one.values.fill(one.row->why);
  if (!one.is_later) out.label = cut(one.values.fill(one.row->label), kMaxLabelCharacters);
  out.about = one.values.about();
  return out;
}

// Returns up to `max_count` rows whose finders match the step.
std::vector<MatchedSentence> find(const StepScene& scene, std::span<const RowTable* const> tables,
                                  std::size_t max_count) {
  std::vector<MatchedSentence> out;
  SentenceValues values;
  bool spoke = false;  // whether a row of the current otherwise() chain has matched
  for (const RowTable* rows : tables) {
    for (const SentenceTemplate& row : *rows) {
      if (out.size() == max_count) return out;
      if (row.speaks != Speaks::Otherwise) spoke = false;
      if (spoke || (row.speaks == Speaks::Alone && !out.empty())) continue;
      if (!row.when(scene, values)) {
        values.clear();
        continue;
      }
      out.push_back(
          {&row, std::exchange(values, {}), !row.later_kind.empty() && !is_first_to_apply(scene)});
      spoke = true;
    }
  }
  return out;
}

using PlacedRow = std::pair<std::size_t, const SentenceTemplate*>;

// The rows of a lane, of a phase, or of both, with their place in the tables.
const std::multimap<std::string_view, PlacedRow>& work_rows_by_kind() {
  static const auto all = [] {
    std::multimap<std::string_view, PlacedRow> out;
    for (const RowTable* rows : kWorkTables) {
      for (const SentenceTemplate& row : *rows) out.emplace(row.kind, std::pair(out.size(), &row));
    }
    return out;
  }();
  return all;
}

std::vector<MatchedSentence> find_work(const StepScene& scene) {
  if (!scene.runs() || scene.lane == nullptr) return {};
  const std::string_view lane = server::to_text(scene.lane->kind);
  const std::string position = server::position_of(scene.before.member(scene.member), *scene.lane);
  const std::string both = std::string(lane) + " " + position;
  std::vector<PlacedRow> rows;
  for (const std::string_view kind : {lane, std::string_view(position), std::string_view(both)}) {
    for (auto [at, end] = work_rows_by_kind().equal_range(kind); at != end; ++at)
      rows.push_back(at->second);
  }
  std::ranges::sort(rows);
  for (const auto& [place, row] : rows) {
    SentenceValues values;
    if (row->when == kAlways || row->when(scene, values))
      return {{.row = row, .values = std::move(values), .is_work = true}};
  }
  return {};
}

// Whether the step concerns a member that an external node program implements.
bool is_of_program(const StepScene& scene) {
  return !scene.after.config().program.empty() && scene.member != 0 && scene.client == 0;
}

std::vector<MatchedSentence> find_own(const StepScene& scene) {
  if (is_of_program(scene)) {
    std::vector<MatchedSentence> matches = find(scene, kProgramTables, 1);
    for (MatchedSentence& one : matches) set_note_value(scene, one.values);
    if (!matches.empty()) return matches;
  }
  if (scene.is_arrival()) return find(scene, kArrivalTables, 1);
  return scene.lane != nullptr ? find_work(scene) : find(scene, kActTables, 1);
}

// Their values lack those that every sentence may use.
std::vector<MatchedSentence> matched_rows(const StepScene& scene) {
  // A user action is narrated first and its outcomes after it. For any other step, an outcome replaces the step's own
  // sentence.
  const bool by_people = is_act_of_people(scene.action);
  if (!by_people && is_of_program(scene)) return find_own(scene);
  std::vector<MatchedSentence> all = by_people ? find_own(scene) : std::vector<MatchedSentence>{};
  for (MatchedSentence& one :
       find(scene, kOutcomeTables, kMaxSecondarySentences + 1 - all.size())) {
    all.push_back(std::move(one));
  }
  if (all.empty()) return find_own(scene);
  return all;
}

}  // namespace

bool is_act_of_people(const sim::Action& action) {
  return !holds_alternative<sim::Deliver>(action) && !holds_alternative<sim::RunLane>(action) &&
         !holds_alternative<sim::ClientWake>(action) && !holds_alternative<sim::Reply>(action) &&
         !holds_alternative<sim::ClientTimeout>(action);
}

std::string_view to_text(Rank rank) {
  switch (rank) {
    case Rank::Landmark: return "landmark";
    case Rank::Story: return "story";
    case Rank::Storage: return "storage";
    case Rank::Detail: return "detail";
    case Rank::Quiet: return "quiet";
  }
  return "";
}

std::string member_label(std::uint32_t no) {
  return no == 0 ? "another member" : text("n{}", no);
}

void SentenceValues::set_member(std::string_view name, std::uint32_t no) {
  set(name, member_label(no));
  if (no != 0) about_.members.push_back(no);
}

void SentenceValues::set_party(std::string_view name, const server::Address& party) {
  set(name, server::to_text(party));
  if (party.kind == server::Address::Kind::Member) about_.members.push_back(party.no);
  if (party.kind == server::Address::Kind::Client) about_.client = party.no;
}

void SentenceValues::set_span(std::string_view name, Index first, Index last) {
  std::string label = span_text(first, last);
  about_.first_entry = first;
  about_.last_entry = last;
  set(name, label);
  label[0] = 'E';
  set("E", std::move(label));
  set("is", first == last ? "is" : "are");
  set("it", first == last ? "it" : "them");
}

std::string SentenceValues::fill(std::string_view pattern) const {
  std::string out;
  while (!pattern.empty()) {
    const std::size_t open = std::min(pattern.find('{'), pattern.size());
    out += pattern.substr(0, open);
    pattern.remove_prefix(open);
    const std::size_t close = pattern.find('}');
    if (close == std::string_view::npos) return out + std::string(pattern);
    const std::string_view name = pattern.substr(1, close - 1);
    const auto word = std::ranges::find(values_, name, &decltype(values_)::value_type::first);
    out += word == values_.end() ? std::string(pattern.substr(0, close + 1)) : word->second;
    pattern.remove_prefix(close + 1);
  }
  return out;
}

void SentenceValues::clear() {
  values_.clear();
  about_.members.clear();
  about_.client = 0;
  about_.first_entry = about_.last_entry = {};
  about_.message.reset();
}

std::vector<MatchedSentence> spoken_of(const StepScene& scene) {
  std::vector<MatchedSentence> all = matched_rows(scene);
  for (MatchedSentence& one : all) {
    if (one.is_work) set_lane_values(scene, one.values);
    set_actor_values(scene, one.values);
  }
  return all;
}

StepNarration classify(const sim::World& before, const sim::Action& action,
                       const sim::World& after) {
  const std::vector<MatchedSentence> all = matched_rows(StepScene(before, action, after));
  if (all.empty()) return {};
  StepNarration out{.sentence = without_words(all.front()), .more = {}};
  for (std::size_t i = 1; i < all.size(); ++i) out.more.push_back(without_words(all[i]));
  return out;
}

StepNarration narrate(const sim::World& before, const sim::Action& action,
                      const sim::World& after) {
  const std::vector<MatchedSentence> all = spoken_of(StepScene(before, action, after));
  if (all.empty()) return {};
  StepNarration out{.sentence = sentence_of(all.front(), after), .more = {}};
  for (std::size_t i = 1; i < all.size(); ++i) out.more.push_back(sentence_of(all[i], after));
  return out;
}

}  // namespace orrery::narration
