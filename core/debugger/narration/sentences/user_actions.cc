// Sentences for user actions (requests, crashes, restarts), for client retries and for members that stop.
#include "compat/release.h"
#include "narration/entry_durability.h"
#include "narration/key_and_entry_format.h"
#include "narration/sentence_conditions.h"
#include "sim/invariants/member_invariants.h"

namespace orrery::narration {
namespace {

using sim::submitted;

// -- clients

bool asks(const StepScene& s, SentenceValues& v) {
  if (const auto* external_client =
          sim::external_client_submitted<client::ExternalClientRequest>(s.action)) {
    v.set_member("m", external_client->via);
    v.set("what", describe_request(external_client->request));
    return true;
  }
  const auto* call = submitted<client::BeginCall>(s.action);
  if (call == nullptr || s.client_is == nullptr || s.client_is->calls().empty()) return false;
  v.set_member("m", s.client_is->calls().last()->second.via);
  v.set("what", describe_request(call->request));
  return true;
}

// Matches a request that is lost at once because the client's link is cut.
bool asks_in_vain(const StepScene& s, SentenceValues& v) {
  return asks(s, v) && !v.about().members.empty() &&
         s.after.network().is_cut(server::client_address(s.client),
                                  server::member_address(v.about().members.front()));
}

bool asks_to_watch(const StepScene& s, SentenceValues& v) {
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
  v.set("keys", describe_range(request->key, request->range_end));
  return true;
}

// Matches a command for a watch or a client program, and sets {name}.
template <class Command>
bool submits(const StepScene& s, SentenceValues& v) {
  const auto* command = submitted<Command>(s.action);
  if (command == nullptr) return false;
  v.set("name", cut(command->name));
  return true;
}

bool stops_reading(const StepScene& s, SentenceValues& v) {
  return submits<client::PauseWatch>(s, v) && submitted<client::PauseWatch>(s.action)->paused;
}

bool pauses_program(const StepScene& s, SentenceValues& v) {
  return stops_reading(s, v) && s.client_is != nullptr &&
         s.client_is->find_program(submitted<client::PauseWatch>(s.action)->name) != nullptr;
}

bool asks_old_way(const StepScene& s, SentenceValues& v) {
  const auto* poll = submitted<client::BeginPoll>(s.action);
  if (poll == nullptr) return false;
  v.set_member("m", s.client_is->polls().last()->second.via);
  v.set("key", shown_key(poll->key));
  return true;
}

bool hangs_up(const StepScene& s, SentenceValues& /*v*/) {
  return sim::external_client_submitted<client::ExternalClientLeft>(s.action) != nullptr;
}

bool tries_again(const StepScene& s, SentenceValues& v) {
  const auto* wake = s.act<sim::ClientWake>();
  if (wake == nullptr || wake->timer.kind != client::TimerId::Kind::Call) return false;
  const client::Call* call = s.client_is->calls().find(wake->timer.no);
  if (call == nullptr) return false;
  v.set_member("m", call->via);
  return true;
}

bool watches_again(const StepScene& s, SentenceValues& v) {
  const auto* wake = s.act<sim::ClientWake>();
  if (wake == nullptr || wake->timer.kind != client::TimerId::Kind::Watch) return false;
  const client::Watch* watch = s.client_is->watches().find(wake->timer.no);
  if (watch == nullptr) return false;
  v.set_member("m", watch->via);
  return true;
}

bool program_goes_on(const StepScene& s, SentenceValues& v) {
  const auto* wake = s.act<sim::ClientWake>();
  if (wake == nullptr) return false;
  const client::Program* program = s.client_is->programs().find(wake->timer.no);
  v.set("name", program == nullptr ? "program" : cut(program->name));
  return true;
}

// -- members

bool panics(const StepScene& s, SentenceValues& v) {
  if (s.was == nullptr || s.after.member(s.member).status() != server::Status::Panicked)
    return false;
  v.set("text", describe_error({Errc::Unmapped, s.after.member(s.member).panic_text()}));
  return true;
}

bool learns_removal(const StepScene& s, SentenceValues& v) {
  return panics(s, v) && invariants::was_removed(s.after.member(s.member));
}

bool stops_on_fault(const StepScene& s, SentenceValues& v) {
  return panics(s, v) && s.after.member(s.member).faults().stopped_by_fault;
}

// Matches a crash without a pending snapshot, which would make the log's indexes misleading.
bool crashes_with_log(const StepScene& s) {
  return s.act<sim::Crash>() != nullptr && s.was != nullptr &&
         !s.was->raft.log().unstable().has_snapshot();
}

// Matches a crash that certainly lost entries, and sets {e} to them.
bool crash_loses(const StepScene& s, SentenceValues& v) {
  if (!crashes_with_log(s)) return false;
  const disk::CrashOutcome& kept = s.act<sim::Crash>()->survivors;
  const EntrySpan lost{end_on_disk(*s.was) + 1, s.was->raft.log().last_index()};
  v.set_span("e", lost.first, lost.last);
  v.set("they", lost.first == lost.last ? "it was" : "they were");
  return kept.files.empty() && holds_alternative<disk::KeepNone>(kept.writes) &&
         lost.first <= lost.last;
}

bool crash_keeps_log(const StepScene& s, SentenceValues& /*v*/) {
  return crashes_with_log(s) && end_on_disk(*s.was) == s.was->raft.log().last_index();
}

bool cannot_start(const StepScene& s, SentenceValues& v) {
  const bool starts = s.act<sim::Restart>() != nullptr || s.act<sim::Join>() != nullptr;
  if (!starts || s.is != nullptr) return false;
  v.set("text", describe_error({Errc::Unmapped, s.after.member(s.member).panic_text()}));
  return true;
}

bool starts_as(const StepScene& s, SentenceValues& v) {
  const auto* restart = s.act<sim::Restart>();
  if (restart == nullptr || !restart->as) return false;
  v.set("release", server::release_of({.line = *restart->as, .patch = restart->patch}));
  return true;
}

bool forces_new_cluster(const StepScene& s, SentenceValues& /*v*/) {
  const auto* restart = s.act<sim::Restart>();
  return restart != nullptr && restart->force_new_cluster;
}

bool starts_with_known_bugs(const StepScene& s, SentenceValues& /*v*/) {
  const auto* restart = s.act<sim::Restart>();
  return restart != nullptr && restart->bugs && !restart->bugs->empty();
}

// Matches a restart by the user or by a client program.
bool starts_again(const StepScene& s, SentenceValues& v) {
  if (s.was != nullptr || s.is == nullptr || s.act<sim::Join>() != nullptr) return false;
  v.set("last", s.is->raft.log().last_index());
  return true;
}

}  // namespace

constexpr auto kStopRows = std::to_array<SentenceTemplate>({
    {"removed", kMark, kNeutral, learns_removal, "{n} was removed from the cluster and shuts down.",
     "The cluster committed the removal of {n}, and {n} has just learned of it.", "",
     "{n} removed"},
    otherwise(
        {"stops-on-fault", kMark, kLost, stops_on_fault, "{n} stops: {text}.",
         "The member exited because of an injected fault. This is correct behavior, not a bug.",
         "etcd exits when it cannot write or trust its data, rather than return wrong responses.",
         "{n} stops"}),
    otherwise({"panics", kMark, kLost, panics, "{n} panics: {text}.",
               "An internal check failed, so the member can no longer trust its own state.",
               "A panic stops the process, which is safer than continuing with bad data.",
               "{n} panics"}),
});
constexpr RowTable kStops = kStopRows;

constexpr auto kActRows = std::to_array<SentenceTemplate>({
    {"asks-in-vain", kStory, kLost, asks_in_vain,
     "{c} sends {m} a request: {what}. The link is cut, so the request is lost.",
     "The link between {c} and {m} is cut, and {c} cannot know that."},
    {"asks", kStory, kNeutral, asks, "{c} sends {m} a request: {what}.",
     "{c} started this request itself. A client may contact any member."},
    {"asks-to-watch", kStory, kNeutral, asks_to_watch, "{c} asks {m} to watch {keys}.",
     "{c} wants to be notified of changes without polling.",
     "A watch streams every change of a key or range to the client."},
    {"ends-watch", kStory, kNeutral, submits<client::CancelWatch>, "{c} cancels {name}.",
     "{c} chose to cancel; nothing in the cluster caused this."},
    {"pauses-program", kStory, kNeutral, pauses_program, "{c}'s program {name} is paused.",
     "{c} was paused to simulate a slow client."},
    otherwise({"stops-reading", kStory, kNeutral, stops_reading, "{c} stops reading {name}.",
               "{c} was paused to simulate a slow client.",
               "A stalled process fills the member's watch channel. A stalled Go application fills "
               "only its "
               "own memory."}),
    {"reads-on", kStory, kNeutral, submits<client::PauseWatch>, "{c} resumes reading {name}.",
     "{c} is no longer paused."},
    {"asks-progress", kStory, kNeutral, submits<client::AskProgress>,
     "{c} requests a progress notification for {name}.",
     "Without events, {c} cannot tell whether nothing has changed or its watch is behind."},
    {"asks-old-way", kStory, kNeutral, asks_old_way, "{c} starts a v2 watch on {key} at {m}.",
     "{c} uses the etcd v2 API, which has no watch streams.",
     "A v2 watch is an HTTP long poll: one request for each event."},
    {"starts-program", kStory, kNeutral, submits<client::BeginProgram>,
     "{c} starts the client program {name}.",
     "{c} chose to start this series of requests, such as a lock or an election; nothing in the "
     "cluster caused this."},
    {"hangs-up", kDetail, kNeutral, hangs_up, "{c} closes its connection.",
     "{c} disconnected; nothing in the cluster caused this."},
    {"submits", kDetail, kNeutral, is_act<sim::Submit>, "{c} continues an operation in progress.",
     "{c} took this step itself; nothing in the cluster caused it."},
    {"cannot-start", kMark, kLost, cannot_start, "{n} fails to start: {text}.",
     "The member cannot recover from the data on its disk.", "", "{n} cannot start"},
    {"crash-loses", kMark, kLost, crash_loses, "{n} crashes and loses {e}: {they} not yet fsynced.",
     "{n} had not fsynced {e}, and a crash erases memory.",
     "A crash erases memory. Only data that was fsynced is sure to survive.", "{n} crashes"},
    {"crash-keeps-log", kMark, kLost, crash_keeps_log, "{n} crashes. Its whole log is on disk.",
     "The crash was injected. Every log entry had already been fsynced to the WAL.",
     "A crash erases memory. The term, vote and log survive in the write-ahead log (WAL).",
     "{n} crashes"},
    {"crashes", kMark, kLost, is_act<sim::Crash>,
     "{n} crashes. Writes that were not fsynced may be lost.",
     "The crash was injected. A write that was not fsynced may survive completely, partly or not "
     "at all.",
     "", "{n} crashes"},
    {"starts-forced", kMark, kNeutral, forces_new_cluster,
     "{n} restarts with --force-new-cluster, to remove all other members.",
     "The member was restarted with the flag that recovers a cluster without a quorum.", "",
     "{n} restarts"},
    {"starts-with-defects", kMark, kNeutral, starts_with_known_bugs,
     "{n} restarts with a historical etcd bug enabled.",
     "The member was restarted with a bug switch, which reproduces a known etcd bug.", "",
     "{n} restarts"},
    {"starts-as", kMark, kSafe, starts_as, "{n} restarts as etcd {release}.",
     "The member was restarted with another etcd release on the same data directory.", "",
     "{n} is {release}"},
    {"starts-again", kMark, kSafe, starts_again,
     "{n} restarts and recovers its log up to entry {last}.",
     "The member was restarted, so it has only the state that is on its disk.",
     "A member recovers from its snapshot and WAL, and starts as a follower.", "{n} restarts"},
    {"joins", kMark, kNeutral, is_act<sim::Join>, "{n} joins with an empty data directory.",
     "The member was added to the cluster and has never run, so it has no log yet.",
     "The leader brings a new member up to date with AppendEntries or InstallSnapshot.",
     "{n} joins"},
    {"gets-disk", kMark, kLost, is_act<sim::Install>, "{n} is down, and its disk is replaced.",
     "A different disk image was installed. The data on the old disk is gone.", "",
     "{n}: new disk"},
    {"tries-again", kStory, kNeutral, tries_again, "{c} retries its request at {m}.",
     "The previous attempt failed, so {c} backed off. This request is safe to repeat."},
    {"watches-again", kStory, kNeutral, watches_again, "{c} asks {m} to resume its watch.",
     "The client lost its connection, and resumes after the last revision that it received."},
    {"program-goes-on", kStory, kNeutral, program_goes_on, "{c}'s program {name} resumes.",
     "The client program's timer has fired."},
});
constexpr RowTable kActs = kActRows;

}  // namespace orrery::narration
