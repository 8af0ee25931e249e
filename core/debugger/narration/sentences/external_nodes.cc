// Sentences for members that an external node program implements, such as a student's Raft.
#include <algorithm>

#include "base/strings/plural.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "narration/sentence_conditions.h"
#include "sim/external_node/event_summary.h"
#include "sim/external_node/value_text.h"

namespace orrery::narration {
namespace {

using server::ProgramState;

const ProgramState* program_in(const sim::World& world, std::uint32_t no) {
  return no >= 1 && no <= world.member_count() ? world.member(no).program() : nullptr;
}

bool program_stops(const StepScene& s, SentenceValues& v) {
  if (s.act<sim::Reply>() == nullptr && s.lane == nullptr) return false;
  if (s.was == nullptr || s.is != nullptr) return false;
  v.set("trouble", s.after.member(s.member).panic_text());
  return true;
}

bool program_leads(const StepScene& s, SentenceValues& /*v*/) {
  const bool led = s.runs() && s.was->raft.is_leader() && s.was->raft.term() == s.is->raft.term();
  return s.runs() && s.is->raft.is_leader() && !led;
}

bool program_leads_too(const StepScene& s, SentenceValues& v) {
  if (!program_leads(s, v)) return false;
  for (std::uint32_t no = 1; no <= s.after.member_count(); ++no) {
    const server::VolatileState* other = sim::find_running(s.after, no);
    if (no == s.member || other == nullptr || !other->raft.is_leader()) continue;
    if (other->raft.term() != s.is->raft.term()) continue;
    v.set_member("m", no);
    return true;
  }
  return false;
}

bool program_votes(const StepScene& s, SentenceValues& v) {
  if (!s.runs() || s.is->raft.vote() == NodeId(0)) return false;
  v.set_member("m", s.after.number_of(s.is->raft.vote()));
  return s.is->raft.vote() != s.was->raft.vote() || s.is->raft.term() != s.was->raft.term();
}

bool program_follows(const StepScene& s, SentenceValues& v) {
  if (!s.runs() || s.is->raft.leader() == NodeId(0)) return false;
  v.set_member("m", s.after.number_of(s.is->raft.leader()));
  return s.is->raft.leader() != s.was->raft.leader();
}

bool program_carries_out(const StepScene& s, SentenceValues& v) {
  const ProgramState* was = program_in(s.before, s.member);
  const ProgramState* is = program_in(s.after, s.member);
  if (!s.runs() || is->applied.size() <= was->applied.size()) return false;
  v.set("last", is->applied.back().index);
  v.set("what", cut(is->applied.back().value));
  return true;
}

// Returns the part of an event after its timestamp, so that repeated events compare equal.
std::string_view without_time(std::string_view event) {
  const std::size_t at = event.find("\"now\": ");
  return at == std::string_view::npos ? event
                                      : event.substr(std::min(event.find(',', at), event.size()));
}

// Detects heartbeats, whatever the program calls them: a recent event recurs and gets the same response.
bool program_repeats(const StepScene& s, SentenceValues& /*v*/) {
  constexpr std::size_t kLookedAt = 12;
  const ProgramState* was = program_in(s.before, s.member);
  if (s.act<sim::Reply>() == nullptr || was == nullptr) return false;
  const std::size_t now = was->answers.size();
  for (std::size_t i = now; i > 0 && i + kLookedAt > now; --i) {
    if (without_time(was->events[i - 1]) != without_time(was->events[now])) continue;
    return was->answers[i - 1] == s.act<sim::Reply>()->said;
  }
  return false;
}

bool program_answers(const StepScene& s, SentenceValues& v) {
  const ProgramState* was = program_in(s.before, s.member);
  if (s.act<sim::Reply>() == nullptr || was == nullptr) return false;
  const external_node::EventSummary summary = external_node::summarize_event(was->next_event());
  const std::string first_output = external_node::first_message(s.act<sim::Reply>()->said);
  if (summary.on != "message" || first_output.empty()) return false;
  v.set("m", summary.source);
  v.set("what", cut(summary.what));
  v.set("said", cut(first_output));
  return true;
}

bool program_says(const StepScene& s, SentenceValues& v) {
  const std::string first_output =
      s.act<sim::Reply>() == nullptr ? "" : external_node::first_message(s.act<sim::Reply>()->said);
  v.set("said", cut(first_output));
  return !first_output.empty();
}

bool program_saved(const StepScene& s, SentenceValues& v) {
  if (!s.on_lane(server::LaneKind::Disk)) return false;
  const ProgramState* was = program_in(s.before, s.member);
  if (was == nullptr) return false;
  std::string keys;
  for (std::uint64_t i = 0; i < was->writing; ++i) {
    for (const server::ProgramSave& save : was->waiting[i].saves) {
      if (!keys.contains(save.key)) keys += (keys.empty() ? "" : ", ") + save.key;
    }
  }
  v.set("what", cut(keys, 30));
  return true;
}

bool program_timer(const StepScene& s, SentenceValues& v) {
  if (!s.on_lane(server::LaneKind::Timer)) return false;
  const ProgramState* is = program_in(s.after, s.member);
  if (is == nullptr || !is->awaits_answer()) return false;
  v.set("what", cut(external_node::summarize_event(is->events.back()).what));
  return true;
}

bool program_gets(const StepScene& s, SentenceValues& v) {
  const auto* message = s.arrived<server::ProgramMessage>();
  if (message == nullptr || !s.runs()) return false;
  v.set_member("m", s.message->from.no);
  constexpr std::size_t kMaxFieldsLength = 120;
  v.set("what", cut(message->type));
  v.set("fields", cut(external_node::message_text(*message), kMaxFieldsLength));
  return true;
}

// Programs store log entries under numeric keys, so those keys are only counted.
std::string describe_disk(const ProgramState& program) {
  std::string out;
  std::size_t numbered = 0;
  for (const auto& [key, value] : program.disk) {
    const bool is_number = !key.empty() && key.front() >= '0' && key.front() <= '9';
    if (!is_number) out += text("{}{} {}", out.empty() ? "" : ", ", cut(key), cut(value));
    numbered += is_number ? 1U : 0U;
  }
  if (numbered > 0) {
    out += (out.empty() ? "" : ", ") + count_text(numbered, "numbered key");
  }
  return out.empty() ? "Nothing is on its disk." : text("On its disk: {}.", out);
}

// Sets {disk} to the saved state, which is all that the program gets back after a crash.
template <class Act>
bool with_disk(const StepScene& s, SentenceValues& v) {
  const ProgramState* is = program_in(s.after, s.member);
  if (is == nullptr || s.act<Act>() == nullptr) return false;
  v.set("disk", describe_disk(*is));
  return true;
}

constexpr std::string_view kSaysSo =
    "{n} runs a node program (an external Raft implementation), which reported this state after "
    "its last event.";

}  // namespace

bool set_note_value(const StepScene& s, SentenceValues& v) {
  constexpr std::size_t kMaxLength = 80;
  const auto* reply = s.act<sim::Reply>();
  const ProgramState* is = program_in(s.after, s.member);
  std::string note_text;
  if (reply != nullptr && is != nullptr && reply->said.contains("\"note\"")) {
    note_text = is->note;
  } else if (reply != nullptr) {
    note_text = reply->beside.substr(0, reply->beside.find('\n'));
  }
  v.set("note", note_text.empty() ? note_text : text("\"{}\"", cut(note_text, kMaxLength)));
  return !note_text.empty();
}

constexpr auto kProgramRows = std::to_array<SentenceTemplate>({
    {"program-crashes", kMark, kLost, with_disk<sim::Crash>, "{n} crashes.",
     "The node program (an external Raft implementation) was killed. Only the state that it had "
     "saved to disk survives.",
     "{disk}", "{n} crashes"},
    {"program-starts-again", kMark, kSafe, with_disk<sim::Restart>, "{n} restarts.",
     "The node program (an external Raft implementation) was restarted. It gets back only the "
     "state that it had saved to disk, in its `start` event.",
     "{disk}", "{n} restarts"},
    {"program-stops", kMark, kLost, program_stops,
     "{n} stops: the external program that implements it failed.", "{trouble}", "{trouble}",
     "{n} stops"},
    {"program-leads-too", kMark, kLost, program_leads_too,
     "Term {term} has two leaders: {m} and {n}.",
     "Both leaders believe that they have a quorum. A member voted twice, or a candidate "
     "miscounted.",
     "Election Safety: any two quorums overlap, so a term has at most one leader.", "two leaders"},
    {"program-leads", kMark, kSafe, program_leads, "{n} becomes leader of term {term}.", kSaysSo,
     "{note}", "{n} leads term {term}"},
    {"program-leads-no-more", kMark, kNeutral, stops_leading, "{n} steps down.", kSaysSo, "{note}",
     "{n} steps down"},
    {"program-stands", kStory, kNeutral, stands, "{n} becomes a candidate in term {term}.", kSaysSo,
     "{note}"},
    {"program-votes", kStory, kNeutral, program_votes, "{n} votes for {m} in term {term}.", kSaysSo,
     "{note}"},
    {"program-commits", kStory, kSafe, commit_grows, "{n} marks {e} as committed.", kSaysSo,
     "{note}"},
    {"program-takes", kStory, kNeutral, log_grows, "{n} appends {e} to its log.", kSaysSo,
     "{note}"},
    {"program-follows", kStory, kNeutral, program_follows, "{n} follows {m} in term {term}.",
     kSaysSo, "{note}"},
    {"program-repeats", kQuiet, kNeutral, program_repeats,
     "{n} handles a repeated event, such as a heartbeat, with the same result as before.",
     "The external program that implements {n} recently gave the same response to the same event."},
    {"program-carries-out", kStory, kSafe, program_carries_out, "{n} applies entry {last}: {what}.",
     "The external program that implements {n} considers the entry committed."},
    {"program-notes", kStory, kNeutral, set_note_value, "{n}: {note}",
     "The external program that implements {n} logged this note."},
    {"program-answers", kStory, kNeutral, program_answers,
     R"({n} replies to {m}'s "{what}" with "{said}".)",
     "The external program that implements {n} sent this reply when it handled {m}'s message."},
    {"program-says", kStory, kNeutral, program_says, "{n} sends \"{said}\".",
     "The external program that implements {n} sent this message when it handled its last event."},
    {"program-does", kDetail, kNeutral, is_act<sim::Reply>, "{n} finishes handling an event.",
     "The external program that implements {n} has responded to the event."},
    {"program-saved", kStorage, kSafe, program_saved, "{n} fsyncs {what}.",
     "The external program that implements {n} asked to save this state. Messages that it sends "
     "afterward wait for the "
     "fsync.",
     "Messages that depend on this state can now be sent."},
    {"program-timer", kDetail, kNeutral, program_timer, "{n}'s timer fires: {what}.",
     "The external program that implements {n} set this timer."},
    {"program-gets", kDetail, kNeutral, program_gets, "{n} receives {m}'s \"{what}\".",
     "The network has delivered {fields}."},
});
constexpr RowTable kPrograms = kProgramRows;

}  // namespace orrery::narration
