// Members that are somebody's programs: their sentences, and when each is true.
#include <algorithm>
#include <array>

#include "base/text.h"
#include "server/program/told.h"
#include "story/finders.h"
#include "story/words.h"

namespace orrery::story {
namespace {

using server::ProgramState;

const ProgramState* program_in(const sim::World& world, std::uint32_t no) {
  return no >= 1 && no <= world.member_count() ? world.member(no).program() : nullptr;
}

const sim::Reply* reply_in(const StepScene& s) {
  return get_if<sim::Reply>(&s.action);
}

// The program's own words go below the sentence: its note, or what it wrote on standard error.
bool tell_note(const StepScene& s, Values& v) {
  constexpr std::size_t kMost = 80;
  if (s.is != nullptr) v.set("term", s.is->raft.term());
  const sim::Reply* reply = reply_in(s);
  const ProgramState* is = program_in(s.after, s.member);
  std::string words;
  if (reply != nullptr && is != nullptr && reply->said.find("\"note\"") != std::string::npos) {
    words = is->note;
  } else if (reply != nullptr) {
    words = reply->beside.substr(0, reply->beside.find('\n'));
  }
  v.set("note", words.empty() ? words : text("\"{}\"", cut(words, kMost)));
  return !words.empty();
}

bool program_stops(const StepScene& s, Values& v) {
  if (reply_in(s) == nullptr && s.lane == nullptr) return false;
  if (s.was == nullptr || s.is != nullptr) return false;
  v.set("trouble", s.after.member(s.member).panic_text());
  return true;
}

bool begins_to_lead_program(const StepScene& s) {
  const bool led = s.runs() && s.was->raft.is_leader() && s.was->raft.term() == s.is->raft.term();
  return s.runs() && s.is->raft.is_leader() && !led;
}

bool program_leads_too(const StepScene& s, Values& v) {
  if (!begins_to_lead_program(s)) return false;
  for (std::uint32_t no = 1; no <= s.after.member_count(); ++no) {
    const server::Member& other = s.after.member(no);
    if (no == s.member || !other.up() || !other.running().raft.is_leader()) continue;
    if (other.running().raft.term() != s.is->raft.term()) continue;
    v.set_member("m", no);
    tell_note(s, v);
    return true;
  }
  return false;
}

bool program_leads(const StepScene& s, Values& v) {
  tell_note(s, v);
  return begins_to_lead_program(s);
}

bool program_leads_no_more(const StepScene& s, Values& v) {
  tell_note(s, v);
  return s.runs() && s.was->raft.is_leader() && !s.is->raft.is_leader();
}

bool program_stands(const StepScene& s, Values& v) {
  tell_note(s, v);
  return s.runs() && s.is->raft.role() == raft::RoleName::Candidate &&
         s.is->raft.term() > s.was->raft.term();
}

bool program_votes(const StepScene& s, Values& v) {
  if (!s.runs() || s.is->raft.vote() == NodeId(0)) return false;
  const bool is_new =
      s.is->raft.vote() != s.was->raft.vote() || s.is->raft.term() != s.was->raft.term();
  if (!is_new) return false;
  tell_note(s, v);
  v.set_member("m", s.after.number_of(s.is->raft.vote()));
  return true;
}

bool program_follows(const StepScene& s, Values& v) {
  if (!s.runs() || s.is->raft.leader() == NodeId(0)) return false;
  if (s.is->raft.leader() == s.was->raft.leader()) return false;
  tell_note(s, v);
  v.set_member("m", s.after.number_of(s.is->raft.leader()));
  return true;
}

bool program_commits(const StepScene& s, Values& v) {
  if (!s.runs() || s.is->raft.log().committed() <= s.was->raft.log().committed()) return false;
  tell_note(s, v);
  v.set_span("e", s.was->raft.log().committed() + 1, s.is->raft.log().committed());
  v.set("is", s.was->raft.log().committed() + 1 == s.is->raft.log().committed() ? "is" : "are");
  return true;
}

bool program_takes(const StepScene& s, Values& v) {
  if (!s.runs() || s.is->raft.log().last_index() <= s.was->raft.log().last_index()) return false;
  tell_note(s, v);
  v.set_span("e", s.was->raft.log().last_index() + 1, s.is->raft.log().last_index());
  return true;
}

bool program_carries_out(const StepScene& s, Values& v) {
  const ProgramState* was = program_in(s.before, s.member);
  const ProgramState* is = program_in(s.after, s.member);
  if (!s.runs() || is->applied.size() <= was->applied.size()) return false;
  v.set("last", is->applied.back().index);
  v.set("what", cut(is->applied.back().value));
  return true;
}

// Behind the time, an event is what it was.
std::string_view without_time(std::string_view event) {
  const std::size_t at = event.find("\"now\": ");
  return at == std::string_view::npos ? event
                                      : event.substr(std::min(event.find(',', at), event.size()));
}

// Heartbeats, however the program calls them: the same event again, and the same answer.
bool program_repeats(const StepScene& s, Values& /*v*/) {
  constexpr std::size_t kLookedAt = 12;
  const ProgramState* was = program_in(s.before, s.member);
  if (reply_in(s) == nullptr || was == nullptr) return false;
  const std::size_t now = was->answers.size();
  for (std::size_t i = now; i > 0 && i + kLookedAt > now; --i) {
    if (without_time(was->events[i - 1]) != without_time(was->events[now])) continue;
    return was->answers[i - 1] == reply_in(s)->said;
  }
  return false;
}

bool program_notes(const StepScene& s, Values& v) {
  return tell_note(s, v);
}

bool program_answers(const StepScene& s, Values& v) {
  const ProgramState* was = program_in(s.before, s.member);
  if (reply_in(s) == nullptr || was == nullptr) return false;
  const server::ToldEvent told = server::told_event(was->next_event());
  const std::string said = server::first_message(reply_in(s)->said);
  if (told.on != "message" || said.empty()) return false;
  v.set("m", told.who);
  v.set("what", cut(told.what));
  v.set("said", cut(said));
  return true;
}

bool program_says(const StepScene& s, Values& v) {
  const std::string said = reply_in(s) == nullptr ? "" : server::first_message(reply_in(s)->said);
  v.set("said", cut(said));
  return !said.empty();
}

bool program_does(const StepScene& s, Values& /*v*/) {
  return reply_in(s) != nullptr;
}

bool program_saved(const StepScene& s, Values& v) {
  if (!s.on_lane(server::LaneKind::Disk)) return false;
  const ProgramState* was = program_in(s.before, s.member);
  if (was == nullptr) return false;
  std::string keys;
  for (std::uint64_t i = 0; i < was->writing; ++i) {
    for (const server::ProgramSave& save : was->waiting[i].saves) {
      if (keys.find(save.key) == std::string::npos) keys += (keys.empty() ? "" : ", ") + save.key;
    }
  }
  v.set("what", cut(keys, 30));
  return true;
}

bool program_timer(const StepScene& s, Values& v) {
  if (!s.on_lane(server::LaneKind::Timer)) return false;
  const ProgramState* is = program_in(s.after, s.member);
  if (is == nullptr || !is->awaits_answer()) return false;
  v.set("what", cut(server::told_event(is->events.back()).what));
  return true;
}

bool program_gets(const StepScene& s, Values& v) {
  const auto* message = s.arrived<server::ProgramMessage>();
  if (message == nullptr || !s.runs()) return false;
  v.set_member("m", s.message->from.no);
  v.set("what", cut(message->type));
  return true;
}

// Entries of a log have their numbers for keys: how many there are says enough.
std::string words_on_disk(const ProgramState& program) {
  std::string out;
  std::size_t numbered = 0;
  for (const auto& [key, value] : program.disk) {
    const bool is_number = !key.empty() && key.front() >= '0' && key.front() <= '9';
    if (!is_number) out += text("{}{} {}", out.empty() ? "" : ", ", cut(key), cut(value));
    numbered += is_number ? 1U : 0U;
  }
  if (numbered > 0) {
    out += text("{}{} numbered key{}", out.empty() ? "" : ", ", numbered, numbered == 1 ? "" : "s");
  }
  return out.empty() ? "Nothing is on its disk." : text("On its disk: {}.", out);
}

// What a power cut leaves is all that the program gets back.
bool program_crashes(const StepScene& s, Values& v) {
  const ProgramState* is = program_in(s.after, s.member);
  if (is == nullptr || get_if<sim::Crash>(&s.action) == nullptr) return false;
  v.set("disk", words_on_disk(*is));
  return true;
}

bool program_starts_again(const StepScene& s, Values& v) {
  const ProgramState* is = program_in(s.after, s.member);
  if (is == nullptr || get_if<sim::Restart>(&s.action) == nullptr) return false;
  v.set("disk", words_on_disk(*is));
  return true;
}

constexpr Rank kLandmark = Rank::Landmark;
constexpr Rank kTellable = Rank::Story;

constexpr auto kPrograms = std::to_array<Row>({
    {"program-crashes", kLandmark, Tone::Lost, program_crashes, "{n} crashes.", "{disk}",
     "{n} crashes"},
    {"program-starts-again", kLandmark, Tone::Safe, program_starts_again, "{n} starts again.",
     "{disk}", "{n} starts"},
    {"program-stops", kLandmark, Tone::Lost, program_stops,
     "{n} stops: its program did something wrong.", "{trouble}", "{n} stops"},
    {"program-leads-too", kLandmark, Tone::Lost, program_leads_too,
     "Two members lead term {term}: {m} and {n}.",
     "A term has one leader at most: two majorities always share a member.", "two leaders"},
    {"program-leads", kLandmark, Tone::Safe, program_leads, "{n} leads term {term}.", "{note}",
     "{n} leads term {term}"},
    {"program-leads-no-more", kLandmark, Tone::Neutral, program_leads_no_more,
     "{n} leads no longer.", "{note}", "{n} leads no more"},
    {"program-stands", kTellable, Tone::Neutral, program_stands,
     "{n} asks for votes in term {term}.", "{note}"},
    {"program-votes", kTellable, Tone::Neutral, program_votes, "{n} votes for {m} in term {term}.",
     "{note}"},
    {"program-commits", kTellable, Tone::Safe, program_commits, "{n} takes {e} for certain.",
     "{note}"},
    {"program-takes", kTellable, Tone::Neutral, program_takes, "{n} has {e} in its log.", "{note}"},
    {"program-follows", kTellable, Tone::Neutral, program_follows,
     "{n} follows {m} in term {term}.", "{note}"},
    {"program-repeats", Rank::Quiet, Tone::Neutral, program_repeats,
     "{n} does what it did before."},
    {"program-carries-out", kTellable, Tone::Safe, program_carries_out,
     "{n} carries out entry {last}: {what}."},
    {"program-notes", kTellable, Tone::Neutral, program_notes, "{n}: {note}"},
    {"program-answers", kTellable, Tone::Neutral, program_answers,
     "{n} answers {m}'s \"{what}\" with \"{said}\"."},
    {"program-says", kTellable, Tone::Neutral, program_says, "{n} says \"{said}\"."},
    {"program-does", Rank::Detail, Tone::Neutral, program_does, "{n} has done what it wants to."},
    {"program-saved", Rank::Storage, Tone::Safe, program_saved, "{n} has {what} on disk.",
     "What it says about that may leave now."},
    {"program-timer", Rank::Detail, Tone::Neutral, program_timer, "{n}'s time is over: {what}."},
    {"program-gets", Rank::Detail, Tone::Neutral, program_gets, "{n} gets {m}'s \"{what}\"."},
});

}  // namespace

std::span<const Row> programs() {
  return kPrograms;
}

}  // namespace orrery::story
