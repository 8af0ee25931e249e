// Changes a scenario's lines, and puts their new run in the place of the old one.
#include <algorithm>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "script/scenario/scenario.h"

namespace orrery::scenario {

struct EditableScenario::BeforeEdit {
  script::Interpreter run;
  EditableScenario scenario;                     // without its history
  std::map<std::uint64_t, std::string> results;  // by the line's ID
  // -- right after the edit
  std::uint64_t next_id = 0;
  std::vector<std::size_t> lengths = {};  // of the branches
};

namespace {

constexpr std::size_t kMaxUndoneEdits = 100;

std::vector<std::size_t> branch_lengths(const sim::Timeline& timeline) {
  std::vector<std::size_t> out;
  for (const sim::Branch& branch : timeline.branches()) out.push_back(branch.length());
  return out;
}

tl::unexpected<Error> edit_stopped() {
  return fail(Errc::Budget, "the edit was stopped, and the scenario is as it was");
}

// How many steps the current branches of two timelines have in common.
std::size_t common_steps(const sim::Timeline& a, const sim::Timeline& b) {
  const std::size_t most =
      std::min(a.branches()[a.branch()].length(), b.branches()[b.branch()].length());
  std::size_t out = 0;
  while (out < most && a.action_before(out + 1) == b.action_before(out + 1)) ++out;
  return out;
}

// Adds the run of one branch to a timeline of several, so that an edit loses none of the others.
Result<sim::Timeline> grafted(sim::Timeline onto, const sim::Timeline& played) {
  const std::size_t fork = common_steps(onto, played);
  if (auto gone = onto.jump(fork); !gone) return fail(gone.error());
  for (int n = 1; !onto.start_branch(n == 1 ? "edited" : text("edited-{}", n));) ++n;
  const Sequence<sim::CommandMark>& commands = played.branches().front().commands;
  std::size_t next = 0;
  for (std::size_t at = fork; at < played.position(); ++at) {
    const std::size_t known = next;
    while (next < commands.size() && commands[next].at <= at) ++next;
    if (next != known) onto.begin_command(commands[next - 1].line);
    if (auto done = onto.perform(played.action_before(at + 1)); !done) return fail(done.error());
  }
  return onto;
}

// A mark after the first changed step stays with the line that it follows. Returns the names of those that cannot.
std::vector<std::string> move_marks(script::Interpreter& run, const sim::Timeline& old_timeline,
                                    const UserLines& old_lines, const UserLines& lines) {
  const sim::Timeline& timeline = run.timeline();
  const std::string& replaced = old_timeline.branches()[old_timeline.branch()].name;
  const bool is_same_cluster = timeline.config() == old_timeline.config();
  const std::size_t common = is_same_cluster ? common_steps(old_timeline, timeline) : 0;
  const bool has_others = timeline.branches().size() > 1;
  const bool keeps_all = timeline.branches().size() > old_timeline.branches().size();
  std::vector<std::string> lost;
  const script::MarkSet marks = std::exchange(run.marks(), {});
  for (script::TimelineMark mark : marks.all()) {
    const bool is_replaced = mark.branch == replaced && !keeps_all;
    const auto old = std::ranges::find(old_lines, mark.position, &UserLine::end);
    const auto now =
        old == old_lines.end() ? lines.end() : std::ranges::find(lines, old->id, &UserLine::id);
    const bool can_stay = is_replaced ? mark.position <= common || now != lines.end() : has_others;
    if (is_replaced) mark.branch = timeline.branches()[timeline.branch()].name;
    if (is_replaced && can_stay && mark.position > common) mark.position = now->end;
    can_stay ? run.marks().put(mark) : lost.push_back(mark.name);
  }
  return lost;
}

}  // namespace

void EditableScenario::take_played(const script::Interpreter& run, UserLines lines,
                                   const LinePlayer& player) {
  for (UserLine& line : lines) {
    if (line.id == 0) line.id = next_id_++;
    line.is_spelled = false;
  }
  branch_ = run.timeline().branch();
  std::erase_if(branches_,
                [&](const auto& one) { return one.first >= run.timeline().branches().size(); });
  const std::size_t count = lines.size();
  branches_[branch_] = {.lines = std::move(lines), .gapless = count};
  observation_ = Observation{branch_, player.world(), player.witness()};
}

Result<std::string> EditableScenario::replace(script::Interpreter& run, UserLines lines,
                                              const ProgressCallback& progress) {
  const bool is_same_cluster = lines.front().text == this->lines().front().text;
  const auto config =
      is_same_cluster ? config_ : config_of(lines.front().text, config_.settings.model());
  if (!config) return fail(config.error());
  LinePlayer player(*config, LinePlayer::Use::Shown);
  if (!player.play_all(lines, progress)) return edit_stopped();
  const sim::Timeline old = run.timeline();
  Result<sim::Timeline> timeline = player.run().timeline();
  const bool has_branches = old.branches().size() > 1;
  const bool keeps_branches = has_branches && timeline->config() == old.config();
  std::vector<std::size_t> others = branch_lengths(old);
  others.pop_back();
  if (!unedited_ || old.branch() != others.size() || branch_lengths(*unedited_) != others)
    unedited_ = old;
  if (keeps_branches) timeline = grafted(*unedited_, *timeline);
  if (!timeline) return fail(timeline.error());
  if (!keeps_branches) unedited_.reset();
  const UserLines old_lines = this->lines();
  run.continue_as(player.run(), *std::move(timeline));
  config_ = *config;
  take_played(run, std::move(lines), player);
  const std::vector<std::string> lost = move_marks(run, old, old_lines, this->lines());
  if (has_branches && !keeps_branches)
    return "the other branches belong to the old cluster; `scenario undo` brings them back";
  return lost.empty() ? "" : text("these marks have no place any more: {}", joined(lost, ", "));
}

Result<std::string> EditableScenario::edit(script::Interpreter& run, UserLines lines,
                                           const ProgressCallback& progress) {
  if (!refusal_.empty()) return fail(Errc::Unsupported, refusal_);
  if (lines.empty() || lines.front().kind != UserLine::Kind::Cluster ||
      std::ranges::count(lines, UserLine::Kind::Cluster, &UserLine::kind) != 1) {
    return fail(Errc::InvalidArgument, "line 1, and no other, must be `cluster`");
  }
  while (!witness(run, 256)) {
    if (!progress.lasts(0, 0)) return edit_stopped();
  }
  auto before = std::make_shared<BeforeEdit>(BeforeEdit{run, *this, {}});
  before->scenario.history_.clear();
  const WitnessedRun seen = witnessed(run);
  for (const UserLine& line : this->lines()) before->results[line.id] = result_of(line, seen).text;
  auto remark = replace(run, std::move(lines), progress);
  if (!remark) return remark;
  before->next_id = next_id_;
  before->lengths = branch_lengths(run.timeline());
  if (history_.size() == kMaxUndoneEdits) history_.erase(history_.begin());
  history_.push_back(std::move(before));
  return remark;
}

void EditableScenario::join_last_edits() {
  const auto last = history_.back();
  history_.pop_back();
  auto joined_edit = std::make_shared<BeforeEdit>(*history_.back());
  joined_edit->next_id = last->next_id;
  joined_edit->lengths = last->lengths;
  history_.back() = std::move(joined_edit);
}

const std::string* EditableScenario::earlier_result(const UserLine& line) const {
  if (history_.empty()) return nullptr;
  const auto found = history_.back()->results.find(line.id);
  return found == history_.back()->results.end() ? nullptr : &found->second;
}

Result<void> EditableScenario::undo(script::Interpreter& run, const ProgressCallback& progress) {
  if (history_.empty()) return fail(Errc::InvalidState, "there is no edit to undo");
  const auto before = history_.back();
  UserLines lines = before->scenario.lines();
  for (const UserLine& line : this->lines()) {
    if (line.id >= before->next_id) lines.push_back(line);
  }
  const bool has_gone_on = lines.size() != before->scenario.lines().size() ||
                           branch_lengths(run.timeline()) != before->lengths;
  if (has_gone_on) {
    if (const auto done = replace(run, std::move(lines), progress); !done)
      return fail(done.error());
    history_.pop_back();
    return {};
  }
  run.return_to(before->run);
  auto history = std::move(history_);
  history.pop_back();
  const std::uint64_t next_id = next_id_;  // Redo brings lines back with their IDs
  *this = before->scenario;
  next_id_ = next_id;
  history_ = std::move(history);
  return {};
}

Result<void> EditableScenario::open(script::Interpreter& run, UserLines lines,
                                    const ProgressCallback& progress) {
  const auto config = config_of(lines.front().text, server::kServerModel);
  if (!config) return fail(config.error());
  LinePlayer player(*config, LinePlayer::Use::Shown);
  if (!player.play_all(lines, progress)) return fail(Errc::Budget, "opening was stopped");
  run.adopt(sim::Timeline(*config));
  start_over(run);
  run.continue_as(player.run(), player.run().timeline());
  take_played(run, std::move(lines), player);
  return {};
}

}  // namespace orrery::scenario
