// What people do to the world, and what clients do by themselves.
#include "compat/release.h"
#include "sim/invariants/member_invariants.h"
#include "sim/narration/durable_entries.h"
#include "sim/narration/finders.h"
#include "sim/narration/naming.h"

namespace orrery::narration {
namespace {

using sim::submitted;

// -- clients

bool asks(const StepScene& s, Values& v) {
  if (const auto* external_client =
          sim::external_client_submitted<client::ExternalClientAsk>(s.action)) {
    v.set_member("m", external_client->via);
    v.set("what", request_words(external_client->request));
    return true;
  }
  const auto* call = submitted<client::BeginCall>(s.action);
  if (call == nullptr || s.client_is == nullptr || s.client_is->calls().empty()) return false;
  v.set_member("m", s.client_is->calls().last()->second.via);
  v.set("what", request_words(call->request));
  return true;
}

// Nothing of it is on its way: the link is cut.
bool asks_in_vain(const StepScene& s, Values& v) {
  return asks(s, v) && !v.about().members.empty() &&
         s.after.network().is_cut(server::client_address(s.client),
                                  server::member_address(v.about().members.front()));
}

bool asks_to_watch(const StepScene& s, Values& v) {
  const rpc::WatchCreateRequest* request = nullptr;
  if (const auto* external_client =
          sim::external_client_submitted<client::ExternalClientWatch>(s.action)) {
    request = get_if<rpc::WatchCreateRequest>(&external_client->request);
    v.set_member("m", external_client->via);
  } else if (const auto* watch = submitted<client::BeginWatch>(s.action)) {
    request = &watch->request;
    v.set_member("m", s.client_is->watches().last()->second.via);
  }
  if (request == nullptr) return false;
  v.set("keys", range_words(request->key, request->range_end));
  return true;
}

// A command about the watch or program {name}.
template <class Command>
bool submits(const StepScene& s, Values& v) {
  const auto* command = submitted<Command>(s.action);
  if (command == nullptr) return false;
  v.set("name", cut(command->name));
  return true;
}

bool stops_reading(const StepScene& s, Values& v) {
  return submits<client::PauseWatch>(s, v) && submitted<client::PauseWatch>(s.action)->paused;
}

bool asks_old_way(const StepScene& s, Values& v) {
  const auto* poll = submitted<client::BeginPoll>(s.action);
  if (poll == nullptr) return false;
  v.set_member("m", s.client_is->polls().last()->second.via);
  v.set("key", shown(poll->key));
  return true;
}

bool hangs_up(const StepScene& s, Values& /*v*/) {
  return sim::external_client_submitted<client::ExternalClientLeft>(s.action) != nullptr;
}

bool tries_again(const StepScene& s, Values& v) {
  const auto* wake = s.act<sim::ClientWake>();
  if (wake == nullptr || wake->timer.kind != client::TimerId::Kind::Call) return false;
  const client::Call* call = s.client_is->calls().find(wake->timer.no);
  if (call == nullptr) return false;
  v.set_member("m", call->via);
  return true;
}

bool watches_again(const StepScene& s, Values& v) {
  const auto* wake = s.act<sim::ClientWake>();
  if (wake == nullptr || wake->timer.kind != client::TimerId::Kind::Watch) return false;
  const client::Watch* watch = s.client_is->watches().find(wake->timer.no);
  if (watch == nullptr) return false;
  v.set_member("m", watch->via);
  return true;
}

bool program_goes_on(const StepScene& s, Values& v) {
  const auto* wake = s.act<sim::ClientWake>();
  if (wake == nullptr) return false;
  const client::Program* program = s.client_is->programs().find(wake->timer.no);
  v.set("name", program == nullptr ? "program" : cut(program->name));
  return true;
}

// -- members

bool panics(const StepScene& s, Values& v) {
  if (s.was == nullptr || s.after.member(s.member).status() != server::Status::Panicked)
    return false;
  v.set("text", error_words({Errc::Unmapped, s.after.member(s.member).panic_text()}));
  return true;
}

bool learns_removal(const StepScene& s, Values& v) {
  return panics(s, v) && checks::was_removed(s.after.member(s.member));
}

// With all of its log in the log, and none in a snapshot that has just come.
bool crashes_with_log(const StepScene& s) {
  return s.act<sim::Crash>() != nullptr && s.was != nullptr &&
         !s.was->raft.log().unstable().has_snapshot();
}

// What the crash surely took from the log.
bool crash_loses(const StepScene& s, Values& v) {
  if (!crashes_with_log(s)) return false;
  const disk::Survivors& kept = s.act<sim::Crash>()->survivors;
  const Span lost{end_on_disk(*s.was) + 1, s.was->raft.log().last_index()};
  v.set_span("e", lost.first, lost.last);
  v.set("they", lost.first == lost.last ? "it was" : "they were");
  return kept.files.empty() && holds_alternative<disk::KeepNone>(kept.writes) &&
         lost.first <= lost.last;
}

bool crash_keeps_log(const StepScene& s, Values& /*v*/) {
  return crashes_with_log(s) && end_on_disk(*s.was) == s.was->raft.log().last_index();
}

bool cannot_start(const StepScene& s, Values& v) {
  const bool starts = s.act<sim::Restart>() != nullptr || s.act<sim::Join>() != nullptr;
  if (!starts || s.is != nullptr) return false;
  v.set("text", error_words({Errc::Unmapped, s.after.member(s.member).panic_text()}));
  return true;
}

bool starts_as(const StepScene& s, Values& v) {
  const auto* restart = s.act<sim::Restart>();
  if (restart == nullptr || !restart->as) return false;
  v.set("release", server::release_of({.line = *restart->as, .patch = restart->patch}));
  return true;
}

bool starts_with_known_bugs(const StepScene& s, Values& /*v*/) {
  const auto* restart = s.act<sim::Restart>();
  return restart != nullptr && restart->bugs && !restart->bugs->empty();
}

// By hand, or by a client's program.
bool starts_again(const StepScene& s, Values& v) {
  if (s.was != nullptr || s.is == nullptr || s.act<sim::Join>() != nullptr) return false;
  v.set("last", s.is->raft.log().last_index());
  return true;
}

}  // namespace

constexpr auto kStopRows = std::to_array<Row>({
    {"removed", kMark, kNeutral, learns_removal, "{n} was removed from the cluster, and stops.",
     "The others have decided to go on without {n}, and it has just learnt so.", "", "{n} removed"},
    otherwise({"panics", kMark, kLost, panics, "{n} stops by itself: {text}.",
               "It met something that must never be, and can't know which of its data are right.",
               "It would rather stand still than go on with wrong data.", "{n} stops"}),
});
constexpr RowTable kStops = kStopRows;

constexpr auto kActRows = std::to_array<Row>({
    {"asks-in-vain", kStory, kLost, asks_in_vain,
     "{c} asks {m}: {what}. The link is cut, and the request is lost.",
     "The link between {c} and {m} is cut: nothing gets through, and {c} can't know that."},
    {"asks", kStory, kNeutral, asks, "{c} asks {m}: {what}.",
     "{c} wants it: nothing in the cluster led to that. Any member may be asked."},
    {"asks-to-watch", kStory, kNeutral, asks_to_watch, "{c} asks {m} to watch {keys}.",
     "{c} wants to hear of changes without asking again and again."},
    {"ends-watch", kStory, kNeutral, submits<client::CancelWatch>, "{c} wants {name} no longer.",
     "{c} has heard enough: nothing in the cluster led to that."},
    {"stops-reading", kStory, kNeutral, stops_reading, "{c} stops reading {name}.",
     "{c}'s program is busy with something else, as programs sometimes are.",
     "What comes now has to wait."},
    {"reads-on", kStory, kNeutral, submits<client::PauseWatch>, "{c} reads {name} again.",
     "{c}'s program has time for it again."},
    {"asks-progress", kStory, kNeutral, submits<client::AskProgress>,
     "{c} asks how far {name} has come.",
     "When nothing comes, {c} can't tell whether nothing happened or news are late."},
    {"asks-old-way", kStory, kNeutral, asks_old_way, "{c} asks {m} the old way to watch {key}.",
     "{c} speaks as clients did before there were watches.", "One question for each event."},
    {"starts-program", kStory, kNeutral, submits<client::BeginProgram>,
     "{c} starts its program {name}.", "{c} wants it: nothing in the cluster led to that."},
    {"hangs-up", kDetail, kNeutral, hangs_up, "{c} has closed its connection, and is gone.",
     "{c} wants it: nothing in the cluster led to that."},
    {"submits", kDetail, kNeutral, is_act<sim::Submit>, "{c} goes on with what it has begun.",
     "{c} wants it: nothing in the cluster led to that."},
    {"cannot-start", kMark, kLost, cannot_start, "{n} can't start: {text}.",
     "It found something on its disk with which it can't go on.", "", "{n} can't start"},
    {"crash-loses", kMark, kLost, crash_loses,
     "{n} crashes and forgets {e}: {they} not yet on disk.",
     "{n}'s disk hadn't written {e} yet, and memory dies with the process.",
     "What is in memory only dies with the process.", "{n} crashes"},
    {"crash-keeps-log", kMark, kLost, crash_keeps_log, "{n} crashes. Its whole log is on disk.",
     "Its process was stopped. Its disk had written the whole log before, and disks forget "
     "nothing.",
     "", "{n} crashes"},
    {"crashes", kMark, kLost, is_act<sim::Crash>,
     "{n} crashes. What was not yet on disk may be gone.",
     "Its process was stopped. What its disk had in hand just then may be written, or not.", "",
     "{n} crashes"},
    {"starts-with-defects", kMark, kNeutral, starts_with_known_bugs,
     "{n} starts again, with a defect of etcd's past.",
     "It was started with a program that has this defect.", "", "{n} starts"},
    {"starts-as", kMark, kSafe, starts_as, "{n} starts again as etcd {release}.",
     "It was started with another release's program, and has the same disk.", "",
     "{n} is {release}"},
    {"starts-again", kMark, kSafe, starts_again,
     "{n} starts again: its disk has all up to entry {last}.",
     "It was started again. It knows what its disk has kept, and no more.", "", "{n} starts"},
    {"joins", kMark, kNeutral, is_act<sim::Join>, "{n} starts with an empty disk.",
     "It was added to the cluster and has never run: others have to tell it everything.",
     "The leader fills its log.", "{n} starts"},
    {"gets-disk", kMark, kLost, is_act<sim::Install>, "{n} gets another disk, and is down.",
     "It was given that disk. What is on the old one it can't read any more.", "", "{n}: new disk"},
    {"tries-again", kStory, kNeutral, tries_again, "{c} tries again, now at {m}.",
     "The member that it had asked couldn't answer, so it waited a moment. A question changes "
     "nothing: it may be asked twice."},
    {"watches-again", kStory, kNeutral, watches_again, "{c} asks {m} to go on with its watch.",
     "It lost its connection, and goes on behind what it has already heard."},
    {"program-goes-on", kStory, kNeutral, program_goes_on, "{c}'s program {name} goes on.",
     "It had waited until this moment."},
});
constexpr RowTable kActs = kActRows;

}  // namespace orrery::narration
