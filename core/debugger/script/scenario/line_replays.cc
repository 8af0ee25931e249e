#include "script/scenario/line_replays.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "explain/intervention.h"
#include "script/scenario/exact_replay.h"

namespace orrery::scenario {
namespace {

// Without its fault, a line such as `until n1.status == down` can wait for very long.
constexpr std::size_t kMaxExtraLineSteps = 200'000;

class LineReplays : public explain::ScenarioReplays {
 public:
  LineReplays(const EditableScenario& scenario, const script::Interpreter& run)
      : recorded_(run.timeline()),
        config_(scenario.config()),
        lines_(scenario.lines()),
        labels_(labels_of(lines_)),
        fired_(run.conditions().fired(run.timeline(), SIZE_MAX)) {}

  std::optional<explain::LineOfFault> line_of_fault(std::size_t step) const override {
    const auto index = index_of_fault(step);
    if (!index) return std::nullopt;
    return explain::LineOfFault{labels_[*index], lines_[*index].text};
  }

  void begin(const std::vector<std::size_t>& omitted) override {
    omitted_.clear();
    for (const std::size_t step : omitted) omitted_.insert(*index_of_fault(step));
    add_repairs();
    played_ = lines_;
    next_ = omitted_.empty() ? 0 : *omitted_.begin();
    player_ =
        omitted_.empty() ? LinePlayer(config_, LinePlayer::Use::Trial) : checkpoints_.at(next_);
    player_->stop_after(4 * lines_.back().end + kMaxExtraLineSteps);
    has_failed_ = false;
  }

  std::size_t advance(const ProgressCallback& progress) override {
    const LinePlayer before = *player_;
    UserLine& line = played_[next_];
    if (omitted_.empty() && can_inject(line)) checkpoints_.insert_or_assign(next_, before);
    if (!omitted_.contains(next_) && !player_->play(line, progress)) {
      has_failed_ = progress.lasts(0, 0);
      player_ = before;
      return 1;
    }
    if (++next_ == lines_.size() && omitted_.empty()) {
      has_failed_ = player_->position() != lines_.back().end || !follows(*player_, recorded_, 0);
      started_ = player_->witness().started();
    }
    return player_->position() - before.position() + 1;
  }

  bool is_done() const override { return has_failed_ || next_ == lines_.size(); }
  bool has_failed() const override { return has_failed_; }
  const sim::Timeline& timeline() const override { return player_->run().timeline(); }

  std::optional<result::ClientResult> result_of(
      const result::StartedWork& recorded) const override {
    const auto is_in = [](const UserLine& line, std::size_t step) {
      return step > line.begin && step <= line.end;
    };
    const auto line = std::ranges::find_if(
        lines_, [&](const UserLine& one) { return is_in(one, recorded.step); });
    if (line == lines_.end()) return std::nullopt;
    std::size_t earlier = 0;
    for (const result::StartedWork& one : started_)
      earlier += is_in(*line, one.step) && one.step < recorded.step ? 1U : 0U;
    const UserLine& again = played_[static_cast<std::size_t>(line - lines_.begin())];
    for (const result::StartedWork& one : player_->witness().started()) {
      if (is_in(again, one.step) && earlier-- == 0)
        return result::result_of(one, player_->world(), player_->witness());
    }
    return result::ClientResult();
  }

 private:
  static bool can_inject(const UserLine& line) {
    return line.kind == UserLine::Kind::Fault || line.kind == UserLine::Kind::WaitingFault;
  }

  // A `when` strikes in the middle of a later line.
  std::optional<std::size_t> index_of_fault(std::size_t step) const {
    std::optional<std::size_t> out;
    for (std::size_t i = 0; i < lines_.size(); ++i) {
      const script::FiredFault* fired = fault_of(lines_[i], fired_);
      if (fired != nullptr && step > fired->at && step <= fired->at + fired->actions) return i;
      if (can_inject(lines_[i]) && step > lines_[i].begin && step <= lines_[i].end) out = i;
    }
    return out;
  }

  // Whether the line does nothing but end faults that are left out. A `heal` may end others too.
  bool only_repairs_omitted(const UserLine& line) const {
    const script::FiredFault* fired = fault_of(line, fired_);
    const std::size_t begin = fired != nullptr ? fired->at : line.begin;
    const std::size_t end = fired != nullptr ? begin + fired->actions : line.end;
    bool repairs = false;
    for (std::size_t step = begin + 1; step <= end; ++step) {
      if (explain::is_injected_fault(recorded_.action_before(step))) return false;
      const std::size_t fault = explain::fault_ended_by(recorded_, step);
      const auto index = fault == 0 ? std::nullopt : index_of_fault(fault);
      if (fault != 0 && !(index && omitted_.contains(*index))) return false;
      repairs = repairs || fault != 0;
    }
    return repairs;
  }

  void add_repairs() {
    for (std::size_t i = omitted_.empty() ? lines_.size() : *omitted_.begin(); i < lines_.size();
         ++i) {
      if (can_inject(lines_[i]) && only_repairs_omitted(lines_[i])) omitted_.insert(i);
    }
  }

  sim::Timeline recorded_;
  sim::WorldConfig config_;
  UserLines lines_;
  std::vector<std::string> labels_;
  std::vector<script::FiredFault> fired_;
  // -- from the replay that leaves out nothing
  std::map<std::size_t, LinePlayer> checkpoints_;  // before each fault's line
  Sequence<result::StartedWork> started_;
  // -- the current replay
  std::set<std::size_t> omitted_;
  UserLines played_;
  std::optional<LinePlayer> player_;
  std::size_t next_ = 0;
  bool has_failed_ = false;
};

}  // namespace

// The pointer is never compared.
std::shared_ptr<explain::ScenarioReplays> replays_of(EditableScenario& scenario,
                                                     const script::Interpreter& run,
                                                     const ProgressCallback& progress) {
  // The lines of a lab are its author's, and may give its answer away.
  if (run.is_lab_run() || !scenario.follow(run, progress) || !scenario.refusal().empty())
    return nullptr;
  return std::make_shared<LineReplays>(scenario, run);
}

}  // namespace orrery::scenario
