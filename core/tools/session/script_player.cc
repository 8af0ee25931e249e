#include "session/script_player.h"

#include <algorithm>
#include <limits>
#include <optional>
#include <utility>

#include "base/assert.h"
#include "narration/recent_sentences.h"
#include "script/console/syntax/parser.h"
#include "sim/fault_repairs.h"
#include "sim/invariants/run_invariants.h"

namespace orrery::course {

namespace {

// Another run than the one before?
bool begins_again(const script::CommandBody& line) {
  const script::CommandBody body = script::without_quietly(line);
  const script::Arguments* load = script::arguments_of(body, "load");
  return holds_alternative<script::Cluster>(body) || (load != nullptr && !load->has("MEMBER"));
}

// What was violated in the steps that do not lead to the cursor: those after it, and those of other branches.
std::vector<script::Finding> findings_elsewhere(script::Interpreter& run) {
  const sim::Timeline& here = run.timeline();
  if (here.at_tip() && here.branches().size() == 1) return {};
  std::vector<script::Finding> out;
  sim::Timeline there = here;
  script::ViolationLog log = run.monitor().log();
  for (const sim::Branch& branch : here.branches()) {
    if (!there.switch_to(branch.name)) continue;
    const script::Report report = log.report(there, false);
    for (script::Finding one : report.steps) {
      if (there.branch() != here.branch()) one.what.sentence += " (on branch " + branch.name + ")";
      out.push_back(std::move(one));
    }
  }
  return out;
}

}  // namespace

Result<ScriptPlayer> ScriptPlayer::open(const std::string& file, const Variation& variation) {
  auto script = script_in(file, variation);
  if (!script) return fail(script.error());
  ScriptPlayer play(std::move(*script));
  play.session_.vary(variation);
  play.session_.prepare_for(play.script_);
  return play;
}

LabScene ScriptPlayer::next() {
  check(!done(), "the play has another scene");
  LabScene scene{.command = cursor_.command(script_), .line = {}, .outcome = {}};
  scene.line = script::to_text(scene.command.body);
  ++position_;
  if (looks_at_invariants_) {
    // One command can end several runs, if it plays another script. Searches replace the runs of copies.
    session_.interpreter().set_before_adopt(
        [this, line = scene.command.place.line](const script::DebuggedRun& replaced) {
          if (&replaced == &session_.interpreter()) find_broken(broken_, line);
        });
  }
  const sim::Timeline& timeline = session_.interpreter().timeline();
  scene.from = timeline.position();
  scene.outcome = session_.execute(script_, cursor_.block(), cursor_.index());
  if (begins_again(scene.command.body)) scene.from = timeline.position();
  if (looks_at_invariants_) session_.interpreter().set_before_adopt({});
  if (holds_alternative<script::Listen>(scene.outcome.demand)) {
    scene.outcome.error =
        script::fail_at(
            scene.command.place,
            "a script cannot start the API server for external clients; use `listen` in "
            "`orrery console` or in the debugger")
            .error();
  }
  const auto end_block = [&](std::size_t block, const script::Outcome& printed) {
    auto same = session_.compare(script_.file, script_.blocks[block], printed);
    if (same && script_.blocks[block].has_expectation) ++held_;
    return same;
  };
  if (!scene.outcome.error) {
    const auto same = cursor_.advance(script_, scene.outcome, end_block);
    if (!same) scene.outcome.error = same.error();
  }
  if (!scene.outcome.error && !is_unseen_) foresee(scene);
  ended_ = scene.outcome.error || holds_alternative<script::Quit>(scene.outcome.demand);
  if (!scene.outcome.error && script::has_trait(scene.command.body, script::Trait::Checks)) ++held_;
  return scene;
}

LabScene ScriptPlayer::next_unseen() {
  const bool was_unseen = std::exchange(is_unseen_, true);
  LabScene scene = next();
  is_unseen_ = was_unseen;
  return scene;
}

Result<void> ScriptPlayer::skip_to(std::size_t position) {
  std::optional<Error> error;
  while (!done() && position_ < position) error = next_unseen().outcome.error;
  return error ? fail(*error) : Result<void>();
}

Result<void> ScriptPlayer::to_end() {
  return skip_to(std::numeric_limits<std::size_t>::max());
}

// Finds the question's answer by playing ahead to where the simulation reveals it. A starter package cannot do this.
void ScriptPlayer::foresee(LabScene& scene) const {
  auto* ask = get_if<script::Ask>(&scene.outcome.demand);
  if (ask == nullptr || ask->is_revealed()) return;
  ScriptPlayer ahead = *this;
  ahead.is_unseen_ = true;
  ahead.looks_at_invariants_ = false;
  while (!ahead.done()) {
    const LabScene next = ahead.next();
    scene.outcome.error = next.outcome.error;
    if (next.outcome.error) return;
    if (holds_alternative<script::Ask>(next.command.body)) return;
    if (script::arguments_of(next.command.body, "reveal") == nullptr) continue;
    *ask = ahead.session_.interpreter().question().posed()->ask;
    return;
  }
}

void ScriptPlayer::find_broken(std::vector<ViolatedInvariant>& found, std::uint32_t ended_by) {
  const auto of_earlier_runs = std::ssize(found);
  const auto add = [&](const Violation& what, std::size_t step) {
    const bool is_known = std::any_of(
        found.begin() + of_earlier_runs, found.end(),
        [&](const ViolatedInvariant& one) { return one.what.invariant == what.invariant; });
    if (!is_known) {
      found.push_back({.what = what,
                       .step = step,
                       .ended_by = ended_by,
                       .is_expected = session_.expects_violation(what.invariant)});
    }
  };
  const script::Report report = session_.interpreter().report(true);
  for (const script::Finding& one : report.steps) add(one.what, one.position);
  for (const script::Finding& one : findings_elsewhere(session_.interpreter()))
    add(one.what, one.position);
  const sim::World& world = session_.interpreter().world();
  for (const Violation& one : invariants::panic_violations(world))
    add(one, session_.interpreter().timeline().position());
  // A partitioned or held member has not failed. The whole-run properties apply only once it is back.
  if (!world.network().cuts().empty() || !world.held().empty()) return;
  if (!sim::lasting_faults(world).empty()) return;
  for (const Violation& one : report.at_rest) {
    add(one, session_.interpreter().timeline().position());
  }
}

std::vector<ViolatedInvariant> ScriptPlayer::violated_invariants() {
  std::vector<ViolatedInvariant> out = broken_;
  find_broken(out, 0);
  return out;
}

std::vector<narration::NarratedStep> ScriptPlayer::landmarks(const LabScene& scene,
                                                             std::size_t max_count) const {
  return narration::recent_narration(
      session_.interpreter().timeline(),
      {.from = scene.from, .max_steps = max_count, .limit = narration::Rank::Landmark});
}

Result<script::Script> rewrite(script::Script script, const Capabilities& capabilities) {
  FileSession session;
  session.prepare_for(script);
  session.grant(capabilities);
  const auto execute = [&](const script::ScriptCursor& at) -> Result<script::Outcome> {
    const script::Command& command = at.command(script);
    script::Outcome outcome = session.execute(command, script::to_text(command.body));
    if (outcome.error) return fail(*outcome.error);
    return outcome;
  };
  const auto end_block = [&](std::size_t number, const script::Outcome& printed) {
    script::ScriptBlock& block = script.blocks[number];
    block.expected = script::line_texts(script::output_of(printed));
    block.has_expectation = block.has_expectation || !block.expected.empty();
    return Result<void>();
  };
  if (const auto played = script::play_script(script, execute, end_block); !played)
    return fail(played.error());
  return script;
}

}  // namespace orrery::course
