// What people do to the world, and what clients do by themselves.
#include <utility>

#include "check/member_claims.h"
#include "server/release/release.h"
#include "story/disks.h"
#include "story/finders.h"
#include "story/words.h"

namespace orrery::story {
namespace {

template <class Act>
const Act* act_of(const StepScene& s) {
  return get_if<Act>(&s.action);
}

template <class Command>
const Command* submitted(const StepScene& s) {
  const auto* submit = act_of<sim::Submit>(s);
  return submit == nullptr ? nullptr : get_if<Command>(&submit->command);
}

template <class Command>
const Command* guest_submitted(const StepScene& s) {
  const auto* guest = submitted<client::GuestCommand>(s);
  return guest == nullptr ? nullptr : get_if<Command>(guest);
}

void tell_asked(std::uint32_t via, Values& v) {
  v.set_member("m", via);
}

void tell_message(const StepScene& s, Values& v) {
  tell_link(s.message->from, s.message->to, v);
  v.set("what", s.payload == nullptr ? "message" : carries(s.before, *s.payload));
}

// Nothing of it is on its way: the link is cut.
bool is_lost(const StepScene& s, std::uint32_t via) {
  return s.after.network().is_cut(server::client_address(s.client), server::member_address(via));
}

void tell_held(const OneOf<sim::ChannelId, sim::RunLane>& what, Values& v) {
  if (const auto* channel = get_if<sim::ChannelId>(&what)) {
    tell_link(channel->from, channel->to, v);
  } else {
    v.set_member("n", get<sim::RunLane>(what).member);
  }
}

bool is_link(const OneOf<sim::ChannelId, sim::RunLane>& what) {
  return holds_alternative<sim::ChannelId>(what);
}

// What the crash surely took from the log; none = nothing, or nobody can say.
std::optional<Span> lost_in_crash(const StepScene& s) {
  const auto* crash = act_of<sim::Crash>(s);
  if (crash == nullptr || s.was == nullptr || s.was->raft.log().unstable().has_snapshot()) {
    return std::nullopt;
  }
  const bool keeps_none =
      crash->survivors.files.empty() && holds_alternative<disk::KeepNone>(crash->survivors.writes);
  const Span lost{end_on_disk(*s.was) + 1, s.was->raft.log().last_index()};
  return keeps_none && lost.first <= lost.last ? std::optional(lost) : std::nullopt;
}

}  // namespace

bool panics(const StepScene& s, Values& v) {
  if (s.was == nullptr || s.after.member(s.member).status() != server::Status::Panicked)
    return false;
  v.set("text", error_words({Errc::Unmapped, s.after.member(s.member).panic_text()}));
  return true;
}

bool learns_removal(const StepScene& s, Values& v) {
  return panics(s, v) && checks::was_removed(s.after.member(s.member));
}

bool asks_in_vain(const StepScene& s, Values& v) {
  return asks(s, v) && !v.about().members.empty() && is_lost(s, v.about().members.front());
}

bool asks(const StepScene& s, Values& v) {
  if (const auto* guest = guest_submitted<client::GuestAsk>(s)) {
    tell_asked(guest->via, v);
    v.set("what", request_words(guest->request));
    return true;
  }
  const auto* call = submitted<client::BeginCall>(s);
  if (call == nullptr || s.client_is == nullptr || s.client_is->calls().empty()) return false;
  tell_asked(s.client_is->calls().last()->second.via, v);
  v.set("what", request_words(call->request));
  return true;
}

bool asks_to_watch(const StepScene& s, Values& v) {
  const rpc::WatchCreateRequest* request = nullptr;
  if (const auto* guest = guest_submitted<client::GuestWatch>(s)) {
    request = get_if<rpc::WatchCreateRequest>(&guest->request);
    tell_asked(guest->via, v);
  } else if (const auto* watch = submitted<client::BeginWatch>(s)) {
    request = &watch->request;
    tell_asked(s.client_is->watches().last()->second.via, v);
  }
  if (request == nullptr) return false;
  v.set("keys", range_words(request->key, request->range_end));
  return true;
}

bool ends_watch(const StepScene& s, Values& v) {
  const auto* cancel = submitted<client::CancelWatch>(s);
  if (cancel == nullptr) return false;
  v.set("name", cut(cancel->name));
  return true;
}

bool stops_reading(const StepScene& s, Values& v) {
  const auto* pause = submitted<client::PauseWatch>(s);
  if (pause == nullptr || !pause->paused) return false;
  v.set("name", cut(pause->name));
  return true;
}

bool reads_on(const StepScene& s, Values& v) {
  const auto* pause = submitted<client::PauseWatch>(s);
  if (pause == nullptr) return false;
  v.set("name", cut(pause->name));
  return true;
}

bool asks_progress(const StepScene& s, Values& v) {
  const auto* ask = submitted<client::AskProgress>(s);
  if (ask == nullptr) return false;
  v.set("name", cut(ask->name));
  return true;
}

bool asks_old_way(const StepScene& s, Values& v) {
  const auto* poll = submitted<client::BeginPoll>(s);
  if (poll == nullptr) return false;
  tell_asked(s.client_is->polls().last()->second.via, v);
  v.set("key", shown(poll->key));
  return true;
}

bool starts_program(const StepScene& s, Values& v) {
  const auto* program = submitted<client::BeginProgram>(s);
  if (program == nullptr) return false;
  v.set("name", cut(program->name));
  return true;
}

bool hangs_up(const StepScene& s, Values& /*v*/) {
  return guest_submitted<client::GuestLeft>(s) != nullptr;
}

bool submits(const StepScene& s, Values& /*v*/) {
  return act_of<sim::Submit>(s) != nullptr;
}

bool crash_loses(const StepScene& s, Values& v) {
  const auto lost = lost_in_crash(s);
  if (!lost) return false;
  const bool one = lost->first == lost->last;
  v.set_span("e", lost->first, lost->last);
  v.set("they", one ? "it was" : "they were");
  v.set("is", one ? "is" : "are");
  return true;
}

bool crash_keeps_log(const StepScene& s, Values& /*v*/) {
  return act_of<sim::Crash>(s) != nullptr && s.was != nullptr &&
         !s.was->raft.log().unstable().has_snapshot() &&
         end_on_disk(*s.was) == s.was->raft.log().last_index();
}

bool crashes(const StepScene& s, Values& /*v*/) {
  return act_of<sim::Crash>(s) != nullptr;
}

bool cannot_start(const StepScene& s, Values& v) {
  const bool starts = act_of<sim::Restart>(s) != nullptr || act_of<sim::Join>(s) != nullptr;
  if (!starts || s.is != nullptr) return false;
  v.set("text", error_words({Errc::Unmapped, s.after.member(s.member).panic_text()}));
  return true;
}

bool starts_as(const StepScene& s, Values& v) {
  const auto* restart = act_of<sim::Restart>(s);
  if (restart == nullptr || !restart->as) return false;
  v.set("release", server::release_of({.line = *restart->as, .patch = restart->patch}));
  return true;
}

bool starts_with_defects(const StepScene& s, Values& /*v*/) {
  const auto* restart = act_of<sim::Restart>(s);
  return restart != nullptr && restart->quirks && !restart->quirks->empty();
}

// By hand, or by a client's program.
bool starts_again(const StepScene& s, Values& v) {
  if (s.was != nullptr || s.is == nullptr || act_of<sim::Join>(s) != nullptr) return false;
  v.set("last", s.is->raft.log().last_index());
  return true;
}

bool joins(const StepScene& s, Values& /*v*/) {
  return act_of<sim::Join>(s) != nullptr;
}

bool gets_disk(const StepScene& s, Values& /*v*/) {
  return act_of<sim::Install>(s) != nullptr;
}

bool drops(const StepScene& s, Values& v) {
  if (act_of<sim::Drop>(s) == nullptr) return false;
  tell_message(s, v);
  return true;
}

bool duplicates(const StepScene& s, Values& v) {
  if (act_of<sim::Duplicate>(s) == nullptr) return false;
  tell_message(s, v);
  return true;
}

bool delays(const StepScene& s, Values& v) {
  const auto* delay = act_of<sim::Delay>(s);
  if (delay == nullptr) return false;
  tell_message(s, v);
  v.set("time", time_words(delay->by));
  return true;
}

bool holds_link(const StepScene& s, Values& v) {
  const auto* hold = act_of<sim::Hold>(s);
  if (hold == nullptr || !is_link(hold->what)) return false;
  tell_held(hold->what, v);
  return true;
}

bool holds_lane(const StepScene& s, Values& v) {
  const auto* hold = act_of<sim::Hold>(s);
  if (hold == nullptr) return false;
  tell_held(hold->what, v);
  return true;
}

bool releases_link(const StepScene& s, Values& v) {
  const auto* release = act_of<sim::LetGo>(s);
  if (release == nullptr || !is_link(release->what)) return false;
  tell_held(release->what, v);
  return true;
}

bool releases_lane(const StepScene& s, Values& v) {
  const auto* release = act_of<sim::LetGo>(s);
  if (release == nullptr) return false;
  tell_held(release->what, v);
  return true;
}

bool clock_stands(const StepScene& s, Values& /*v*/) {
  const auto* clock = act_of<sim::SetClock>(s);
  return clock != nullptr && clock->pace == 0;
}

bool clock_right(const StepScene& s, Values& /*v*/) {
  const auto* clock = act_of<sim::SetClock>(s);
  return clock != nullptr && clock->pace == 100;
}

bool clock_runs(const StepScene& s, Values& v) {
  const auto* clock = act_of<sim::SetClock>(s);
  if (clock == nullptr) return false;
  v.set("pace", clock->pace);
  return true;
}

bool waits(const StepScene& s, Values& v) {
  if (act_of<sim::Wait>(s) == nullptr) return false;
  v.set("time", time_words(s.after.now() - s.before.now().value()));
  return true;
}

bool arrives_from_outside(const StepScene& s, Values& /*v*/) {
  return act_of<sim::Arrive>(s) != nullptr;
}

bool tries_again(const StepScene& s, Values& v) {
  const auto* wake = act_of<sim::ClientWake>(s);
  if (wake == nullptr || wake->timer.kind != client::TimerId::Kind::Call) return false;
  const client::Call* call = s.client_is->calls().find(wake->timer.no);
  if (call == nullptr) return false;
  tell_asked(call->via, v);
  return true;
}

bool watches_again(const StepScene& s, Values& v) {
  const auto* wake = act_of<sim::ClientWake>(s);
  if (wake == nullptr || wake->timer.kind != client::TimerId::Kind::Watch) return false;
  const client::Watch* watch = s.client_is->watches().find(wake->timer.no);
  if (watch == nullptr) return false;
  tell_asked(watch->via, v);
  return true;
}

bool program_goes_on(const StepScene& s, Values& v) {
  const auto* wake = act_of<sim::ClientWake>(s);
  if (wake == nullptr) return false;
  const client::Program* program = s.client_is->programs().find(wake->timer.no);
  v.set("name", program == nullptr ? "program" : cut(program->name));
  return true;
}

}  // namespace orrery::story
