// Offers the questions about what the last world has forgotten. It replays the end of the run, and makes a question of
// each narrated step.
#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "narration/narration.h"
#include "sim/replay.h"
#include "sim/world_lookups.h"
#include "trace/blocker.h"
#include "why/question/offered_question.h"
#include "why/question/world_facts.h"

namespace orrery::explain {
namespace {

// units: steps before the cursor
constexpr std::size_t kReachOfListedKinds = 30'000;
constexpr std::size_t kReachOfOtherKinds = 3'000;
// Of a range of entries that one step has lost.
constexpr std::uint64_t kEntriesNamed = 16;

// The words for a kind of narrated step, besides those of its sentence. A kind without a row has no claims, so it is
// listed, but never answered unasked.
struct EventWords {
  std::string_view kinds;  // between spaces
  Notability notability;
  std::string_view subjects;
  std::string_view claims;
  bool is_one_per_term = false;  // several members may have such a step
};

constexpr auto kEventWords = std::to_array<EventWords>({
    {" stands stands-alone stands-after-asking stands-when-told ", Notability::Possible, "",
     "start elect | become candidate | elect | term grow"},
    {" two-lead ", Notability::Unusual, "leader", "two leader | stale leader | think leader"},
    {" asks-first ", Notability::Ordinary, "", "start elect | prevote | timeout | time out"},
    {" would-not-win ", Notability::Ordinary, "prevote", "lose prevote | fail prevote"},
    {" nobody-wins does-not-win ", Notability::Unusual, "elect term candidate vote",
     "fail | fail elect | lose elect | split | not win | not succeed | not leader | not elect",
     true},
    {" votes ", Notability::Ordinary, "", "vote | grant vote | give vote"},
    {" refuses refuses-having-voted refuses-past-term refuses-older-log ignores-candidate ",
     Notability::Possible, "", "deny | deny vote | ignore | not vote | not grant vote"},
    {" vanishes vanishes-somehow ", Notability::Harmful, "entry write value log quorum replicate",
     "lose | overwrite | delete | replace | not commit | not still"},
    {" throws-away ", Notability::Unusual, "entry log", "overwrite | lose | delete | replace"},
    {" crash-loses ", Notability::Unusual, "entry log", "lose"},
    {" out-of-space ", Notability::Unwanted, "alarm nospace quota", "alarm | nospace | exceed"},
    {" found-corrupt ", Notability::Unwanted, "alarm", "alarm | corrupt"},
    {" gives-up-lease ", Notability::Unusual, "renew client", "give | stop renew | fail renew"},
    {" client-moves watch-goes-on ", Notability::Possible, "client watch",
     "change | change endpoint | reconnect | resume | failover"},
    {" client-retries ", Notability::Possible, "client", "retry"},
    {" logs-in-again ", Notability::Possible, "client", "login | log again | new token"},
    {" loses-connection ping-times-out ", Notability::Possible, "client connection",
     "lose connection | stop connection | partition"},
    {" watcher-behind missed-meanwhile ", Notability::Possible, "watch", "unsynced | not synced"},
    {" waits-aside ", Notability::Unusual, "watch", "victim | become victim"},
});

const EventWords* words_for(std::string_view kind) {
  const std::string spaced = text(" {} ", kind);
  const auto found = std::ranges::find_if(
      kEventWords, [&](const EventWords& row) { return row.kinds.contains(spaced); });
  return found == kEventWords.end() ? nullptr : &*found;
}

// The question about a result, a lease or an election already covers these.
bool has_own_question(std::string_view kind) {
  constexpr auto kCovered = std::to_array<std::string_view>(
      {"leads", "deposed", "lost-majority", "asks", "gets-request", "hears-ok", "hears-doubt",
       "gives-up-write", "hears-events", "watch-lost-past", "lease-run-out", "lease-over",
       "committed"});
  return std::ranges::contains(kCovered, kind);
}

// A member's time as the leader of a term.
struct TermOfOffice {
  std::uint32_t member = 0;
  Nanos began = {};
  std::size_t step_down = 0;  // 0 = it has not stepped down, although it may have crashed
};

class EventWalk {
 public:
  EventWalk(OfferedQuestions& out, const sim::Timeline& timeline)
      : out_(out), timeline_(timeline) {}

  void walk(const ProgressCallback& progress_callback) {
    const std::size_t end = timeline_.position();
    const std::size_t first = end - std::min(end, kReachOfListedKinds);
    sim::World world = sim::Timeline(timeline_).world_at(first);
    if (const std::uint32_t leader = sim::leader_number(world))
      terms_[world.member(leader).running().raft.term()] = {leader, world.now()};
    for (step_ = first + 1; step_ <= end && progress_callback.lasts(step_ - first, end - first);
         ++step_) {
      const sim::World before = world;
      sim::walk_on(timeline_, step_ - 1, world);
      look_at_members(before, world);
      look_at_narration(before, timeline_.action_before(step_), world);
    }
  }

  void offer_leaders() const;

 private:
  void look_at_members(const sim::World& before, const sim::World& after);
  void look_at_narration(const sim::World& before, const sim::Action& action,
                         const sim::World& after);
  void offer_sentence(const narration::Sentence& sentence, const sim::World& before, Nanos when);
  void offer_headers(const sim::World& before, const sim::World& after, std::uint32_t client);
  void offer_change(Term term, const TermOfOffice& office, std::uint32_t previous) const;
  void offer_no_leader() const;
  ElectionTopic election_of(Term term) const;

  OfferedQuestions& out_;          // not state
  const sim::Timeline& timeline_;  // not state
  std::size_t step_ = 0;
  std::map<Term, TermOfOffice> terms_;
  // The last step at which a member queued events from its history, by the member and its store's revision.
  std::map<std::pair<std::uint32_t, std::int64_t>, std::size_t> batches_;
};

void EventWalk::look_at_members(const sim::World& before, const sim::World& after) {
  for (std::uint32_t no = 1; no <= before.member_count(); ++no) {
    const server::VolatileState* was = sim::find_running(before, no);
    const server::VolatileState* is = sim::find_running(after, no);
    if (was == nullptr) continue;
    if (after.member(no).status() == server::Status::Panicked)
      out_.push_back(panic_question(after, no));
    if (is == nullptr || was->raft.is_leader() == is->raft.is_leader()) continue;
    if (is->raft.is_leader()) terms_[is->raft.term()] = {no, after.now()};
    if (const auto own = terms_.find(was->raft.term());
        was->raft.is_leader() && own != terms_.end())
      own->second.step_down = step_;
  }
}

void EventWalk::look_at_narration(const sim::World& before, const sim::Action& action,
                                  const sim::World& after) {
  const bool is_recent = step_ + kReachOfOtherKinds > timeline_.position();
  // What a user did needs no explanation, but what it destroyed may.
  const auto is_offered = [&](const narration::Sentence& one) {
    return words_for(one.kind) != nullptr ||
           (is_recent && one.rank <= narration::Rank::Story && !has_own_question(one.kind) &&
            !narration::is_act_of_people(action));
  };
  const narration::StepNarration kinds = narration::classify(before, action, after);
  const std::string_view kind = kinds.sentence.kind;
  const auto* lane = get_if<sim::RunLane>(&action);
  if (lane != nullptr && (kind == "events-ready" || kind == "caught-up"))
    batches_[{lane->member, after.member(lane->member).running().store.current_revision()}] = step_;
  if (kind == "hears-events") offer_headers(before, after, sim::client_reached_by(action));
  if (!is_offered(kinds.sentence) && std::ranges::none_of(kinds.more, is_offered)) return;
  const narration::StepNarration told = narration::narrate(before, action, after);
  if (is_offered(told.sentence)) offer_sentence(told.sentence, before, after.now());
  for (const narration::Sentence& one : told.more) {
    if (is_offered(one)) offer_sentence(one, before, after.now());
  }
}

void EventWalk::offer_sentence(const narration::Sentence& sentence, const sim::World& before,
                               Nanos when) {
  OfferedQuestion& added = out_.emplace_back(OfferedQuestion{
      .topic = StepTopic{step_},
      .text = text("Why did this happen at {}? {}", narration::time_text(when), sentence.text),
      .series = std::string(sentence.kind),
      .when = when});
  const EventWords* words = words_for(sentence.kind);
  if (words == nullptr) return;
  added.notability = words->notability;
  added.subjects = words->subjects;
  added.claims = words->claims;
  added.series = sentence.text;
  const narration::About& about = sentence.about;
  if (about.client != 0) added.names.push_back(text("c{}", about.client));
  if (about.members.empty()) return;
  added.names.push_back(text("n{}", about.members.front()));
  const server::VolatileState* memory = sim::find_running(before, about.members.front());
  if (memory == nullptr) return;
  if (words->is_one_per_term)
    added.series = text("{} {}", words->kinds, memory->raft.term().value());
  // Users know an entry by what it writes.
  if (about.first_entry == Index(0)) return;
  const raft::Log& log = memory->raft.log();
  const Index last =
      std::min({about.last_entry, log.last_index(), about.first_entry + kEntriesNamed});
  for (Index at = std::max(about.first_entry, log.first_index()); at <= last; ++at) {
    if (!narration::is_client_request(log.at(at))) continue;
    const std::string written = narration::describe_entry(before, log.at(at));
    for (const std::string_view name : split_fields(written, " =")) added.names.emplace_back(name);
  }
}

// A header that is ahead of its events was written at the step that made the batch.
void EventWalk::offer_headers(const sim::World& before, const sim::World& after,
                              std::uint32_t client) {
  const client::Client* owner = sim::find_client(after, client);
  if (owner == nullptr) return;
  for (const auto& [number, watch] : owner->watches()) {
    const client::Watch* was = find_watch(before, client, number);
    if (was == nullptr || was->responses.size() == watch.responses.size()) continue;
    const rpc::WatchResponse& response = watch.responses.back();
    const auto batch = batches_.find({watch.via, response.header.revision});
    if (response.events.empty() || batch == batches_.end() ||
        response.events.back().kv.mod_revision >= response.header.revision)
      continue;
    OfferedQuestion& added = out_.emplace_back(question_of_watch(after, {client, number}));
    // If the response has several revisions, the answer about its last event explains the batch.
    const mvccpb::KeyValue& last = response.events.back().kv;
    added.topic = StepTopic{batch->second};
    if (response.events.front().kv.mod_revision != last.mod_revision)
      added.topic = ReceivedEventTopic{{client, number}, std::string(last.key.view())};
    added.text =
        text("Why did {} get a batch that ends at revision {}, with the header revision {}?",
             added.names.front(), last.mod_revision, response.header.revision);
    added.notability = Notability::Possible;
    added.subjects += " response";
    added.claims = "header | same header | two response | same revision | batch | split";
    added.series = text("c{}:{} header", client, number);
    added.when = after.now();
  }
}

// `why leader` asks about the election of a leader that is still in office.
ElectionTopic EventWalk::election_of(Term term) const {
  const bool is_current =
      term == terms_.rbegin()->first && steady_leader(timeline_.world()) == terms_.at(term).member;
  return {is_current ? Term(0) : term};
}

void EventWalk::offer_change(Term term, const TermOfOffice& office, std::uint32_t previous) const {
  const bool is_first = previous == 0;
  OfferedQuestion won{
      .topic = election_of(term),
      .text = text("Why did n{} become the leader of term {}?", office.member, term.value()),
      .notability = is_first ? Notability::Possible : Notability::Unwanted,
      .subjects = "leader elect",
      .claims = "become | win | get elect | take over",
      .related = "vote cluster",
      .names = {text("n{}", office.member)},
      .when = office.began};
  // The first election is meant only if there is no other, or if the user names it.
  if (is_first && terms_.size() > 1) won.subjects.clear();
  won.claims += text(" | n{0} leader | n{0} elect", office.member);
  out_.push_back(won);
  if (is_first) return;
  won.text = text("Why did n{} replace n{} as the leader, in term {}?", office.member, previous,
                  term.value());
  if (previous == office.member)
    won.text = text("Why was there an election in term {}?", term.value());
  won.subjects = "leader elect term cluster";
  won.claims =
      "leader change | new leader | new elect | elect | another elect | replace | failover | term "
      "change | term grow | disrupt";
  won.names.clear();
  out_.push_back(std::move(won));
}

void EventWalk::offer_no_leader() const {
  const sim::World& world = timeline_.world();
  const std::uint32_t leader = sim::leader_number(world);
  if (leader != 0 && (steady_leader(world) != 0 || trace::leader_obstacle(world, leader).empty()))
    return;
  out_.push_back(
      {.topic = ElectionTopic{.expected = UserExpects::Present},
       .text = leader == 0 ? "Why is there no leader?" : "Why is there no leader with a quorum?",
       .notability = Notability::Unwanted,
       .subjects = "leader elect cluster quorum",
       .claims = "not leader | not elect | not new leader | not become leader | not win | not "
                 "quorum | lose quorum | lose leader | leaderless | unavailable | "
                 "cluster down | cluster wait | cluster stop | not recover | not progress",
       .related = "member write read fail vote candidate",
       .when = world.now()});
}

// The question about an election is also the one about the end of the term before it.
void EventWalk::offer_leaders() const {
  offer_no_leader();
  std::uint32_t previous = 0;
  for (auto at = terms_.begin(); at != terms_.end(); ++at) {
    const auto& [term, office] = *at;
    offer_change(term, office, std::exchange(previous, office.member));
    const auto next = std::next(at);
    if (next == terms_.end() && office.step_down == 0) continue;
    WhyTopic topic = StepTopic{office.step_down};
    if (next != terms_.end()) topic = election_of(next->first);
    out_.push_back(
        {.topic = std::move(topic),
         .text = text("Why did n{} stop being the leader of term {}?", office.member, term.value()),
         .notability = Notability::Unwanted,
         .subjects = "leader",
         .claims = "lose leader | stop leader | step down | depose | become follower",
         .related = "cluster quorum",
         .names = {text("n{}", office.member)},
         .when = office.began});
  }
}

}  // namespace

void offer_events(OfferedQuestions& out, const sim::Timeline& timeline,
                  const ProgressCallback& progress_callback) {
  EventWalk events(out, timeline);
  events.walk(progress_callback);
  events.offer_leaders();
}

}  // namespace orrery::explain
