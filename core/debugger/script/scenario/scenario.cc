#include "script/scenario/scenario.h"

#include <algorithm>
#include <utility>

#include "script/console/password_hashing.h"
#include "script/console/release_options.h"
#include "script/console/syntax/parser.h"
#include "script/scenario/step_spelling.h"
#include "sim/branches.h"
#include "sim/replay.h"
#include "sim/world_lookups.h"

namespace orrery::scenario {
namespace {

std::size_t length_of_branch(const sim::Timeline& timeline) {
  return timeline.branches()[timeline.branch()].length();
}

std::string refusal_for(const sim::Action& action) {
  if (holds_alternative<sim::Install>(action))
    return "This run began with data from files, so its lines cannot be played again.";
  if (holds_alternative<sim::Arrive>(action) ||
      sim::submitted<client::ExternalClientCommand>(action) != nullptr) {
    return "Real clients took part in this run, and Orrery cannot make them act again.";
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

std::optional<UserLine> line_of(const script::CommandBody& body, const std::string& typed) {
  const auto kind = kind_of(body);
  if (!kind) return wait_of_continue(body);
  const auto* plain = get_if<script::PlainCommand>(&body);
  // The timeline has the lines inside a `repeat`, with hashes in place of their passwords.
  if (plain != nullptr && !plain->row->is_call && script::names_a_password(typed))
    return std::nullopt;
  const std::string meant = script::to_text(body);
  if (typed == meant) return UserLine{.text = meant, .kind = *kind};
  const auto same = parse_line(typed);
  const bool is_usable = same && script::parse_command_text("", same->text)->body == body;
  return UserLine{.text = is_usable ? same->text : meant, .kind = *kind};
}

}  // namespace

EditableScenario::CommandStart EditableScenario::start_of(const script::Interpreter& run) {
  return {run.timeline().branch(), run.timeline().position(), run.timeline().at_tip()};
}

void EditableScenario::start_over(const script::Interpreter& run) {
  *this = {};
  adoptions_ = run.adoptions();
  config_ = run.timeline().config();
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
    branches_[branch] = forked(branches_.at(source), shared(source), run);
  }
  branch_ = branch;
  return branches_.at(branch);
}

// A `when` stays if its fault has fired on the new branch or still may, wherever it was typed.
EditableScenario::BranchLines EditableScenario::forked(const BranchLines& source, std::size_t fork,
                                                       const script::Interpreter& run) {
  const auto fired = run.conditions().fired(run.timeline(), SIZE_MAX);
  UserLines all = source.lines;
  all.insert(all.end(), armed_in_past_.begin(), armed_in_past_.end());
  armed_in_past_.clear();
  BranchLines out{.lines = {}};
  for (UserLine& line : all) {
    const bool is_later = line.end > fork;
    if (line.kind == UserLine::Kind::WaitingFault) {
      line.begin = line.end = std::min(line.begin, fork);
      if (!out.lines.empty()) line.begin = line.end = std::max(line.begin, out.lines.back().end);
      const bool is_alive =
          fault_of(line, fired) != nullptr || run.conditions().is_waiting(line.armed);
      is_alive ? out.lines.push_back(line) : out.offered.push_back(line.text);
      continue;
    }
    const auto sent = is_later && line.begin < fork ? first_step_of(line) : std::nullopt;
    if (!is_later || sent) {
      out.lines.push_back(sent.value_or(line));
    } else if (line.begin >= fork || (line.kind == UserLine::Kind::Wait && !line.is_spelled)) {
      out.offered.push_back(line.text);
    }
  }
  return out;
}

void EditableScenario::record(const script::Interpreter& run, const CommandStart& start,
                              const script::CommandBody& body, const std::string& typed,
                              const script::Outcome& outcome) {
  BranchLines& listed = enter_branch(run);
  std::optional<UserLine> line = line_of(body, typed);
  if (!line) return;
  if (line->kind == UserLine::Kind::Cluster) {
    if (!outcome.error) listed.lines.front().text = line->text;
    return;
  }
  const sim::Timeline& timeline = run.timeline();
  const bool is_new_branch = timeline.branch() != start.branch;
  line->id = next_id_++;
  line->begin = start.position;
  if (!start.is_at_tip && !is_new_branch) {
    if (line->kind != UserLine::Kind::WaitingFault || outcome.error) return;
    note_outcome(*line, body, run, outcome);
    return armed_in_past_.push_back(*std::move(line));
  }
  if (line->begin < listed.lines.back().end) return;
  note_outcome(*line, body, run, outcome);
  const bool has_steps = line->end > line->begin;
  const bool is_stopped =
      run.break_met() ||
      (outcome.error && outcome.error->code == Errc::Budget && line->kind != UserLine::Kind::Wait);
  if (has_steps && is_stopped) line = first_step_of(*std::move(line));
  if (line && (has_steps || line->error.empty())) listed.lines.push_back(*std::move(line));
}

bool EditableScenario::fill_gap(const script::Interpreter& run, std::size_t end, UserLines& lines,
                                const ProgressCallback& progress) {
  const sim::Timeline& timeline = run.timeline();
  const std::size_t begin = lines.back().end;
  for (std::size_t at = begin + 1; at <= end && refusal_.empty(); ++at)
    refusal_ = refusal_for(timeline.action_before(at));
  if (refusal_.empty()) {
    return spell_steps(timeline, {begin, end, run.conditions().fired(timeline, SIZE_MAX)}, lines,
                       progress);
  }
  for (UserLine& line : recorded_lines(timeline, begin, end)) {
    const auto parsed = parse_line(line.text);
    line.kind = parsed ? parsed->kind : UserLine::Kind::Wait;
    line.is_recorded = true;
    if (line.kind != UserLine::Kind::Cluster) lines.push_back(std::move(line));
  }
  lines.back().end = end;
  return true;
}

bool EditableScenario::follow(const script::Interpreter& run, const ProgressCallback& progress) {
  BranchLines& listed = enter_branch(run);
  UserLines& lines = listed.lines;
  const UserLines rest(lines.begin() + static_cast<std::ptrdiff_t>(listed.gapless), lines.end());
  lines.resize(listed.gapless);
  bool goes_on = true;
  const auto reach = [&](std::size_t position) {
    goes_on = goes_on && (lines.back().end >= position || fill_gap(run, position, lines, progress));
    if (goes_on) listed.gapless = lines.size();
  };
  for (const UserLine& line : rest) {
    reach(line.begin);
    lines.push_back(line);
  }
  reach(length_of_branch(run.timeline()));
  for (UserLine& line : lines) {
    if (line.id == 0) line.id = next_id_++;
  }
  return goes_on;
}

bool EditableScenario::witness(const script::Interpreter& run, std::size_t max_steps) {
  const sim::Timeline& timeline = run.timeline();
  const bool is_valid = observation_ && observation_->world.config() == timeline.config() &&
                        observation_->world.steps() <=
                            sim::common_past(timeline, observation_->branch, timeline.branch());
  if (!is_valid) observation_ = Observation{.world = sim::World(timeline.config())};
  observation_->branch = timeline.branch();
  sim::World& world = observation_->world;
  for (; world.steps() < length_of_branch(timeline); --max_steps) {
    if (max_steps == 0) return false;
    const auto position = static_cast<std::size_t>(world.steps());
    const sim::Action action = timeline.action_before(position + 1);
    observation_->witness.before_step(world, action);
    sim::walk_on(timeline, position, world);
    observation_->witness.after_step(world, action);
  }
  return true;
}

WitnessedRun EditableScenario::witnessed(const script::Interpreter& run) const {
  return {observation_->world, observation_->witness,
          run.conditions().fired(run.timeline(), SIZE_MAX)};
}

}  // namespace orrery::scenario
