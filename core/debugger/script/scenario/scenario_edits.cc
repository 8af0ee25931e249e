// Changes a branch's lines, and puts their new run in the place of the old one. Undo and redo keep lines too.
#include <algorithm>
#include <ranges>
#include <set>
#include <utility>

#include "base/strings/plural.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/scenario/exact_replay.h"
#include "script/scenario/mark_mover.h"
#include "script/scenario/scenario.h"
#include "script/scenario/shared_lines.h"
#include "sim/branches.h"

namespace orrery::scenario {

// What an edit does to a branch that shares the edited lines.
struct EditableScenario::BranchChange {
  sim::BranchId branch = 0;
  LineChange lines;
};

// A branch before a change.
struct EditableScenario::Version {
  UserLines lines;
  std::map<std::uint64_t, LineResult> results = {};  // by the line's ID
  std::vector<std::string> offered = {};
  std::uint64_t edition = 0;
  KeptMarks kept = {};
  std::vector<BranchStart> starts = {};
  // -- what the change did
  bool changes_cluster = false;
  std::vector<BranchChange> elsewhere = {};
  // -- right after it
  script::MarkSet next_marks = {};
  std::uint64_t next_id = 0;
  std::uint64_t next_edition = 0;
  std::vector<std::size_t> lengths = {};  // of the branches
};

namespace {

constexpr std::size_t kMaxUndoneEdits = 100;

std::vector<std::size_t> branch_lengths(const sim::Timeline& timeline) {
  std::vector<std::size_t> out;
  for (const sim::Branch& branch : timeline.branches()) out.push_back(branch.length());
  return out;
}

std::unexpected<Error> edit_stopped() {
  return fail(Errc::Budget, "the edit was stopped, and the scenario is as it was");
}

Result<void> check_cluster_line(const UserLines& lines) {
  const auto first = std::ranges::find_if(
      lines, [](const UserLine& line) { return line.kind != UserLine::Kind::Comment; });
  if (first != lines.end() && first->kind == UserLine::Kind::Cluster &&
      std::ranges::count(lines, UserLine::Kind::Cluster, &UserLine::kind) == 1)
    return {};
  return fail(Errc::InvalidArgument,
              "line 1, and no other, must be `cluster`, and only comments may come before it");
}

UserLines with_cluster(UserLines lines, const std::string& cluster) {
  std::ranges::find(lines, UserLine::Kind::Cluster, &UserLine::kind)->text = cluster;
  return lines;
}

// Marks are no edits, so the lines of an earlier version get today's.
UserLines with_marks_of(UserLines lines, UserLines source) {
  std::erase_if(lines, [](const UserLine& one) { return one.kind == UserLine::Kind::Mark; });
  std::erase_if(source, [&](const UserLine& one) {
    return one.is_aside() && one.kind != UserLine::Kind::Mark && !index_of(lines, one.id);
  });
  return with_asides(std::move(lines), source);
}

std::string remark_on_lost(const script::MarkSet& before, const script::MarkSet& after) {
  std::vector<std::string> names;
  for (const script::TimelineMark& mark : after.all()) {
    const script::TimelineMark* old = before.find(mark.name);
    if (!mark.lost.empty() && old != nullptr && old->lost.empty()) names.push_back(mark.name);
  }
  return names.empty()
             ? ""
             : text("these marks stay, but their events no longer happen: {}", joined(names, ", "));
}

// The end of the last of the lines that led to the fork, in whatever order they are now.
std::size_t fork_after_edit(const UserLines& old_lines, const UserLines& lines, std::size_t fork) {
  std::set<std::uint64_t> shared;
  for (const UserLine& line : old_lines) {
    if (line.begin < fork && !line.is_aside()) shared.insert(line.id);
  }
  const auto last = std::ranges::find_if(
      lines.rbegin(), lines.rend(), [&](const UserLine& line) { return shared.contains(line.id); });
  return last == lines.rend() ? 0 : last->end;
}

std::string remark_on_edit(const script::MarkSet& before, const script::MarkSet& after,
                           const std::vector<std::string>& branches) {
  std::vector<std::string> out;
  if (!branches.empty()) {
    out.push_back(
        text("the edit also changes {}, whose marks share the line", joined(branches, ", ")));
  }
  const auto moved = std::ranges::count_if(after.all(), [&](const script::TimelineMark& one) {
    const script::TimelineMark* old = before.find(one.name);
    return one.lost.empty() && !one.changed.empty() && old != nullptr && *old != one;
  });
  if (moved > 0) {
    out.push_back(text("the edit has changed {}; `marks accept` removes the notices",
                       count_text(static_cast<std::uint64_t>(moved), "mark")));
  }
  if (std::string lost = remark_on_lost(before, after); !lost.empty())
    out.push_back(std::move(lost));
  return joined(out, "\n");
}

}  // namespace

Result<UserLines> EditableScenario::exact_lines_of(const script::Interpreter& run,
                                                   sim::BranchId branch,
                                                   const ProgressCallback& progress) {
  const BranchLines& known = branches_.at(branch);
  if (known.is_exact) return known.lines;
  sim::Timeline timeline = run.timeline();
  if (branch != timeline.branch()) (void)timeline.switch_to(timeline.branches()[branch].name);
  auto exact = exact_lines(timeline, timeline.config(), known.lines, progress);
  if (!exact) return fail(exact.error());
  give_ids(exact->lines);
  // The player has seen every step, which spares witness() a replay of its own.
  if (branch == branch_) exact->player.give_checks_to(run);
  return std::move(exact->lines);
}

Result<EditableScenario::Version> EditableScenario::current_version(
    const script::Interpreter& run, const ProgressCallback& progress) {
  if (!follow_all(run, progress)) return edit_stopped();
  if (!refusal_.empty()) return fail(Errc::Unsupported, refusal_);
  auto exact = exact_lines_of(run, branch_, progress);
  if (!exact) return exact.error().code == Errc::Budget ? edit_stopped() : fail(exact.error());
  while (!witness(run, 256)) {
    if (!progress.lasts(0, 0)) return edit_stopped();
  }
  for (const sim::Branch& one : run.timeline().branches() | std::views::drop(starts_.size()))
    starts_.push_back({one.parent, one.fork});
  Version out{.lines = *std::move(exact),
              .offered = offered(),
              .edition = run.edition(),
              .kept = KeptMarks(run),
              .starts = starts_};
  const WitnessedRun seen = witnessed(run);
  for (const UserLine& line : lines()) out.results[line.id] = result_of(line, seen);
  return out;
}

// Undo takes back exactly what its edit did elsewhere, although a line that comes back is no longer shared.
std::vector<EditableScenario::BranchChange> EditableScenario::changes_elsewhere(
    const script::Interpreter& run, const UserLines& lines, const Version* restored) const {
  std::vector<BranchChange> out;
  if (restored == nullptr && spares_other_branches_) return out;
  for (std::size_t i = restored == nullptr ? 0 : restored->elsewhere.size(); i-- > 0;) {
    const BranchChange& done = restored->elsewhere[i];
    out.push_back({done.branch, {.before = done.lines.after, .after = done.lines.before}});
  }
  const sim::Timeline& timeline = run.timeline();
  const std::vector<script::TimelineMark> marks = run.marks().all();
  for (sim::BranchId no = 0; !marks.empty() && no < timeline.branches().size(); ++no) {
    if (no == branch_ || std::ranges::contains(out, no, &BranchChange::branch)) continue;
    auto change = shared_change(this->lines(), lines, branches_.at(no).lines,
                                sim::common_past(timeline, branch_, no));
    const auto is_reached = [&](const script::TimelineMark& mark) {
      return (mark.position > change->begin || !mark.lost.empty()) &&
             script::is_on_branch(timeline, no, mark);
    };
    if (change && std::ranges::any_of(marks, is_reached)) out.push_back({no, *std::move(change)});
  }
  return out;
}

// Plays the current branch's new lines, those of the branches that it changes, and on another cluster those of all.
Result<EditableScenario::ReplayedBranches> EditableScenario::replay(
    const script::Interpreter& run, const sim::WorldConfig& config, UserLines lines,
    const std::vector<BranchChange>& elsewhere, const ProgressCallback& progress) {
  const std::string cluster = cluster_in(lines).text;
  std::map<sim::BranchId, UserLines> wanted{{branch_, std::move(lines)}};
  for (sim::BranchId no = 0; no < run.timeline().branches().size(); ++no) {
    const bool is_changed = std::ranges::contains(elsewhere, no, &BranchChange::branch);
    if (no == branch_ || (config == config_ && !is_changed)) continue;
    auto exact = exact_lines_of(run, no, progress);
    if (!exact) return fail(exact.error());
    for (const BranchChange& change : elsewhere) {
      if (change.branch == no) *exact = with_change(*exact, change.lines);
    }
    wanted[no] = with_cluster(*std::move(exact), cluster);
  }
  ReplayedBranches out;
  for (auto& [no, its_lines] : wanted) {
    // The root's timeline is taken over, and the others are copied into it.
    LinePlayer player(config, no == 0 ? LinePlayer::Use::Shown : LinePlayer::Use::Trial);
    if (!player.play_all(its_lines, progress)) return edit_stopped();
    out.emplace(no, Replayed{std::move(its_lines), std::move(player)});
  }
  return out;
}

void EditableScenario::take_replayed(script::Interpreter& run, ReplayedBranches replayed) {
  const LinePlayer& player = replayed.at(branch_).player;
  if (branch_ == 0 && player.run().timeline().config() == run.timeline().config())
    run.monitor().log() = player.run().monitor().log();
  player.give_checks_to(run);
  const std::string cluster = cluster_in(replayed.at(branch_).lines).text;
  for (auto& [no, one] : replayed) {
    BranchLines& listed = branches_[no];
    listed.lines = std::move(one.lines);
    // The gap that such a line leaves is filled with the commands that it ran, which have hashes.
    const auto hidden = std::erase_if(
        listed.lines, [&](const UserLine& line) { return shows_password(line, config_); });
    listed.spelled_marks.reset();
    listed.meant_marks.clear();
    give_ids(listed.lines);
    listed.gapless = 1;
    listed.is_exact = hidden == 0;
  }
  for (auto& [no, listed] : branches_)
    listed.lines = with_cluster(std::move(listed.lines), cluster);
  has_own_spelling_ = true;
  first_open_id_ = next_id_;
  follow_all(run, {});
}

// If a branch and its parent are both played again, their fork moves with the line that led to it.
std::vector<BranchStart> EditableScenario::starts_after(const sim::Timeline& old,
                                                        const ReplayedBranches& replayed,
                                                        const Version* restored) const {
  std::vector<BranchStart> out = starts_;
  for (const auto& [no, one] : replayed) {
    const sim::Branch& branch = old.branches()[no];
    if (no == 0 || !replayed.contains(branch.parent)) continue;
    out[no] = {branch.parent, fork_after_edit(branches_.at(no).lines, one.lines, branch.fork)};
    if (restored != nullptr && no < restored->starts.size() &&
        restored->starts[no].parent == branch.parent)
      out[no].fork = std::max(out[no].fork, restored->starts[no].fork);
  }
  return out;
}

// Otherwise an undo on that branch would also take back an edit that was made on another.
void EditableScenario::change_versions(const BranchChange& change) {
  BranchLines& listed = branches_.at(change.branch);
  for (Versions* versions : {&listed.undo, &listed.redo}) {
    for (std::shared_ptr<const Version>& version : *versions) {
      Version changed = *version;
      changed.lines = with_change(changed.lines, change.lines);
      version = std::make_shared<const Version>(std::move(changed));
    }
  }
}

Result<std::string> EditableScenario::replace(script::Interpreter& run, UserLines lines,
                                              Version& before, const Version* restored,
                                              const ProgressCallback& progress) {
  give_ids(lines);
  before.changes_cluster = cluster_in(lines).text != cluster_in(this->lines()).text;
  before.elsewhere =
      changes_elsewhere(run, with_cluster(lines, cluster_in(this->lines()).text), restored);
  const auto config = before.changes_cluster
                          ? config_of(cluster_in(lines).text, config_.settings.model())
                          : config_;
  auto replayed = config.and_then([&](const auto& one) {
    return replay(run, one, std::move(lines), before.elsewhere, progress);
  });
  if (!replayed)
    return replayed.error().code == Errc::Budget ? edit_stopped() : fail(replayed.error());
  const sim::Timeline old = run.timeline();
  BranchOrigins origins;
  sim::WorldConfig of_timeline = *config;
  for (sim::BranchId no = 0; no < old.branches().size(); ++no) {
    const auto found = replayed->find(no);
    origins.push_back(found == replayed->end()
                          ? script::Interpreter::BranchOrigin{&run, no}
                          : script::Interpreter::BranchOrigin{&found->second.player.run(), 0});
    // `compaction --batch-limit` changes a setting of the whole run.
    const sim::WorldConfig& used = origins.back().run->timeline().config();
    if (used != *config && (no == branch_ || of_timeline == *config)) of_timeline = used;
  }
  std::vector<BranchStart> starts = starts_after(old, *replayed, restored);
  auto timeline = rebuilt(old, of_timeline, origins, starts, progress);
  if (!timeline)
    return timeline.error().code == Errc::Budget ? edit_stopped() : fail(timeline.error());
  starts_ = std::move(starts);
  const auto carry_marks = [&](sim::BranchId no) {
    const std::size_t common = *config == config_ ? common_steps(old, no, *timeline, no) : 0;
    move_marks({no, old, branches_.at(no).lines, *timeline, replayed->at(no).lines, common},
               no == branch_, run.marks(), fact_record());
  };
  // The current branch comes last, because a `mark` line that the user has rewritten is final.
  for (const sim::BranchId no : *replayed | std::views::keys) {
    if (no != branch_) carry_marks(no);
  }
  carry_marks(branch_);
  std::vector<std::string> names;
  for (const BranchChange& change : before.elsewhere) {
    change_versions(change);
    names.push_back(old.branches()[change.branch].name);
  }
  run.continue_as(*std::move(timeline), origins);
  config_ = *config;
  take_replayed(run, *std::move(replayed));
  ++changes_;
  before.next_id = next_id_;
  before.next_edition = run.edition();
  before.lengths = branch_lengths(run.timeline());
  before.next_marks = run.marks();
  return remark_on_edit(before.kept.marks, run.marks(), names);
}

Result<std::string> EditableScenario::edit(script::Interpreter& run, UserLines lines,
                                           const ProgressCallback& progress) {
  if (!refusal_.empty()) return fail(Errc::Unsupported, refusal_);
  auto before = check_cluster_line(lines).and_then([&] { return current_version(run, progress); });
  if (!before) return fail(before.error());
  auto remark = replace(run, std::move(lines), *before, nullptr, progress);
  if (!remark) return remark;
  BranchLines& listed = branches_.at(branch_);
  listed.offered.clear();
  listed.redo.clear();
  if (listed.undo.size() == kMaxUndoneEdits) listed.undo.erase(listed.undo.begin());
  listed.undo.push_back(std::make_shared<const Version>(*std::move(before)));
  return remark;
}

void EditableScenario::take_lines(script::Interpreter& run, UserLines lines,
                                  const LinePlayer& player) {
  BranchLines& listed = enter_branch(run);
  // The gap that such a line leaves is filled with the commands that it ran, which have hashes.
  std::erase_if(lines, [&](const UserLine& line) { return shows_password(line, config_); });
  give_ids(lines);
  listed = {.lines = std::move(lines)};
  BranchOrigins origins;
  for (sim::BranchId no = 0; no < run.timeline().branches().size(); ++no)
    origins.push_back({&run, no});
  origins[branch_] = {&player.run(), 0};
  run.revive_faults(origins);
}

void EditableScenario::join_last_edits() {
  Versions& undo = branches_.at(branch_).undo;
  const auto last = undo.back();
  undo.pop_back();
  Version both = *undo.back();
  both.changes_cluster = both.changes_cluster || last->changes_cluster;
  both.elsewhere.insert(both.elsewhere.end(), last->elsewhere.begin(), last->elsewhere.end());
  both.next_marks = last->next_marks;
  both.next_id = last->next_id;
  both.next_edition = last->next_edition;
  both.lengths = last->lengths;
  undo.back() = std::make_shared<const Version>(std::move(both));
}

std::optional<std::string> EditableScenario::earlier_result(const UserLine& line,
                                                            const LineResult& now) const {
  if (!can_undo()) return std::nullopt;
  const auto& results = listed().undo.back()->results;
  const auto found = results.find(line.id);
  if (found == results.end()) return std::nullopt;
  const LineResult& before = found->second;
  // The remarks of a line without a client, such as who was elected, are worth showing too.
  const bool has_other_remark =
      now.client.kind == result::ClientResult::Kind::None && before.text != now.text;
  if (!has_other_remark && compare(before, now) == result::ResultChange::Same) return std::nullopt;
  return shown_text(before) == shown_text(now) ? before.text + ", with other contents"
                                               : shown_text(before);
}

bool EditableScenario::can_redo() const {
  if (!branches_.contains(branch_) || listed().redo.empty()) return false;
  return std::ranges::none_of(lines(), [&](const UserLine& line) {
    return !line.is_aside() && line.id >= listed().redo.back()->next_id;
  });
}

// Restores the last version in `from`, and keeps the present one in `to`.
Result<std::string> EditableScenario::return_to(script::Interpreter& run,
                                                Versions BranchLines::* from,
                                                Versions BranchLines::* to,
                                                const ProgressCallback& progress) {
  auto present = current_version(run, progress);
  if (!present) return fail(present.error());
  const auto wanted = (listed().*from).back();
  UserLines lines = with_newer_lines(wanted->lines, this->lines(), wanted->next_id);
  // An edit on another branch may have changed the cluster since.
  if (!wanted->changes_cluster)
    lines = with_cluster(std::move(lines), cluster_in(this->lines()).text);
  const bool is_untouched = run.edition() == wanted->next_edition &&
                            lines.size() == wanted->lines.size() &&
                            branch_lengths(run.timeline()) == wanted->lengths;
  auto remark = replace(run, with_marks_of(std::move(lines), this->lines()), *present, wanted.get(),
                        progress);
  if (!remark) return remark;
  if (is_untouched) run.set_edition(present->next_edition = wanted->edition);
  restore_marks(wanted->kept, wanted->next_marks, present->kept.marks, run);
  present->next_marks = run.marks();
  remark = remark_on_lost(present->kept.marks, run.marks());
  follow(run);
  BranchLines& listed = branches_.at(branch_);
  listed.offered = wanted->offered;
  (listed.*from).pop_back();
  (listed.*to).push_back(std::make_shared<const Version>(*std::move(present)));
  return remark;
}

Result<std::string> EditableScenario::undo(script::Interpreter& run,
                                           const ProgressCallback& progress) {
  if (!can_undo()) return fail(Errc::InvalidState, "there is no edit to undo on this branch");
  if (!can_redo()) branches_.at(branch_).redo.clear();
  return return_to(run, &BranchLines::undo, &BranchLines::redo, progress);
}

Result<std::string> EditableScenario::redo(script::Interpreter& run,
                                           const ProgressCallback& progress) {
  if (!can_redo())
    return fail(Errc::InvalidState, "there is no undone edit to redo on this branch");
  return return_to(run, &BranchLines::redo, &BranchLines::undo, progress);
}

Result<bool> EditableScenario::open(script::Interpreter& run, UserLines lines,
                                    const ProgressCallback& progress, std::size_t max_steps) {
  const auto config = config_of(cluster_in(lines).text, run.timeline().config().settings.model());
  if (!config) return fail(config.error());
  LinePlayer player(*config, LinePlayer::Use::Shown);
  std::size_t played = 0;
  const ProgressCallback by_lines{[&](std::uint64_t /*steps*/, std::uint64_t /*all*/) {
    return progress.lasts(played, lines.size());
  }};
  player.stop_after(max_steps);
  while (played < lines.size() && player.play(lines[played], by_lines)) ++played;
  if (played < lines.size()) {
    if (player.position() <= max_steps) return fail(Errc::Budget, "opening was stopped");
    run.adopt(player.run().timeline());
    run.monitor().log() = player.run().monitor().log();
    return false;
  }
  run.adopt(sim::Timeline(*config));
  start_over(run);
  run.continue_as(player.run().timeline(), {{&player.run(), 0}});
  run.marks() = player.run().marks();
  place_marks(run, lines, fact_record());
  ReplayedBranches replayed;
  replayed.emplace(0, Replayed{std::move(lines), std::move(player)});
  take_replayed(run, std::move(replayed));
  return true;
}

}  // namespace orrery::scenario
