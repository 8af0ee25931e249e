// Formats an answer for the console, for programs and for a report.
#include <algorithm>

#include "base/json_string.h"
#include "base/strings/excerpt.h"
#include "base/strings/plural.h"
#include "base/text.h"
#include "compat/bug_lookup.h"
#include "explain/answer.h"
#include "explain/step_link.h"

namespace orrery::explain {
namespace {

constexpr std::string_view kNotFinished = "The tests of the causes did not finish.";

// "bug auth_ops_skip_ci_save, etcd #11651"
std::string flaw_text(const WhyAnswer& answer) {
  if (answer.bug.empty()) return "rule " + answer.rule;
  const auto rows = server::find_bugs(answer.bug);
  const bool has_issue = rows && rows->front()->issue.starts_with('#');
  return text("bug {}{}", answer.bug, has_issue ? text(", etcd {}", rows->front()->issue) : "");
}

std::string json_quoted(std::string_view value) {
  return json_string(valid_utf8(value));
}

template <class Item, class Format>
std::string json_array_of(const std::vector<Item>& items, const Format& format) {
  std::vector<std::string> parts;
  parts.reserve(items.size());
  for (const Item& item : items) parts.push_back(format(item));
  return "[" + joined(parts, ",") + "]";
}

std::string link_json(const WhyLink& link) {
  return text(R"({{"role":{},"step":{},"sentence":{},"file":{},"line":{},"values":{},"panel":{},)"
              R"("tested":{},"test":{}}})",
              json_quoted(to_text(link.role)), link.step, json_quoted(link.sentence),
              json_quoted(link.file), link.line, json_quoted(link.values), json_quoted(link.panel),
              link.is_tested(), json_quoted(link.test));
}

std::string subject_json(const WhyQuestion& question) {
  const RequestTopic* request = request_in(question.topic);
  const WatchTopic* watch = watch_in(question.topic);
  const auto name = [](std::uint32_t client, std::uint64_t no) {
    return text("c{}:{}", client, no);
  };
  const Involved& things = question.involved;
  return text(R"({{"request":"{}","watch":"{}","members":{},"keys":{},"leases":{}}})",
              request == nullptr ? "" : name(request->client, request->call),
              watch == nullptr ? "" : name(watch->client, watch->watch),
              json_array_of(things.members, [](std::uint32_t no) { return text(R"("n{}")", no); }),
              json_array_of(things.keys, json_quoted), json_array_of(things.leases, [](LeaseId id) {
                return text(R"("{:x}")", id.value());
              }));
}

std::string difference_json(const std::optional<StateDifference>& one) {
  if (!one) return "null";
  return text(R"({{"step":{},"member":{},"path":{},"here":{},"with_fix":{}}})", one->step,
              one->member, json_quoted(one->path), json_quoted(one->here),
              json_quoted(one->with_fix));
}

std::string remedy_json(const Remedy& one) {
  return text(R"({{"name":{},"setting":{},"verdict":{},"helps":{},"tested":{},"current":{},)"
              R"("instead":{},"limit":{},"price":{},"step":{},"command":{},"worse":{},)"
              R"("other_seeds":{},"helped_seeds":{}}})",
              json_quoted(one.name), json_quoted(one.setting), json_quoted(to_text(one.verdict)),
              one.helps(), one.is_tested(), json_quoted(one.current), json_quoted(one.instead),
              json_quoted(one.limit), json_quoted(one.price), one.step, json_quoted(one.command),
              json_array_of(one.worse, json_quoted), one.other_seeds, one.helped_seeds);
}

// What follows the setting: a line with the verdict, and those that only a helpful remedy has.
std::vector<std::string> remedy_lines(const Remedy& one) {
  std::vector<std::string> out{text("{}. {}", verdict_text(one), one.instead)};
  if (!one.helps()) return out;
  if (!one.worse.empty()) out.push_back("Worse: " + joined(one.worse, " "));
  if (one.other_seeds > 0) out.push_back("Timing: " + seeds_text(one));
  out.push_back("In this run: " + one.current);
  if (!one.limit.empty()) out.push_back("Limit: " + one.limit);
  out.push_back("Price: " + one.price);
  return out;
}

// Keys and values are the users' text, and must not become markup. That includes the backquotes around a command,
// which a key could close.
std::string markdown_text(std::string_view plain) {
  constexpr std::string_view kMarkup = "\\`*_[]<>&|~#!@$";
  std::string out;
  for (const char letter : valid_utf8(plain)) {
    if (kMarkup.find(letter) != std::string_view::npos) out += '\\';
    out += letter == '\n' || letter == '\r' ? ' ' : letter;
  }
  return out;
}

std::string fenced(std::string_view code) {
  std::string fence = "```";
  while (code.find(fence) != std::string_view::npos) fence += '`';
  return text("{}\n{}{}{}\n", fence, code, code.ends_with('\n') ? "" : "\n", fence);
}

}  // namespace

std::string_view to_text(LinkRole role) {
  switch (role) {
    case LinkRole::Setup: return "Setup";
    case LinkRole::Trigger: return "Trigger";
    case LinkRole::FaultyLine: return "Faulty line";
    case LinkRole::Rule: return "Rule";
    case LinkRole::Spread: return "Spread";
    case LinkRole::Violation: return "Violation";
    case LinkRole::Harm: return "Harm";
    case LinkRole::Outcome: return "Outcome";
    case LinkRole::Mistake: return "First mistake";
  }
  return {};
}

std::string_view to_text(Remedy::Verdict verdict) {
  switch (verdict) {
    case Remedy::Verdict::Prevents: return "prevents it";
    case Remedy::Verdict::Replaces: return "turns it into an error";
    case Remedy::Verdict::Postpones: return "only postpones it";
    case Remedy::Verdict::NoHelp: return "does not help";
    case Remedy::Verdict::CannotTell: return "could not be tested";
    case Remedy::Verdict::Unavailable: return "is not available";
  }
  return {};
}

std::string_view heading_of(const std::vector<Remedy>& remedies) {
  return std::ranges::any_of(remedies, &Remedy::helps) ? kRemediesHeading : "No remedy was found";
}

std::string verdict_text(const Remedy& remedy) {
  return text("{}{}{}", to_text(remedy.verdict),
              remedy.helped_seeds < remedy.other_seeds ? " in this run" : "",
              remedy.worse.empty() ? "" : ", but makes other results worse");
}

std::string seeds_text(const Remedy& remedy) {
  if (remedy.other_seeds == 0) return {};
  return text("It helps in {} of {} with other random timeouts.", remedy.helped_seeds,
              count_text(remedy.other_seeds, "run"));
}

std::string to_text(const WhyAnswer& answer) {
  std::string out = text("{}\n  {}\n", answer.question.text, answer.sentence);
  std::size_t number = 0;
  for (const WhyLink& link : answer.links) {
    const bool is_faulty = link.role == LinkRole::FaultyLine;
    const std::string place =
        link.file.empty() || is_faulty ? "" : text("  [{}]", place_text(link));
    out += text("  {}. {}, step {}: {}{}\n", ++number, to_text(link.role), link.step, link.sentence,
                place);
    if (is_faulty) {
      out += text("     {}:{} ({}){}{}\n", link.file, link.line, flaw_text(answer),
                  link.values.empty() ? "" : ": ", link.values);
    }
    if (link.is_tested()) out += text("     Tested. {}\n", link.test);
  }
  for (const std::string& note : answer.notes) out += text("  {}\n", note);
  if (!answer.is_complete) out += text("  {}\n", kNotFinished);
  for (const WhatIfOffer& one : answer.what_if) out += text("  {} {}\n", one.question, one.command);
  if (answer.with_fix)
    out += text("  {} {}\n", answer.with_fix->question, answer.with_fix->command);
  if (!answer.remedies.empty()) out += text("  {}:\n", heading_of(answer.remedies));
  for (const Remedy& one : answer.remedies) {
    out += text("    {} {}\n", one.setting, joined(remedy_lines(one), "\n      "));
    if (one.helps()) out += text("      Replayed from step {}: {}\n", one.step, one.command);
  }
  return out;
}

std::string to_json(const WhyAnswer& answer) {
  const auto non_cause = [](const NonCause& one) {
    return text(R"({{"step":{},"name":{}}})", one.step, json_quoted(one.name));
  };
  const auto offer = [](const WhatIfOffer& one) {
    return text(R"({{"question":{},"command":{}}})", json_quoted(one.question),
                json_quoted(one.command));
  };
  return text(
      R"({{"question":{},"step":{},"answer":{},"links":{},"not_causes":{},"notes":{},)"
      R"("bug":{},"rule":{},"first_difference":{},"what_if":{},"with_fix":{},)"
      R"("complete":{},"replays":{},"remedies":{},"subject":{}}})",
      json_quoted(answer.question.text), answer.question.position, json_quoted(answer.sentence),
      json_array_of(answer.links, link_json), json_array_of(answer.non_causes, non_cause),
      json_array_of(answer.notes, json_quoted), json_quoted(answer.bug), json_quoted(answer.rule),
      difference_json(answer.first_difference), json_array_of(answer.what_if, offer),
      json_quoted(answer.with_fix ? answer.with_fix->command : ""), answer.is_complete,
      answer.replays, json_array_of(answer.remedies, remedy_json), subject_json(answer.question));
}

std::string to_markdown(const WhyAnswer& answer, std::string_view script) {
  std::string out =
      text("## {}\n\n{}\n\n", markdown_text(answer.question.text), markdown_text(answer.sentence));
  std::size_t number = 0;
  for (const WhyLink& link : answer.links) {
    out += text("{}. **{}** (step {}). {}\n", ++number, to_text(link.role), link.step,
                markdown_text(link.sentence));
    if (link.role == LinkRole::FaultyLine) {
      out += text("   - `{}:{}` ({}){}{}\n", link.file, link.line, markdown_text(flaw_text(answer)),
                  link.values.empty() ? "" : ": ", markdown_text(link.values));
    }
    if (link.is_tested()) out += text("   - Tested. {}\n", markdown_text(link.test));
  }
  for (const std::string& note : answer.notes) out += text("\n{}\n", markdown_text(note));
  if (!answer.is_complete) out += text("\n{}\n", kNotFinished);
  if (!answer.remedies.empty()) out += text("\n### {}\n\n", heading_of(answer.remedies));
  for (const Remedy& one : answer.remedies) {
    std::vector<std::string> lines = remedy_lines(one);
    if (one.helps()) lines.push_back(text("Replayed from step {}.", one.step));
    for (std::string& line : lines) line = markdown_text(line);
    out += text("- **{}** {}\n", markdown_text(one.setting), joined(lines, "\n  - "));
  }
  if (script.empty()) return out;
  return out + "\nTo reproduce it, save this as `run.crank` and run `orrery play run.crank`:\n\n" +
         fenced(script_with_escapes(script));
}

}  // namespace orrery::explain
