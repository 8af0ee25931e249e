#include "script/scenario/scenario.h"

#include <algorithm>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/debugger/mark_parts.h"
#include "script/console/release_options.h"
#include "script/console/syntax/parser.h"
#include "script/language/expression/evaluate.h"
#include "script/scenario/own_snapshots.h"
#include "script/scenario/recording/recording.h"
#include "script/scenario/recording_lines.h"
#include "script/scenario/standing_lines.h"
#include "script/scenario/step_spelling.h"
#include "sim/branches.h"
#include "sim/world_lookups.h"
#include "trace/fact_record.h"

namespace orrery::scenario {
namespace {

std::size_t length_of_branch(const sim::Timeline& timeline) {
  return timeline.branches()[timeline.branch()].length();
}

// requires: the first `gapless` lines follow each other
bool cover_branch(const UserLines& lines, std::size_t gapless, std::size_t length) {
  for (std::size_t i = gapless; i < lines.size(); ++i) {
    if (lines[i - 1].end < lines[i].begin) return false;
  }
  return lines.back().end == length;
}

std::string refusal_for(const sim::Timeline& timeline, std::size_t position) {
  const sim::Action action = timeline.action_before(position);
  if (const auto* install = get_if<sim::Install>(&action)) {
    if (!install->is_restored)
      return "This run began with data from files, so its lines cannot be played again.";
    if (!restores_own_snapshot(timeline, position))
      return "This run restored a snapshot that it did not save, so it cannot be played again.";
  }
  if (holds_alternative<sim::Arrive>(action) ||
      sim::submitted<client::ExternalClientCommand>(action) != nullptr) {
    if (is_recording(timeline)) return std::string(kRealClientsRefusal);
    return "Real members or their data took part in this run, so it cannot be played again.";
  }
  return {};
}

// What is left of a line that was stopped after its first step: a request is still sent.
std::optional<UserLine> first_step_of(UserLine line) {
  const auto command = script::parse_command_text("", line.text);
  const auto* plain = command ? get_if<script::PlainCommand>(&command->body) : nullptr;
  if (plain == nullptr || !plain->row->is_call || plain->arguments.is_on("--slow"))
    return std::nullopt;
  script::PlainCommand sent = *plain;
  sent.arguments.set("--background", "true");
  const auto appended = script::parse_command_text("", line.text + " &");
  const bool can_append = appended && appended->body == script::CommandBody(sent);
  line.text = can_append ? line.text + " &" : script::to_text(sent);
  line.end = line.begin + 1;
  line.error.clear();
  return line;
}

// A typed command that was refused is a slip, but a failed `expect` is a result.
std::optional<UserLine> line_to_record(const script::Interpreter& run,
                                       const PlayedCommand& played) {
  const std::optional<UserLine>& line = played.line;
  // The timeline has the lines inside a `repeat`, with hashes in place of their passwords.
  if (!line || shows_password(*line, run.world().config())) return std::nullopt;
  // A lab's asides are its author's, and may tell its answer.
  if (line->is_aside() && run.is_lab_run()) return std::nullopt;
  const std::optional<Error>& error = played.outcome.error;
  if (line->end == line->begin) {
    const bool stays =
        line->error.empty() || played.is_of_script || line->kind == UserLine::Kind::Check;
    return stays ? line : std::nullopt;
  }
  const bool is_stopped = run.break_met() || (error && error->code == Errc::Budget &&
                                              line->kind != UserLine::Kind::Wait);
  return is_stopped ? first_step_of(*line) : line;
}

}  // namespace

void EditableScenario::start_over(const script::Interpreter& run) {
  *this = {};
  adoptions_ = run.adoptions();
  config_ = run.timeline().config();
  may_lack_standing_lines_ = true;
  const std::string text =
      config_ == sim::WorldConfig() ? "cluster 3" : script::cluster_line(config_);
  branches_[0].lines.push_back({.text = text, .kind = UserLine::Kind::Cluster, .id = next_id_++});
  if (!config_.program.empty() || config_.function != nullptr)
    refusal_ = "This run executes your own code. `rerun` plays it again after you change that.";
}

EditableScenario::BranchLines& EditableScenario::enter_branch(const script::Interpreter& run) {
  const sim::Timeline& timeline = run.timeline();
  const auto fits = [&](const auto& one) {
    return one.first < timeline.branches().size() &&
           one.second.lines.back().end <= timeline.branches()[one.first].length();
  };
  if (adoptions_ != run.adoptions() || !std::ranges::all_of(branches_, fits)) start_over(run);
  const sim::BranchId branch = timeline.branch();
  if (!branches_.contains(branch)) {
    sim::BranchId source = branch_;
    const auto shared = [&](sim::BranchId other) {
      return sim::common_past(timeline, other, branch);
    };
    for (const auto& [other, lines] : branches_) {
      if (shared(other) > shared(source)) source = other;
    }
    branches_[branch] = forked(branches_.at(source), shared(source));
  }
  may_lack_standing_lines_ = may_lack_standing_lines_ || branch_ != branch;
  branch_ = branch;
  return branches_.at(branch);
}

EditableScenario::BranchLines EditableScenario::forked(const BranchLines& source,
                                                       std::size_t fork) {
  BranchLines out{.lines = {}};
  for (const UserLine& line : source.lines) {
    const bool is_later = line.end > fork;
    const auto sent = is_later && line.begin < fork ? first_step_of(line) : std::nullopt;
    const bool is_written =
        line.begin >= fork || (line.kind == UserLine::Kind::Wait && !line.is_spelled);
    if (!is_later || sent) {
      out.lines.push_back(sent.value_or(line));
    } else if (is_written && line.kind != UserLine::Kind::Mark) {
      out.offered.push_back(line.text);
    }
  }
  return out;
}

void EditableScenario::give_ids(UserLines& lines) {
  for (UserLine& line : lines) {
    if (line.id == 0) line.id = next_id_++;
  }
}

// The comments right above it are about the new run.
void EditableScenario::record_cluster(const script::Interpreter& run, const UserLine& line) {
  UserLines lines;
  if (adoptions_ == run.adoptions() - 1) {
    const UserLines& old = this->lines();
    const auto is_comment = [](const UserLine& one) { return one.kind == UserLine::Kind::Comment; };
    lines.assign(std::ranges::find_if_not(old.rbegin(), old.rend(), is_comment).base(), old.end());
  }
  lines.push_back(line);
  for (UserLine& one : lines) one = {.text = one.text, .kind = one.kind};
  start_over(run);
  give_ids(lines);
  branches_[0].lines = std::move(lines);
}

void EditableScenario::add_standing_lines(const script::Interpreter& run, std::size_t position,
                                          std::size_t kept) {
  BranchLines& listed = branches_.at(branch_);
  const std::size_t count = listed.lines.size();
  UserLines missing = missing_lines(run, position, listed.lines, listed.offered);
  if (missing.empty() && listed.lines.size() == count) return;
  give_ids(missing);
  listed.lines.insert(listed.lines.end() - static_cast<std::ptrdiff_t>(kept), missing.begin(),
                      missing.end());
  listed.gapless = 1;
  listed.is_exact = false;
}

void EditableScenario::record(const script::Interpreter& run, const PlayedCommand& played) {
  if (played.line && played.line->kind == UserLine::Kind::Cluster) {
    played.outcome.error ? void(enter_branch(run)) : record_cluster(run, *played.line);
    return;
  }
  BranchLines& listed = enter_branch(run);
  const sim::Timeline& timeline = run.timeline();
  const bool is_at_end =
      played.has_stepped || (played.was_at_tip && timeline.branch() == played.branch);
  may_lack_standing_lines_ =
      may_lack_standing_lines_ || !is_at_end || (played.is_nested && !played.line);
  if (!is_at_end || played.position < listed.lines.back().end) return;
  const std::optional<UserLine> line = line_to_record(run, played);
  if (line) listed.lines.emplace_back(*line).id = next_id_++;
  const bool has_stepped = played.has_stepped && timeline.at_tip();
  if (line || has_stepped) listed.is_exact = false;
  // They must stand before the first step that they were in force for.
  if (has_stepped && std::exchange(may_lack_standing_lines_, false))
    add_standing_lines(run, played.position, line ? 1 : 0);
}

void EditableScenario::record_comment(const script::Interpreter& run, const std::string& comment) {
  if (run.is_lab_run()) return;
  const std::size_t end = length_of_branch(run.timeline());
  UserLines& lines = enter_branch(run).lines;
  lines.push_back({.text = std::string(trimmed(comment)),
                   .kind = UserLine::Kind::Comment,
                   .id = next_id_++,
                   .begin = end,
                   .end = end});
}

bool EditableScenario::fill_gap(const script::Interpreter& run, std::size_t end, UserLines& lines,
                                const ProgressCallback& progress) {
  const sim::Timeline& timeline = run.timeline();
  const std::size_t begin = lines.back().end;
  for (std::size_t at = begin + 1; at <= end && refusal_.empty(); ++at)
    refusal_ = refusal_for(timeline, at);
  if (refusal_.empty()) {
    if (std::exchange(timeline_of_waits_, run.timelines()) != run.timelines()) waits_ = {};
    return spell_steps(timeline,
                       {.begin = begin,
                        .end = end,
                        .fired = run.conditions().fired(timeline, SIZE_MAX),
                        .waits = &waits_,
                        .first_open_id = first_open_id_},
                       lines, progress);
  }
  for (UserLine& line : recorded_lines(timeline, begin, end)) {
    const auto parsed = parse_line(line.text);
    line.kind = parsed && !parsed->is_aside() ? parsed->kind : UserLine::Kind::Wait;
    line.is_recorded = true;
    if (line.kind != UserLine::Kind::Cluster) lines.push_back(std::move(line));
  }
  lines.back().end = end;
  return true;
}

bool EditableScenario::fill_gaps(const script::Interpreter& run, const ProgressCallback& progress) {
  BranchLines& listed = enter_branch(run);
  UserLines& lines = listed.lines;
  const UserLines rest(lines.begin() + static_cast<std::ptrdiff_t>(listed.gapless), lines.end());
  lines.resize(listed.gapless);
  bool goes_on = true;
  const auto reach = [&](std::size_t position) {
    if (lines.back().end < position) listed.is_exact = false;
    goes_on = goes_on && (lines.back().end >= position || fill_gap(run, position, lines, progress));
    if (goes_on) listed.gapless = lines.size();
  };
  for (const UserLine& line : rest) {
    reach(line.begin);
    lines.push_back(line);
  }
  reach(length_of_branch(run.timeline()));
  give_ids(lines);
  return goes_on;
}

trace::FactRecord& EditableScenario::fact_record() {
  if (fact_record_.use_count() != 1) {
    fact_record_ = fact_record_ ? std::make_shared<trace::FactRecord>(*fact_record_)
                                : std::make_shared<trace::FactRecord>();
  }
  return *fact_record_;
}

void EditableScenario::place_new_marks(script::Interpreter& run, script::Outcome& outcome) {
  const auto is_new = [](const script::TimelineMark& one) {
    return one.lost.empty() && script::names_facts(one.screen);
  };
  if (std::ranges::none_of(run.marks().all(), is_new)) return;
  fill_gaps(run, {});
  for (const script::TimelineMark& one : place_marks(run, lines(), fact_record())) {
    const std::string loss = one.lost.empty() ? "" : ". " + one.loss();
    outcome.add(script::Piece::Kind::Note, text("{} is step {}{}\n", one.name, one.position, loss));
  }
}

void EditableScenario::follow_marks(const script::Interpreter& run) {
  BranchLines& listed = branches_.at(branch_);
  const auto present = [&] {
    SpelledMarks out{.marks = run.marks().all(), .lines = {}, .end = listed.lines.back().end};
    for (const UserLine& line : listed.lines) {
      if (line.kind == UserLine::Kind::Mark)
        out.lines.emplace_back(line.text + line.error, line.end);
    }
    return out;
  };
  if (listed.spelled_marks == present()) return;
  spell_marks(run, listed.lines, listed.meant_marks, fact_record());
  listed.spelled_marks = present();
}

bool EditableScenario::follow(const script::Interpreter& run, const ProgressCallback& progress) {
  if (!fill_gaps(run, progress)) return false;
  if (!refusal_.empty()) return true;
  BranchLines& listed = branches_.at(branch_);
  if (std::exchange(may_lack_standing_lines_, false) && has_anything_standing(run, listed.lines)) {
    const std::size_t end = length_of_branch(run.timeline());
    script::Interpreter at_end = run;
    if (!run.timeline().at_tip()) (void)at_end.go_to(end);
    add_standing_lines(at_end, end, 0);
  }
  follow_marks(run);
  give_ids(listed.lines);
  listed.gapless = listed.lines.size();
  return true;
}

bool EditableScenario::follow_all(const script::Interpreter& run,
                                  const ProgressCallback& progress) {
  if (!follow(run, progress)) return false;
  const std::vector<sim::Branch>& all = run.timeline().branches();
  bool goes_on = true;
  std::optional<script::Interpreter> there;  // a copy costs as much as there are branches
  for (sim::BranchId no = 0; goes_on && refusal_.empty() && no < all.size(); ++no) {
    const auto known = branches_.find(no);
    if (known != branches_.end() &&
        cover_branch(known->second.lines, known->second.gapless, all[no].length())) {
      known->second.gapless = known->second.lines.size();
      continue;
    }
    if (!there) there = run;
    (void)there->switch_to(all[no].name);
    goes_on = fill_gaps(*there, progress);
  }
  branch_ = run.timeline().branch();
  return goes_on;
}

WitnessedRun EditableScenario::witnessed(const script::Interpreter& run) const {
  script::ViolationLog& log = run.monitor().log();
  log.follow(run.timeline());
  WitnessedRun out{log.last_world(run.timeline()), log.witness(),
                   run.conditions().fired(run.timeline(), SIZE_MAX),
                   run.monitor().violations_on(run.timeline(), run.timeline().branch())};
  // One that was stated on another branch has not been checked on this one.
  for (const script::WatchedInvariant& one : run.invariants()) {
    if (!script::holds(one.invariant, script::WorldTerms(out.world)).value_or(true))
      out.broken.push_back({.name = one.name, .place = {.position = SIZE_MAX}});
  }
  return out;
}

}  // namespace orrery::scenario
