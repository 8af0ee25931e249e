#include "tests/debugger/narration/judge.h"

#include <algorithm>
#include <charconv>

#include "base/text.h"
#include "narration/entry_durability.h"

namespace orrery::narration::testing {
namespace {

constexpr std::size_t kMaxWordCount = 15;
// Places that hold what users typed: as many words as they like.
constexpr std::string_view kTyped[] = {"what", "keys", "key", "value", "name", "change"};

std::uint64_t number_at(std::string_view text) {
  const std::size_t begin = std::min(text.find_first_of("0123456789"), text.size());
  std::uint64_t out = 0;
  std::from_chars(text.data() + begin, text.data() + text.size(), out);
  return out;
}

const server::Member& member_of(const sim::World& world, std::uint32_t no) {
  static const server::Member nobody{};
  return no < 1 || no > world.member_count() ? nobody : world.member(no);
}

// Those whom the step has touched and that run.
std::vector<std::uint32_t> changed(const Step& step) {
  std::vector<std::uint32_t> out;
  for (std::uint32_t no = 1; no <= step.after.member_count(); ++no) {
    const bool same = no <= step.before.member_count() && step.after.shares_member(step.before, no);
    if (!same && step.after.member(no).up()) out.push_back(no);
  }
  return out;
}

const raftpb::Message* raft_message_of(const Step& step) {
  const auto* deliver = get_if<sim::Deliver>(&step.action);
  const sim::InFlight* in_flight =
      deliver == nullptr ? nullptr : step.before.network().find(deliver->message);
  return in_flight == nullptr ? nullptr : get_if<raftpb::Message>(&in_flight->payload);
}

}  // namespace

std::size_t count_words(std::string_view text) {
  return 1 + static_cast<std::size_t>(std::ranges::count(text, ' '));
}

// -- the past

void Past::note(const Step& step) {
  for (const std::uint32_t no : changed(step)) {
    const raft::Log& log = step.after.member(no).running().raft.log();
    Index& known = known_[no];
    for (Index at = std::max(known + 1, log.first_index()); at <= log.committed(); ++at) {
      const auto [entry, is_new] = committed_.emplace(at, log.term_or_zero(at));
      // Where a disk has lost what it had promised, another one is committed in its place.
      if (!is_new && !promises_are_known(step.after)) entry->second = log.term_or_zero(at);
    }
    known = std::max(known, log.committed());
  }
  if (const auto* lane = get_if<sim::RunLane>(&step.action)) {
    if (lane->lane.kind == server::LaneKind::Node) ++ticks_[lane->member];
  }
  const raftpb::Message* message = raft_message_of(step);
  const bool answers = message != nullptr && (message->type == raftpb::MessageType::AppResp ||
                                              message->type == raftpb::MessageType::HeartbeatResp);
  if (!answers) return;
  const std::uint32_t to = get<sim::Deliver>(step.action).message.to.no;
  const server::Member& member = member_of(step.after, to);
  if (!member.up() || member.running().raft.term() != message->term) return;
  last_received_[{to, step.after.number_of(message->from)}] = ticks_[to];
}

void Past::rule_out(const Step& step, const Sentence& sentence, const TextByName& captures) {
  const auto term = captures.find("term");
  if (sentence.kind == "nobody-wins") losers_.emplace(0, Term(number_at(term->second)));
  if (sentence.kind == "does-not-win") {
    losers_.emplace(sentence.about.members.front(), Term(number_at(term->second)));
  }
  if (!sentence.kind.starts_with("vanishes")) return;
  const server::Member& member = member_of(step.before, sentence.about.members.front());
  for (Index at = sentence.about.first_entry; at <= sentence.about.last_entry; ++at) {
    gone_.emplace(at, member.running().raft.log().term_or_zero(at));
  }
}

std::vector<std::string> Past::contradictions(const Step& step) const {
  std::vector<std::string> out;
  for (const std::uint32_t no : changed(step)) {
    const raft::Raft& raft = step.after.member(no).running().raft;
    const bool lost = losers_.contains({0, raft.term()}) || losers_.contains({no, raft.term()});
    if (raft.is_leader() && lost) out.push_back(text("n{} leads a term that was lost", no));
    for (const auto& [index, term] : gone_) {
      if (raft.log().term(index) != term || index < raft.log().first_index()) continue;
      out.push_back(text("n{} has entry {}, which was gone for good", no, index.value()));
    }
  }
  return out;
}

bool Past::is_committed(Index index, Term term) const {
  const auto found = committed_.find(index);
  return found != committed_.end() && found->second == term;
}

bool Past::has_received(std::uint32_t leader, std::uint32_t from, std::uint64_t ticks) const {
  const auto found = last_received_.find({leader, from});
  const auto now = ticks_.find(leader);
  return found != last_received_.end() && now != ticks_.end() &&
         found->second + ticks > now->second;
}

// -- a sentence

std::string Statement::word(std::string_view name) const {
  const auto found = captures.find(name);
  return found == captures.end() ? std::string() : found->second;
}

std::uint32_t Statement::no(std::string_view name) const {
  std::string found = word(name);
  if (found == "itself" || found == "its own") return no("n");
  if (found.empty() && name == "n" && !sentence.about.members.empty()) {
    return sentence.about.members.front();
  }
  if (found.ends_with("'s")) found.resize(found.size() - 2);
  const bool is_name = found.size() > 1 && (found.front() == 'n' || found.front() == 'c') &&
                       found.find_first_not_of("0123456789", 1) == std::string::npos;
  return is_name ? static_cast<std::uint32_t>(number_at(found)) : 0;
}

std::uint64_t Statement::number(std::string_view name) const {
  return number_at(word(name));
}

Span Statement::span(std::string_view name) const {
  const std::string found = word(name);
  const std::size_t to = std::min(found.find(" to "), found.find(" and "));
  const Index first(number_at(found));
  return {first, to == std::string::npos ? first : Index(number_at(found.substr(to)))};
}

const server::Member& Statement::member(std::string_view name) const {
  return member_of(step.after, no(name));
}

const server::VolatileState& Statement::was(std::string_view name) const {
  return member_of(step.before, no(name)).running();
}

const server::Payload* Statement::payload() const {
  const auto* deliver = get_if<sim::Deliver>(&step.action);
  const sim::InFlight* in_flight =
      deliver == nullptr ? nullptr : step.before.network().find(deliver->message);
  return in_flight == nullptr ? nullptr : &in_flight->payload;
}

bool Statement::is_sound() const {
  for (std::uint32_t no = 1; no <= step.after.member_count(); ++no) {
    const server::Member& one = step.after.member(no);
    if (!one.plan().bugs.empty() || one.installs() != 0) return false;
  }
  return true;
}

// -- the judge

// Empty = there is none.
std::string NarrationChecker::doubt(const Step& step, const Sentence& sentence) {
  if (sentence.text.empty()) return "there are no words for it";
  const auto& all = readings();
  narrated_counts_.resize(all.size());
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (all[i].kind != sentence.kind) continue;
    const auto captures = read_as(all[i].pattern, sentence.text);
    if (!captures) continue;
    ++narrated_counts_[i];
    const bool quotes = std::ranges::any_of(
        kTyped, [&](std::string_view name) { return captures->contains(name); });
    if (!quotes && count_words(sentence.text) > kMaxWordCount) return "it is too long";
    for (const auto& [name, value] : *captures) {
      if (value == "{" + name + "}") return "a name is missing";
    }
    const Statement statement{
        .step = step, .sentence = sentence, .captures = *captures, .past = past_};
    if (captures->contains("sent") && (statement.span("sent").first != sentence.about.first_entry ||
                                       statement.span("sent").last != sentence.about.last_entry)) {
      return "it points at other entries than it names";
    }
    for (const auto* proofs : {&raft_proofs(), &store_proofs()}) {
      const auto proof = proofs->find(sentence.kind);
      if (proof != proofs->end() && !proof->second(statement)) return "the worlds don't prove it";
    }
    past_.rule_out(step, sentence, *captures);
    return {};
  }
  return "sentences.txt has no such sentence";
}

std::vector<std::string> NarrationChecker::look_at(const Step& step, const StepNarration& telling) {
  std::vector<std::string> out;
  const auto object = [&](const Sentence& sentence, const std::string& why) {
    if (why.empty()) return;
    out.push_back(text("step {}, {}: \"{}\" ({}): {}", step.position, sim::to_text(step.action),
                       sentence.text, sentence.kind, why));
  };
  std::vector<Sentence> all{telling.sentence};
  all.insert(all.end(), telling.more.begin(), telling.more.end());
  for (const Sentence& one : all) {
    object(one, doubt(step, one));
    if ((one.why + one.label).find('{') != std::string::npos) object(one, "a name is missing");
    if (one.label.empty() != (one.rank != Rank::Landmark)) object(one, "landmarks have a label");
    // Who stops at the first sentence must not miss another one.
    if (one.rank < telling.sentence.rank && telling.sentence.rank > Rank::Story) {
      object(one, "it is hidden behind a lesser one");
    }
  }
  past_.note(step);
  for (const std::string& one : past_.contradictions(step)) object(telling.sentence, one);
  return out;
}

}  // namespace orrery::narration::testing
