// Changes a branch's lines, and puts their new run in the place of the old one. Undo and redo keep lines too.
#include <algorithm>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "script/scenario/exact_replay.h"
#include "script/scenario/mark_lines.h"
#include "script/scenario/scenario.h"

namespace orrery::scenario {

// A branch before a change.
struct EditableScenario::Version {
  UserLines lines;
  std::map<std::uint64_t, LineResult> results = {};  // by the line's ID
  std::vector<std::string> offered = {};
  std::uint64_t edition = 0;
  script::MarkSet marks = {};
  // -- what the change did
  bool changes_cluster = false;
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
  Version out{.lines = *std::move(exact),
              .offered = offered(),
              .edition = run.edition(),
              .marks = run.marks()};
  const WitnessedRun seen = witnessed(run);
  for (const UserLine& line : lines()) out.results[line.id] = result_of(line, seen);
  return out;
}

// Plays the current branch's new lines, and on another cluster also the lines of the other branches.
Result<EditableScenario::ReplayedBranches> EditableScenario::replay(
    const script::Interpreter& run, const sim::WorldConfig& config, UserLines lines,
    const ProgressCallback& progress) {
  const std::string cluster = cluster_in(lines).text;
  std::map<sim::BranchId, UserLines> wanted{{branch_, std::move(lines)}};
  for (sim::BranchId no = 0; config != config_ && no < run.timeline().branches().size(); ++no) {
    if (no == branch_) continue;
    auto exact = exact_lines_of(run, no, progress);
    if (!exact) return fail(exact.error());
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
    for (UserLine& line : listed.lines) line.is_spelled = false;
    give_ids(listed.lines);
    listed.gapless = 1;
    listed.is_exact = hidden == 0;
  }
  for (auto& [no, listed] : branches_)
    listed.lines = with_cluster(std::move(listed.lines), cluster);
  has_own_spelling_ = true;
  follow_all(run, {});
}

Result<std::string> EditableScenario::replace(script::Interpreter& run, UserLines lines,
                                              Version& before, const ProgressCallback& progress) {
  before.changes_cluster = cluster_in(lines).text != cluster_in(this->lines()).text;
  const auto config = before.changes_cluster
                          ? config_of(cluster_in(lines).text, config_.settings.model())
                          : config_;
  auto replayed = config.and_then(
      [&](const auto& one) { return replay(run, one, std::move(lines), progress); });
  if (!replayed)
    return replayed.error().code == Errc::Budget ? edit_stopped() : fail(replayed.error());
  const sim::Timeline old = run.timeline();
  BranchOrigins origins;
  sim::WorldConfig of_timeline = *config;
  for (sim::BranchId no = 0; no < old.branches().size(); ++no) {
    if (no == starts_.size())
      starts_.push_back({old.branches()[no].parent, old.branches()[no].fork});
    const auto found = replayed->find(no);
    origins.push_back(found == replayed->end()
                          ? script::Interpreter::BranchOrigin{&run, no}
                          : script::Interpreter::BranchOrigin{&found->second.player.run(), 0});
    // `compaction --batch-limit` changes a setting of the whole run.
    const sim::WorldConfig& used = origins.back().run->timeline().config();
    if (used != *config && (no == branch_ || of_timeline == *config)) of_timeline = used;
  }
  auto timeline = rebuilt(old, of_timeline, origins, starts_, progress);
  if (!timeline)
    return timeline.error().code == Errc::Budget ? edit_stopped() : fail(timeline.error());
  for (const auto& [no, one] : *replayed) {
    const std::size_t common = *config == config_ ? common_steps(old, no, *timeline, no) : 0;
    move_marks({no, old, branches_.at(no).lines, *timeline, one.lines, common}, run.marks());
  }
  run.continue_as(*std::move(timeline), origins);
  config_ = *config;
  take_replayed(run, *std::move(replayed));
  ++changes_;
  before.next_id = next_id_;
  before.next_edition = run.edition();
  before.lengths = branch_lengths(run.timeline());
  before.next_marks = run.marks();
  return remark_on_lost(before.marks, run.marks());
}

Result<std::string> EditableScenario::edit(script::Interpreter& run, UserLines lines,
                                           const ProgressCallback& progress) {
  if (!refusal_.empty()) return fail(Errc::Unsupported, refusal_);
  auto before = check_cluster_line(lines).and_then([&] { return current_version(run, progress); });
  if (!before) return fail(before.error());
  auto remark = replace(run, std::move(lines), *before, progress);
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
  auto remark = replace(run, with_marks_of(std::move(lines), this->lines()), *present, progress);
  if (!remark) return remark;
  if (is_untouched) run.set_edition(present->next_edition = wanted->edition);
  // An edit of the cluster on another branch has given these lines other steps.
  if (cluster_in(this->lines()).text == cluster_in(wanted->lines).text)
    restore_marks(wanted->marks, wanted->next_marks, present->marks, run.marks());
  present->next_marks = run.marks();
  remark = remark_on_lost(present->marks, run.marks());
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
  ReplayedBranches replayed;
  replayed.emplace(0, Replayed{std::move(lines), std::move(player)});
  take_replayed(run, std::move(replayed));
  return true;
}

}  // namespace orrery::scenario
