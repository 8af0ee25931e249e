#include "why/handler_history.h"

#include <algorithm>
#include <deque>
#include <map>
#include <span>
#include <tuple>
#include <utility>

#include "base/text.h"
#include "sim/external_node/go_raft.h"
#include "sim/external_node/reply_parser.h"

namespace orrery::explain {
namespace {

class HandlerRecorder {
 public:
  explicit HandlerRecorder(const sim::WorldConfig& config) : world_(config) {}

  bool perform(const sim::Action& action, std::size_t step) {
    if (const auto* deliver = get_if<sim::Deliver>(&action)) note_delivery(deliver->message);
    if (!world_.perform(action)) return false;
    if (const auto* reply = get_if<sim::Reply>(&action)) add_handler(*reply, step);
    for (auto& [no, track] : members_) {
      const server::Member& member = world_.member(no);
      if (!member.up()) track.waiting.clear();
      for (; track.waiting.size() > member.program()->waiting.size(); track.waiting.pop_front())
        ++handlers_[track.waiting.front()].effects_done;
    }
    return true;
  }

  HandlerHistory take_history() {
    return {std::move(handlers_), world_.member_count(),
            external_node::is_go_raft(world_.config().program)};
  }

 private:
  struct MemberTrack {
    std::optional<std::size_t> latest;
    std::optional<std::size_t> sender;  // of the last message that it received
    std::deque<std::size_t> waiting;    // the handler of each effect that waits for the disk
  };

  void note_delivery(const sim::MessageId& id) {
    const sim::InFlight* found = world_.network().find(id);
    const auto* message =
        found == nullptr ? nullptr : get_if<server::ProgramMessage>(&found->payload);
    if (message == nullptr) return;
    const auto sent = senders_.find({id.from.no, id.to.no, digest_of(message->body)});
    if (sent != senders_.end()) members_[id.to.no].sender = sent->second;
  }

  void add_handler(const sim::Reply& reply, std::size_t step) {
    const server::Member& member = world_.member(reply.member);
    const server::ProgramState& program = *member.program();
    MemberTrack& track = members_[reply.member];
    HandlerRun run{
        .step = step,
        .time = world_.now(),
        .member = reply.member,
        .restarts = member.restarts(),
        .event = external_node::summarize_event(program.events[program.answers.size() - 1]),
        .previous = std::exchange(track.latest, handlers_.size())};
    if (run.event.on == "message") run.sender = track.sender;
    // A member that failed has no state, so it counts as one that has reported none.
    const auto effects = external_node::read_effects(reply.said, world_.member_count());
    if (member.up() && effects) {
      read_state(member, run);
      for (const external_node::Effect& effect : *effects) add_effect(effect, run);
    }
    handlers_.push_back(std::move(run));
  }

  void read_state(const server::Member& member, HandlerRun& run) const {
    const raft::Raft& raft = member.running().raft;
    run.role = raft.role();
    run.term = raft.term();
    run.vote = world_.number_of(raft.vote());
    run.log = raft.log();
    run.commit = raft.log().committed();
    run.has_timer = std::ranges::any_of(member.program()->timers,
                                        [](const auto& one) { return one.second.due.has_value(); });
    if (!run.previous || run.is_start()) return;
    const HandlerRun& before = handlers_[*run.previous];
    run.commit = std::max(run.commit, before.commit);
    run.has_reported_term = before.has_reported_term;
    run.has_reported_log = before.has_reported_log;
  }

  void add_effect(const external_node::Effect& effect, HandlerRun& run) {
    using Kind = server::ProgramOperation::Kind;
    if (const auto* timer = get_if<external_node::SetTimer>(&effect))
      (timer->time ? run.sets_timer : run.cancels_timer) = true;
    if (const auto* shown = get_if<external_node::Shown>(&effect)) {
      run.has_reported_term = run.has_reported_term || shown->term;
      run.has_reported_log = run.has_reported_log || shown->log;
    }
    const auto* operation = get_if<server::ProgramOperation>(&effect);
    if (operation == nullptr) return;
    run.effects.push_back(*operation);
    members_[run.member].waiting.push_back(handlers_.size());
    if (operation->kind == Kind::Apply) run.commit = std::max(run.commit, Index(operation->index));
    if (operation->kind != Kind::Send) return;
    for (const std::uint32_t to : operation->to)
      senders_[{run.member, to, digest_of(operation->value)}] = handlers_.size();
  }

  sim::World world_;
  std::vector<HandlerRun> handlers_;
  std::map<std::uint32_t, MemberTrack> members_;
  std::map<std::tuple<std::uint32_t, std::uint32_t, Digest>, std::size_t> senders_;
};

}  // namespace

bool HandlerRun::has_effect(server::ProgramOperation::Kind kind) const {
  return std::ranges::count(effects, kind, &server::ProgramOperation::kind) > 0;
}

bool HandlerRun::has_output() const {
  return std::ranges::any_of(std::span(effects).first(effects_done), [](const auto& one) {
    return one.kind != server::ProgramOperation::Kind::Save;
  });
}

bool HandlerRun::holds(Index index, Term entry_term) const {
  return index < log.first_index() || log.term(index) == entry_term;
}

std::string HandlerRun::event_text() const {
  if (event.on == "message") return text("{} from {}", event.what, event.source);
  if (event.on == "timer") return text("its timer {}", event.what);
  return is_start() ? "its start" : text("the request {}", event.what);
}

const HandlerRun* HandlerHistory::previous(const HandlerRun& one) const {
  return one.previous ? &handlers[*one.previous] : nullptr;
}

const HandlerRun* HandlerHistory::sender(const HandlerRun& one) const {
  return one.sender ? &handlers[*one.sender] : nullptr;
}

const HandlerRun* HandlerHistory::last_of(std::uint32_t member, const HandlerRun& from) const {
  return last(from, [&](const HandlerRun& one) { return one.member == member; });
}

HandlerHistory handler_history(const sim::Timeline& timeline, std::size_t end) {
  HandlerRecorder recorder(timeline.config());
  for (std::size_t step = 1; step <= end; ++step) {
    if (!recorder.perform(timeline.action_before(step), step)) break;
  }
  return recorder.take_history();
}

}  // namespace orrery::explain
