// Formats an answer for the console and for a report.
#include <algorithm>
#include <cstdlib>

#include "base/strings/ascii.h"
#include "base/strings/plural.h"
#include "base/text.h"
#include "compat/bug_lookup.h"
#include "replay/margin_text.h"
#include "why/answer.h"
#include "why/answer_chart.h"
#include "why/chart_text.h"
#include "why/markdown.h"
#include "why/program_failure.h"
#include "why/step_link.h"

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

// The line of a bug, or of a student's mistake, is what the answer is about.
std::string decisive_line_text(const WhyAnswer& answer, const WhyLink& link) {
  if (link.role == LinkRole::Mistake && !link.file.empty()) return place_text(link);
  if (link.role != LinkRole::FaultyLine) return {};
  return text("{}:{} ({}){}{}", link.file, link.line, flaw_text(answer),
              link.values.empty() ? "" : ": ", link.values);
}

std::string labeled_line_text(const WhyAnswer& answer, const WhyLink& link) {
  const std::string line = decisive_line_text(answer, link);
  return line.empty() ? line : text("{}: {}", to_text(link.role), line);
}

// A row with its time, and further lines below it.
std::string timed_lines(const std::string& time, const std::vector<std::string>& lines) {
  std::string out;
  for (const std::string& line : lines) {
    if (!line.empty()) out += text("  {:>9}  {}\n", out.empty() ? time : "", line);
  }
  return out;
}

std::string other_run_line(const Story& story, const StoryRow& row) {
  const std::string time = other_run_time(story, row);
  if (!row.there || (row.is_shared && time.empty())) return {};
  return text("  Other run{}: {}", time.empty() ? "" : " at " + time,
              row.is_shared ? "The same." : row.there->sentence);
}

std::string story_text(const WhyAnswer& answer, const Story& story) {
  std::string other = story.other.title;
  other.front() = lower_case(other.front());
  std::string out = text("\n  This run, and the other run {}:\n", other);
  for (const StoryRow& row : story.rows) {
    if (&row != &story.rows.back() && repeats_opening(row.link)) continue;
    const std::string here =
        row.here ? (row.is_shared ? "Both runs: " : "") + row.here->sentence : "";
    out += timed_lines(time_in(story, (row.here ? row.here : row.there)->time),
                       {here, labeled_line_text(answer, row.link), other_run_line(story, row)});
  }
  return out;
}

// Without a second run, the links are the story.
std::string chain_text(const WhyAnswer& answer) {
  const std::vector<WhyLink>& links = answer.links;
  const Nanos shown(links.empty() ? 0 : links.back().time - links.front().time);
  const bool opens_with_verdict =
      answer.bug.empty() && answer.rule.empty() && first_mistake(links) == nullptr;
  std::string out;
  for (const WhyLink& link : links) {
    const std::string line = labeled_line_text(answer, link);
    const bool has_verdict = link.group == FactGroup::Fault && opens_with_verdict;
    if (repeats_opening(link)) continue;
    out += timed_lines(seconds_text(link.time, shown),
                       {link.sentence, line, has_verdict ? "" : link.test});
  }
  return out.empty() ? out : "\n" + out;
}

std::string opening_text(const WhyAnswer& answer) {
  std::string out = text("{}\n  {}\n", answer.question.text, answer.sentence);
  for (const std::string& one : answer.verdicts) out += text("  {}\n", one);
  return out;
}

std::string story_markdown(const Story& story) {
  std::string out =
      text("| Time | This run | {} |\n|---|---|---|\n", markdown_text(story.other.title));
  for (const StoryRow& row : story.rows) {
    const std::string there = row.there ? markdown_text(row.there->sentence) : "";
    const std::string time = other_run_time(story, row);
    out += text("| {} | {} | {}{} |\n", time_in(story, (row.here ? row.here : row.there)->time),
                row.here ? markdown_text(row.here->sentence) : "",
                time.empty() ? "" : text("At {}: ", time), row.is_shared ? "The same." : there);
  }
  return out + "\n";
}

// No text of a user can end a block of code that is indented.
std::string chart_markdown(const WhyAnswer& answer) {
  std::string out;
  for (const std::string& line : chart_text(answer))
    out += line.empty() ? "\n" : text("    {}\n", line);
  return out.empty() ? out : out + "\n";
}

}  // namespace

bool repeats_opening(const WhyLink& link) {
  return link.is_of_state && link.weight == FactWeight::InOpening && link.fact.until == Nanos(0);
}

const Remedy* best_remedy(const WhyAnswer& answer) {
  return !answer.remedies.empty() && answer.remedies.front().helps() ? &answer.remedies.front()
                                                                     : nullptr;
}

std::string time_in(const Story& story, Nanos time) {
  return seconds_text(time, Nanos(story.rows.back().link.time - story.rows.front().link.time));
}

std::string other_run_time(const Story& story, const StoryRow& row) {
  if (!row.here || !row.there) return {};
  // As for results, a short delay of the same event is no difference.
  if (row.is_shared && std::abs(row.here->time - row.there->time) < result::kNotableDelay.value())
    return {};
  const std::string time = time_in(story, row.there->time);
  return time == time_in(story, row.here->time) ? "" : time;
}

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

std::string remedy_summary(const Remedy& remedy) {
  std::string out = remedy.verdict == Remedy::Verdict::Replaces ? remedy.instead + " " : "";
  out += remedy.price;
  if (!remedy.worse.empty()) out += " It makes other results worse: " + joined(remedy.worse, " ");
  return remedy.helped_seeds < remedy.other_seeds ? text("{} {}", out, seeds_text(remedy)) : out;
}

std::string to_brief_text(const WhyAnswer& answer) {
  std::string out = opening_text(answer);
  out += answer.stories.empty() ? chain_text(answer) : story_text(answer, answer.stories.front());
  for (std::size_t i = 0; answer.stories.empty() && i < answer.notes.size(); ++i)
    out += text("  {}\n", answer.notes[i]);
  if (!answer.is_complete) out += text("  {}\n", kNotFinished);
  const Remedy* remedy = best_remedy(answer);
  if (remedy == nullptr) return out;
  return text("{}\n  {}: {}. {}\n  Try it: {}\n", out, kRemediesHeading, remedy->setting,
              remedy_summary(*remedy), remedy->command);
}

std::string to_text(const WhyAnswer& answer) {
  std::string out = opening_text(answer);
  std::size_t number = 0;
  for (const WhyLink& link : all_facts(answer)) {
    const bool is_faulty = link.role == LinkRole::FaultyLine;
    const std::string place =
        link.file.empty() || is_faulty ? "" : text("  [{}]", place_text(link));
    out += text("  {}. {}, step {}: {}{}\n", ++number, to_text(link.role), link.step, link.sentence,
                place);
    if (is_faulty) out += text("     {}\n", decisive_line_text(answer, link));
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

std::string margins_text(const WhyAnswer& answer) {
  std::string out;
  for (const Margin& one : answer.margins) out += text("  {}\n", margin_text(one));
  return out;
}

std::vector<WhyLink> all_facts(const WhyAnswer& answer) {
  std::vector<WhyLink> out;
  std::ranges::merge(answer.details, answer.links, std::back_inserter(out), {}, &WhyLink::step,
                     &WhyLink::step);
  return out;
}

std::string to_markdown(const WhyAnswer& answer) {
  std::string out =
      text("## {}\n\n{}\n\n", markdown_text(answer.question.text), markdown_text(answer.sentence));
  for (const std::string& one : answer.verdicts) out += markdown_text(one) + "\n\n";
  for (const Margin& one : answer.margins) out += markdown_text(margin_text(one)) + "\n\n";
  for (const Story& story : answer.stories) out += story_markdown(story);
  out += chart_markdown(answer);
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
  return out;
}

}  // namespace orrery::explain
