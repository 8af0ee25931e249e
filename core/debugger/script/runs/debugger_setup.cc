#include "script/runs/debugger_setup.h"

#include <algorithm>
#include <cstdlib>
#include <set>
#include <span>
#include <utility>

#include <climits>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "debugger/source/former_names.h"
#include "debugger/source/source_lookup.h"
#include "script/console/debugger/line_trigger.h"
#include "script/console/syntax/old_spellings.h"
#include "script/console/syntax/parser.h"
#include "script/language/text/scanner.h"

namespace orrery::script {
namespace {

using ProbeKind = RecordedProbe::Kind;

// The arguments of the `break` command that sets this trigger.
std::string break_arguments(const Trigger& trigger) {
  const std::string on = trigger.member == 0 ? "" : " on " + member_text(trigger.member);
  switch (trigger.kind) {
    case Trigger::Kind::Condition: return to_text(trigger.expression);
    case Trigger::Kind::Change: return "change " + to_text(trigger.expression);
    case Trigger::Kind::Key: return "key " + word_text(trigger.key) + on;
    case Trigger::Kind::Message:
      return "message " + trigger.message_type + (trigger.link.empty() ? "" : " " + trigger.link);
    case Trigger::Kind::Violation: return "violation";
    case Trigger::Kind::Line:
      return to_text(trigger.site) + (trigger.outcome ? text(" {}", *trigger.outcome) : "") + on;
  }
  return {};
}

std::string text_digest(const debugger::SourceFile& file,
                        const debugger::SourceFunction& function) {
  Digest digest = 0;
  for (unsigned line = function.first_line; line <= function.last_line; ++line)
    digest = combine(digest, digest_bytes(file.line(line)));
  return text("{:08x}", digest >> 32U);
}

// Line numbers change between releases, so a source line is also stored as FUNCTION+OFFSET#DIGEST.
RecordedProbe probe_of(const Breakpoint& one, std::uint64_t hits) {
  RecordedProbe out{.kind = ProbeKind::Break,
                    .label = std::to_string(one.number),
                    .text = (one.stops_from > 1 ? text("hit {} ", one.stops_from) : "") +
                            break_arguments(one.trigger)};
  if (hits > 0) out.text = text("hits {} {}", hits, out.text);
  if (one.trigger.kind != Trigger::Kind::Line) return out;
  const debugger::SourceSite& site = one.trigger.site;
  const debugger::SourceFile* file = debugger::source_file(site.file);
  const debugger::SourceFunction* function =
      file == nullptr ? nullptr : file->function_at(site.first_line);
  if (function == nullptr) return out;
  out.kind = ProbeKind::SourceBreak;
  out.text = text("{}+{}#{} {}", function->name, site.first_line - function->first_line,
                  text_digest(*file, *function), out.text);
  return out;
}

struct SavedAnchor {
  std::string_view function;
  unsigned offset = 0;
  std::string_view digest;  // empty in older runs
  bool has_outcome = false;
};

struct CurrentLine {
  std::string place;
  bool is_guessed = false;  // its function has changed
};

// The line of the function that can be stopped at and is nearest to the saved one. A release without digests stopped
// only at a traced condition, or at a function's start, for which it had a line that the function now lacks.
unsigned nearest_stop(const debugger::SourceFile& file, const debugger::SourceFunction& function,
                      const SavedAnchor& anchor) {
  const unsigned saved = function.first_line + anchor.offset;
  unsigned best = function.first_line;
  unsigned best_distance = UINT_MAX;
  for (unsigned line = function.first_line; line <= function.last_line; ++line) {
    const std::optional<debugger::SourceSite> site = file.site_at(line);
    if (!site || site->first_line != line || (anchor.has_outcome && !site->is_condition)) continue;
    const bool is_start = line == function.first_line;
    if (anchor.digest.empty() && !site->is_guard && !is_start) continue;
    const unsigned was = anchor.digest.empty() ? (is_start ? site->last_line : line) + 1 : line;
    const unsigned distance = std::max(was, saved) - std::min(was, saved);
    if (distance < std::exchange(best_distance, std::min(best_distance, distance))) best = line;
  }
  return best;
}

// A breakpoint whose function has become a case stops at the start of that case, or at its nearest condition.
CurrentLine line_in_case(const debugger::SourcePlace& start, const SavedAnchor& anchor) {
  const debugger::SourceFile& file = *start.file;
  const unsigned end = file.function_at(start.line)->last_line;
  debugger::SourceFunction part{.name = {}, .first_line = start.line, .last_line = start.line};
  while (part.last_line < end && !trimmed(file.line(part.last_line + 1)).starts_with("case "))
    ++part.last_line;
  const unsigned line = anchor.has_outcome ? nearest_stop(file, part, anchor) : start.line;
  return {text("{}:{}", debugger::short_file_name(file.path()), line), true};
}

// Where the line that was FILE:LINE is in this release.
Result<CurrentLine> current_line(std::string_view saved, const SavedAnchor& anchor) {
  const std::string_view function = anchor.function;
  const unsigned offset = anchor.offset;
  const std::size_t colon = saved.rfind(':');
  if (const auto start = debugger::find_former_phase(saved.substr(0, colon), function))
    return line_in_case(*start, anchor);
  const auto old_line = whole_number<int>(saved.substr(colon + 1)).value_or(0);
  const auto old_file = debugger::find_stored_place(saved.substr(0, colon));
  const debugger::SourceFunction* nearest = nullptr;
  const auto distance = [&](const debugger::SourceFunction& one) {
    return std::abs(static_cast<int>(one.first_line + offset) - old_line);
  };
  for (const debugger::SourceFunction& one : old_file
                                                 ? std::span(old_file->file->functions())
                                                 : std::span<const debugger::SourceFunction>()) {
    if (one.name != function && !one.name.ends_with(text("::{}", function))) continue;
    if (nearest == nullptr || distance(one) < distance(*nearest)) nearest = &one;
  }
  const auto place = nearest != nullptr ? debugger::SourcePlace{old_file->file, nearest->first_line}
                                        : debugger::find_stored_place(function);
  const debugger::SourceFunction* found = place ? place->file->function_at(place->line) : nullptr;
  if (found == nullptr)
    return fail(Errc::NotFound, text("this release has no function {}", excerpt(function)));
  if (place->line > found->first_line) return line_in_case(*place, anchor);
  const debugger::SourceFile& file = *place->file;
  return CurrentLine{
      text("{}:{}", debugger::short_file_name(file.path()), nearest_stop(file, *found, anchor)),
      anchor.digest != text_digest(file, *found)};
}

// Removes a leading "hits COUNT" and returns the count. A condition cannot begin like that.
std::uint64_t take_hit_count(std::string_view& arguments) {
  const std::vector<std::string_view> fields = split_fields(arguments);
  if (fields.size() < 3 || fields[0] != "hits") return 0;
  const auto hits = whole_number(fields[1]);
  if (hits) arguments.remove_prefix(static_cast<std::size_t>(fields[2].data() - arguments.data()));
  return hits.value_or(0);
}

class SetupParser {
 public:
  SetupParser(std::string_view file, const sim::Timeline& timeline)
      : file_(file), timeline_(timeline) {}

  Result<void> parse(const RecordedProbe& probe) {
    if (probe.kind == ProbeKind::Violation) return parse_violation(probe);
    if (probe.kind > ProbeKind::Always) return {};
    if (probe.kind == ProbeKind::Always) return parse_always(probe);
    const auto number = whole_number<std::uint32_t>(probe.label);
    const bool is_pin = probe.kind == ProbeKind::Pin;
    if (!number || *number == 0 || !numbers_.emplace(is_pin, *number).second) {
      return damaged(probe, text("expected a number that no other {} has, found {}",
                                 is_pin ? "pin" : "breakpoint", excerpt(probe.label)));
    }
    if (!is_pin) return parse_break(probe, *number);
    const auto arguments = arguments_in(probe, "pin", probe.text);
    if (!arguments) return fail(arguments.error());
    out_.setup.pins.push_back({.number = *number, .expression = arguments->expression("EXPR")});
    return {};
  }

  ParsedSetup take() { return std::move(out_); }

 private:
  TextPlace place_of_probe(const RecordedProbe& probe) const {
    return {.file = file_, .line = probe.line, .column = 1};
  }

  std::unexpected<Error> damaged(const RecordedProbe& probe, std::string_view why) const {
    return fail_at(place_of_probe(probe), why, Errc::Corrupt);
  }

  // The text is only parsed, never executed, so a saved run cannot smuggle in a command.
  Result<Arguments> arguments_in(const RecordedProbe& probe, std::string_view name,
                                 std::string_view rest) const {
    const auto command = parse_command({.file = file_,
                                        .number = probe.line,
                                        .text = in_current_spelling(text("{} {}", name, rest))});
    const Arguments* arguments = command ? arguments_of(command->body, name) : nullptr;
    if (arguments != nullptr) return *arguments;
    if (command) return damaged(probe, text("expected the arguments of `{}`", name));
    // The column would refer to the line that was composed here.
    const auto place = place_of(command.error());
    return damaged(probe, command.error().detail.substr(place ? to_text(*place).size() + 2 : 0));
  }

  Result<void> parse_always(const RecordedProbe& probe) {
    auto& invariants = out_.setup.invariants;
    if (std::ranges::count(invariants, probe.label, &WatchedInvariant::name) > 0) {
      return damaged(probe, text("expected a name that no other invariant has, found {}",
                                 excerpt(probe.label)));
    }
    std::string_view condition = probe.text;
    std::optional<std::uint64_t> added_at;
    if (constexpr std::string_view kFrom = "from "; condition.starts_with(kFrom)) {
      condition.remove_prefix(kFrom.size());
      const std::string_view step = condition.substr(0, condition.find(' '));
      added_at = whole_number(step);
      if (!added_at) {
        return damaged(probe, text("expected a step after `from`, found {}", excerpt(step)));
      }
      condition.remove_prefix(step.size());
    }
    const auto arguments = arguments_in(probe, "always", text("{}: {}", probe.label, condition));
    if (!arguments) return fail(arguments.error());
    invariants.push_back({.name = probe.label,
                          .invariant = arguments->expression("CONDITION"),
                          .added_at = added_at});
    return {};
  }

  Result<void> parse_violation(const RecordedProbe& probe) {
    const std::vector<std::string_view> words = split_fields(probe.text);
    const std::vector<sim::Branch>& all = timeline_.branches();
    const auto branch =
        words.size() == 2 ? std::ranges::find(all, words[0], &sim::Branch::name) : all.end();
    const auto step = branch == all.end() ? std::nullopt : whole_number<std::size_t>(words[1]);
    if (!step || *step > branch->length()) {
      return damaged(probe,
                     text("expected a branch and one of its steps, found {}", excerpt(probe.text)));
    }
    out_.setup.violations.push_back(
        {.name = probe.label,
         .place = {static_cast<sim::BranchId>(branch - all.begin()), *step, all.size()},
         .is_forgotten =
             std::ranges::count(out_.setup.invariants, probe.label, &WatchedInvariant::name) == 0});
    return {};
  }

  Result<void> parse_break(const RecordedProbe& probe, std::uint64_t number) {
    const bool is_anchored = probe.kind == ProbeKind::SourceBreak;
    const std::string_view whole = probe.text;
    const std::string_view anchor = whole.substr(0, is_anchored ? whole.find(' ') : 0);
    std::string_view rest = whole.substr(anchor.size());
    const std::uint64_t hits = take_hit_count(rest);
    auto arguments = arguments_in(probe, "break", rest);
    if (!arguments) return fail(arguments.error());
    if (is_anchored) {
      const std::size_t plus = anchor.rfind('+');
      const std::size_t hash = std::min(anchor.rfind('#'), anchor.size());
      const auto offset =
          whole_number<std::uint16_t>(anchor.substr(0, hash).substr(std::min(plus + 1, hash)));
      if (plus == std::string_view::npos || !offset || !arguments->has("FILE:LINE")) {
        return damaged(probe,
                       text("expected FUNCTION+OFFSET and FILE:LINE, found {}", excerpt(whole)));
      }
      const std::string saved = arguments->text("FILE:LINE");
      const auto line = current_line(
          saved, {anchor.substr(0, plus), *offset, anchor.substr(std::min(hash + 1, anchor.size())),
                  arguments->has("true") || arguments->has("false")});
      if (!line) return leave_out(probe, line.error());
      if (line->is_guessed) {
        out_.warnings.push_back(text(
            "{}: breakpoint {} was at {} in the release that saved this run. Its function may have "
            "changed since, and it is now at {}",
            to_text(place_of_probe(probe)), probe.label, excerpt(saved), line->place));
      }
      arguments->change([&](std::string_view name, const std::string& old) {
        return name == "FILE:LINE" ? line->place : old;
      });
    }
    auto trigger = trigger_on_any_branch(*arguments);
    if (!trigger) return leave_out(probe, trigger.error());
    out_.setup.breakpoints.push_back({.number = number,
                                      .trigger = std::move(*trigger),
                                      .hits = hits,
                                      .stops_from = arguments->count("N", 1)});
    return {};
  }

  // The member or client that a breakpoint names may exist on another branch only.
  Result<Trigger> trigger_on_any_branch(const Arguments& arguments) const {
    auto trigger = trigger_of(timeline_.world(), arguments);
    if (trigger) return trigger;
    sim::Timeline other = timeline_;
    for (const sim::Branch& branch : timeline_.branches()) {
      if (!other.switch_to(branch.name)) continue;
      if (auto there = trigger_of(other.world(), arguments)) return there;
    }
    return trigger;
  }

  Result<void> leave_out(const RecordedProbe& probe, const Error& why) {
    out_.warnings.push_back(text("{}: breakpoint {} was not restored: {}",
                                 to_text(place_of_probe(probe)), probe.label, why.detail));
    return {};
  }

  std::string file_;
  const sim::Timeline& timeline_;
  std::set<std::pair<bool, std::uint32_t>> numbers_;  // is it a pin's, and the number
  ParsedSetup out_;
};

RecordedSetup recorded_setup_of(const Interpreter& run, bool has_hits) {
  RecordedSetup out;
  for (const TimelineMark& one : run.marks().all()) {
    out.marks.push_back(record_mark(one));
  }
  for (const Breakpoint& one : run.breakpoints())
    out.probes.push_back(probe_of(one, has_hits ? one.hits : 0));
  for (const Pin& one : run.pins().all()) {
    out.probes.push_back({ProbeKind::Pin, std::to_string(one.number), to_text(one.expression)});
  }
  for (const WatchedInvariant& one : run.invariants()) {
    // After a step back, an invariant can fail before the step at which it was added.
    const std::string from =
        one.added_at
            ? text("from {} ", std::min(*one.added_at, run.monitor().earliest_violation(one.name)))
            : "";
    out.probes.push_back({ProbeKind::Always, one.name, from + to_text(one.invariant)});
  }
  const std::vector<sim::Branch>& branches = run.timeline().branches();
  for (sim::BranchId no = 0; has_hits && no < branches.size(); ++no) {
    for (const UserViolation& one : run.monitor().violations_on(run.timeline(), no)) {
      out.probes.push_back(
          {ProbeKind::Violation, one.name, text("{} {}", branches[no].name, one.place.position)});
    }
  }
  return out;
}

}  // namespace

RecordedMark record_mark(const TimelineMark& mark) {
  return {.name = mark.name,
          .at = {.branch = mark.branch, .step = mark.position},
          .flags = mark_flags(mark)};
}

RecordedSetup record_setup(const Interpreter& run) {
  return recorded_setup_of(run, true);
}

RecordedSetup record_setup_without_hits(const Interpreter& run) {
  return recorded_setup_of(run, false);
}

Result<ParsedSetup> parse_setup(std::string_view file, const RecordedSetup& recorded,
                                const sim::Timeline& timeline) {
  SetupParser parser(file, timeline);
  for (const RecordedProbe& probe : recorded.probes) {
    if (const auto done = parser.parse(probe); !done) return fail(done.error());
  }
  ParsedSetup out = parser.take();
  for (const RecordedMark& one : recorded.marks) {
    const auto command =
        parse_command_text(text("{}, mark {}", file, one.name), "mark" + one.flags);
    if (!command) return fail(command.error());
    TimelineMark mark = mark_of(get<PlainCommand>(command->body).arguments, one.at.branch,
                                static_cast<std::size_t>(one.at.step));
    mark.name = one.name;
    out.setup.marks.push_back(std::move(mark));
  }
  return out;
}

}  // namespace orrery::script
