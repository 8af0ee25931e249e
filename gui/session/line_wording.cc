#include "gui/session/line_wording.h"

#include "base/strings/plural.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "script/console/shell/pasted_results.h"
#include "script/console/syntax/parser.h"
#include "script/requests/password_hashing.h"
#include "search/outcomes/fault_kinds.h"
#include "search/outcomes/moment_words.h"

namespace orrery::gui {
namespace {

// "n1 crashes for 2 s" for a fault that the map could have added, and otherwise the command.
std::string added_fault_words(const std::string& fault, const sim::World& world) {
  const auto command = script::parse_command_text("", fault);
  const auto* plain = command ? get_if<script::PlainCommand>(&command->body) : nullptr;
  const auto duration = plain == nullptr ? std::nullopt : plain->arguments.duration("PERIOD");
  if (!duration) return script::with_dotted_passwords(fault);
  for (const script::FaultRow& row : script::offered_faults()) {
    for (const outcomes::FaultTarget& target : outcomes::targets_of(row.kind, world)) {
      const outcomes::AddedFault added{{row.kind, *duration}, target};
      const auto same = script::parse_command_text("", outcomes::command_of(added, 1));
      if (same && same->body == command->body) return outcomes::words_of(added);
    }
  }
  return fault;
}

// Empty if the wait reads well as it is.
std::string wait_words(const scenario::UserLine& line) {
  const auto command = command_of(line);
  if (!command) return {};
  const script::CommandBody& body = command->body;
  if (const script::Arguments* run = script::arguments_of(body, "run")) {
    const Nanos duration = run->duration("DURATION").value_or(Nanos(0));
    const bool is_round = duration.value() % millis(1).value() == 0;
    return is_round ? "" : narration::time_text(duration) + " pass";
  }
  const script::Arguments* until = script::arguments_of(body, "until");
  if (!line.is_spelled || until == nullptr || !until->has("EVENT")) return {};
  const script::StepEvent event = *script::parse_event(until->text("EVENT"));
  const bool is_stage = event.kind <= script::StepEvent::Kind::Election;
  return is_stage ? "until " + describe(event)
                  : count_text(line.end - line.begin, "step") + " of the cluster";
}

// Empty for a mark that has only a name.
std::string mark_words(const scenario::UserLine& line) {
  const auto command = command_of(line);
  const script::TimelineMark mark =
      script::mark_of(*script::arguments_of(command->body, "mark"), "", line.end);
  if (!mark.is_slide()) return {};
  return text("Mark{}: {}", mark.lost.empty() ? "" : ", no longer happens", mark.label());
}

// A row has no line breaks.
std::string pasted_words(const scenario::UserLine& line) {
  const auto command = command_of(line);
  const script::Arguments* check =
      command ? script::arguments_of(command->body, "expect") : nullptr;
  if (check == nullptr) return {};
  const std::string output = check->text("VALUE");
  std::vector<std::string> lines;
  for (const std::string_view one : split_fields(output, "\t\r\n")) lines.emplace_back(one);
  return "Pasted: " + (lines.empty() ? "no output" : joined(lines, " / "));
}

}  // namespace

std::string fired_fault_words(const scenario::UserLine& line, sim::Timeline timeline,
                              std::size_t at) {
  const auto command = script::parse_command_text("", line.armed);
  const script::Arguments& when = get<script::PlainCommand>(command->body).arguments;
  if (!when.has("EVENT")) return {};
  const sim::World before = timeline.world_at(at - 1);
  const sim::World after = timeline.world_at(at);
  return text("{}, after {}", added_fault_words(when.text("TEXT"), after),
              outcomes::step_label(before, timeline.action_before(at), after,
                                   {*script::parse_event(when.text("EVENT"))}));
}

LineWording::Words LineWording::of(const scenario::UserLine& line,
                                   const scenario::WitnessedRun& run,
                                   const sim::Timeline& timeline) {
  const script::FiredFault* fired = fault_of(line, run.fired);
  const bool is_wait = line.kind == scenario::UserLine::Kind::Wait;
  std::string sentence;
  if (fired != nullptr) {
    const auto [known, is_new] = faults_.try_emplace({line.text, fired->at});
    if (is_new) known->second = fired_fault_words(line, timeline, fired->at);
    sentence = known->second;
  } else if (is_wait) {
    sentence = wait_words(line);
  } else if (line.kind == scenario::UserLine::Kind::Mark) {
    sentence = mark_words(line);
  } else if (script::is_pasted_result(line.text)) {
    sentence = pasted_words(line);
  }
  if (sentence.empty()) return {.text = script::with_dotted_passwords(line.text)};
  return {.text = sentence, .is_sentence = true};
}

}  // namespace orrery::gui
