#include "course/student_invariants.h"

#include <algorithm>

#include "base/text.h"
#include "platform/files.h"
#include "platform/user_directories.h"
#include "script/language/text/encoding.h"
#include "session/script_player.h"

namespace orrery::course {

namespace {

constexpr std::string_view kBad = "# bad: ";
constexpr std::string_view kGood = "# good: ";

Result<KeyTrial> trial_in(const std::string& file) {
  const auto bytes = platform::read_file(file);
  if (!bytes) return fail(bytes.error());
  const std::string script = script::utf8_text(*bytes);
  const std::string first = script.substr(0, script.find('\n'));
  for (const std::string_view mark : {kBad, kGood}) {
    if (!first.starts_with(mark)) continue;
    return KeyTrial{.file = file, .is_bad = mark == kBad, .what = first.substr(mark.size())};
  }
  return fail(Errc::Syntax,
              text("{}:1:1: the first line of a script that tests a student's invariant must start "
                   "with \"{}\" or \"{}\" and then describe the run",
                   file, kBad, kGood));
}

// The first of the student's invariants that was violated.
const script::WatchedInvariant* broken_in(const ScriptPlayer& play) {
  const auto& invariants = play.session().interpreter().invariants();
  const auto broken = std::ranges::find_if(
      invariants, [](const script::WatchedInvariant& one) { return one.broken_at.has_value(); });
  return broken == invariants.end() ? nullptr : &*broken;
}

Result<TrialResult> try_on(const KeyTrial& trial,
                           const std::vector<script::WatchedInvariant>& invariants) {
  auto play = ScriptPlayer::open(trial.file);
  if (!play) return fail(play.error());
  TrialResult out{.trial = trial, .invariant = {}};
  bool is_stated = false;
  while (!play->done()) {
    const LabScene scene = play->next();
    if (!is_stated && !scene.outcome.error) {
      // One that is broken from the beginning is an error of its own, and found below.
      for (const script::WatchedInvariant& one : invariants) {
        (void)play->session().interpreter().add_invariant(one.name, one.invariant);
      }
      is_stated = true;
    }
    if (const script::WatchedInvariant* broken = broken_in(*play)) {
      out.invariant = broken->name;
      out.step = *broken->broken_at;
      return out;
    }
    if (scene.outcome.error) return fail(*scene.outcome.error);
  }
  return out;
}

}  // namespace

std::string key_of(const std::string& lab) {
  const std::string elsewhere = platform::keys_folder();
  const std::string_view path = std::string_view(lab).substr(0, lab.size() - 1);
  const std::string_view name = path.substr(path.rfind('/') + 1);
  if (elsewhere.empty() || name.starts_with("edition-")) return lab + "key";
  return text("{}/{}", elsewhere, name);
}

Result<std::vector<KeyTrial>> trials_of(const std::string& folder, std::size_t part) {
  const std::string runs = key_of(folder) + "/mutants";
  std::vector<KeyTrial> out;
  for (const std::string& name : platform::names_in(runs)) {
    if (!name.starts_with(text("{}-", part + 1)) || !name.ends_with(".crank")) continue;
    auto trial = trial_in(text("{}/{}", runs, name));
    if (!trial) return fail(trial.error());
    out.push_back(std::move(*trial));
  }
  return out;
}

Result<std::vector<TrialResult>> try_invariants(
    std::span<const KeyTrial> trials, const std::vector<script::WatchedInvariant>& invariants) {
  std::vector<TrialResult> out;
  for (const KeyTrial& trial : trials) {
    auto verdict = try_on(trial, invariants);
    if (!verdict) return fail(verdict.error());
    out.push_back(std::move(*verdict));
  }
  return out;
}

std::string score_of(const std::vector<TrialResult>& verdicts) {
  const auto count = [&](bool is_bad, bool is_broken) {
    return std::ranges::count_if(verdicts, [&](const TrialResult& one) {
      return one.trial.is_bad == is_bad && (!is_broken || !one.invariant.empty());
    });
  };
  return text(
      "Your invariants catch {} of {} faulty runs, and report a violation in {} of {} correct "
      "runs.",
      count(true, true), count(true, false), count(false, true), count(false, false));
}

}  // namespace orrery::course
