#include "tools/fuzz/script_writer.h"

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "base/text.h"
#include "script/console/interpreter.h"
#include "script/console/show/world_terms.h"
#include "script/language/script.h"
#include "script/language/text/ascii.h"

namespace orrery::fuzz {
namespace {

using Lines = std::vector<std::string>;

struct Draft {
  std::string cluster;
  Lines lines;
};

// The commands that may replace a step count, simplest first.
const std::array wait_candidates{Lines{},
                                 Lines{"settle"},
                                 Lines{"until leader != none within 5s"},
                                 Lines{"until leader != none within 5s", "settle"},
                                 Lines{"run 200ms"},
                                 Lines{"run 2s"}};

bool is_wait(const std::string& line) {
  return line.starts_with("step phase ");
}

// How hard a line is to read.
std::uint64_t weight(const std::string& line) {
  if (line == "settle") return 2;
  if (line.starts_with("until ")) return 3;
  if (line.starts_with("run ")) return 4;
  if (is_wait(line)) return 12;
  const std::uint64_t words = 1 + static_cast<std::uint64_t>(std::ranges::count(line, ' '));
  return 4 + words + (line.starts_with("perform ") ? 12 : 0) + (line.ends_with('&') ? 4 : 0);
}

std::uint64_t weight(const Draft& draft) {
  std::uint64_t out = draft.cluster.size();
  for (const std::string& line : draft.lines) out += 8 * weight(line);
  return out;
}

// "perform c2 put k0 6" -> "as c2: put k0 6 &"
std::string begun_by_client(const std::string& act) {
  const std::size_t blank = act.find(' ');
  const std::string verb = act.substr(blank + 1, act.find(' ', blank + 1) - blank - 1);
  constexpr std::array<std::string_view, 4> kOfWatches{"cancel", "progress", "pause", "resume"};
  const bool is_of_watch = std::ranges::find(kOfWatches, verb) != kOfWatches.end();
  if (is_of_watch) return act.substr(blank + 1);
  return text("as {}: {} &", act.substr(0, blank), act.substr(blank + 1));
}

std::string performed(const sim::Action& action) {
  return "perform " + sim::to_text(action);
}

// An action's text is nearly what a person types.
std::string line_of(const sim::Action& action) {
  std::string line = sim::to_text(action);
  if (holds_alternative<sim::Submit>(action)) return begun_by_client(line);
  if (!is_act(action)) return performed(action);
  if (line.starts_with("mend ")) return "heal " + line.substr(5);
  const std::size_t torn = line.find("torn:");
  if (torn != std::string::npos) line[torn + 4] = ' ';
  return line;
}

// A line for each item.
Lines lines_of(const FuzzScenario& story, std::string (*say)(const sim::Action& action)) {
  Lines out;
  for (const StoryItem& item : story.items) {
    const auto* stretch = get_if<DefaultSteps>(&item);
    out.push_back(stretch != nullptr ? text("step phase {}", stretch->steps)
                                     : say(get<sim::Action>(item)));
  }
  if (story.at_rest) out.emplace_back("settle");
  return out;
}

// Without the flag that begins at `at`.
std::string without_flag(const std::string& line, std::size_t at) {
  std::size_t end = line.find(' ', at + 1);
  // "--seed 4": its value is a word of its own.
  const std::string flag = line.substr(at, end - at);
  if (end != std::string::npos && flag.find('=') == std::string::npos &&
      !line.substr(end + 1).starts_with("-") && line.starts_with("cluster ")) {
    end = line.find(' ', end + 1);
  }
  return line.substr(0, at) + (end == std::string::npos ? "" : line.substr(end));
}

// The same line with less in it, the barest first.
Lines normalize_schedule(const std::string& line) {
  Lines out;
  std::string bare = line;
  if (bare.ends_with(" &")) bare.resize(bare.size() - 2);
  if (bare.starts_with("as ")) bare = bare.substr(bare.find(": ") + 2);
  std::string naked = bare;
  for (std::size_t at = naked.find(" --"); at != std::string::npos; at = naked.find(" --")) {
    naked = without_flag(naked, at);
  }
  out.push_back(naked);
  for (std::size_t at = bare.find(" --"); at != std::string::npos; at = bare.find(" --", at + 1)) {
    out.push_back(without_flag(bare, at));
  }
  out.push_back(bare);
  out.push_back(bare + " &");
  for (std::size_t at = line.find(" --"); at != std::string::npos; at = line.find(" --", at + 1)) {
    out.push_back(without_flag(line, at));
  }
  if (line.find(" keep ") != std::string::npos) {
    out.insert(out.begin(), line.substr(0, line.find(" keep ")));
    out.push_back(out.front() + " keep all");
  }
  return out;
}

// k0, w17, r2: a letter and a number.
bool is_made_up(std::string_view word, char letter) {
  return word.size() > 1 && word[0] == letter &&
         std::ranges::all_of(word.substr(1), lang::is_digit);
}

bool is_part_of_word(char c) {
  return lang::is_letter(c) || lang::is_digit(c) || c == '_';
}

// The names of a letter, in the order in which they come.
Lines names_in(const Draft& draft, char letter) {
  Lines out;
  for (const std::string& line : draft.lines) {
    for (std::size_t at = 0; at < line.size();) {
      std::size_t end = at;
      while (end < line.size() && is_part_of_word(line[end])) ++end;
      const std::string word = line.substr(at, end - at);
      if (is_made_up(word, letter) && std::ranges::find(out, word) == out.end()) {
        out.push_back(word);
      }
      at = end + 1;
    }
  }
  return out;
}

void rename(Draft& draft, const std::string& from, const std::string& to) {
  for (std::string& line : draft.lines) {
    for (std::size_t at = line.find(from); at != std::string::npos; at = line.find(from, at + 1)) {
      const std::size_t end = at + from.size();
      const bool is_whole = (at == 0 || !is_part_of_word(line[at - 1])) &&
                            (end == line.size() || !is_part_of_word(line[end]));
      if (is_whole) line.replace(at, from.size(), to);
    }
  }
}

// Returns the script line that expects the violation.
std::string broken(const FuzzScenario& story) {
  const Violation& found = story.found;
  if (found.invariant == "NobodyPanics") {
    return text("expect {}.status == panicked\n",
                found.sentence.substr(0, found.sentence.find(':')));
  }
  if (found.invariant == kOwnInvariant) {
    std::string out;
    for (const lang::Expression& invariant : story.invariants.own) {
      out += text("{}not ({})", out.empty() ? "expect " : " or ", lang::to_text(invariant));
    }
    return out + "\n";
  }
  return text("show violations\nexpect violations(\"{}\") > 0\n", found.invariant);
}

// The state after playing a draft to its end.
struct Played {
  std::uint64_t steps = 0;
  std::string found = {};  // the violation's message
  std::string cast = {};   // the members' roles: "n1 leads, n3 is down"
};

std::string scene_model_of(const sim::World& world) {
  if (world.member_count() == 1) return {};
  std::string out;
  const std::uint32_t leader = lang::leader_number(world);
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const bool is_up = world.member(no).up();
    if (is_up && no != leader) continue;
    out += text("{}n{} {}", out.empty() ? "" : ", ", no, is_up ? "leads" : "is down");
  }
  return out;
}

class ScriptWriter {
 public:
  ScriptWriter(const FuzzScenario& story, std::string cluster_line, std::uint64_t budget,
               const ProgressCallback& progress_callback)
      : story_(story),
        budget_(budget),
        whole_budget_(budget),
        progress_callback_(progress_callback),
        draft_{std::move(cluster_line), lines_of(story, line_of)} {}

  WrittenScript written() && {
    // If the commands do not reproduce the run, write the raw actions instead.
    if (!tries(Draft(draft_), kAnyWeight)) {
      return said({draft_.cluster, lines_of(story_, performed)}, {.steps = length_of(story_)});
    }
    tries(as_a_person_would(), weight(draft_));
    for (std::uint64_t before = 0; before != weight(draft_) && budget_ > 0;) {
      before = weight(draft_);
      for (std::size_t i = draft_.lines.size(); i > 0; --i) improve(i - 1);
      improve_cluster();
    }
    give_names();
    return said(draft_, played_);
  }

 private:
  static constexpr std::uint64_t kAnyWeight = UINT64_MAX;

  std::string whole(const Draft& draft) const {
    std::string out = draft.cluster + "\n";
    for (const std::string& line : draft.lines) out += line + "\n";
    return out + broken(story_);
  }

  std::optional<Played> play(const Draft& draft) {
    const auto script = lang::read_script("", whole(draft));
    if (!script) return std::nullopt;
    lang::Interpreter interpreter;
    interpreter.set_programs(story_.invariants.programs);
    interpreter.set_look_up(
        [](void* self) { return static_cast<ScriptWriter*>(self)->is_awaited(); }, this);
    bool holds = true;
    for (const lang::ScriptBlock& block : script->blocks) {
      for (const lang::Command& command : block.commands) {
        holds = holds && !interpreter.execute(command).error;
      }
    }
    const std::uint64_t steps = interpreter.timeline().position();
    budget_ -= is_awaited() ? std::min(budget_, 2 * steps + 1) : budget_;
    if (!holds) return std::nullopt;
    Played out{.steps = steps, .cast = scene_model_of(interpreter.world())};
    for (const Violation& one : interpreter.found_violations()) {
      if (out.found.empty() && one.invariant == story_.found.invariant) out.found = one.sentence;
    }
    return out;
  }

  bool is_awaited() const {
    return progress_callback_.lasts(whole_budget_ - budget_, whole_budget_);
  }

  // Accepts the draft if it is easier to read and still violates the invariant.
  bool tries(Draft draft, std::uint64_t most) {
    if (budget_ == 0 || (most != kAnyWeight && weight(draft) >= most)) return false;
    auto played = play(draft);
    if (!played) return false;
    draft_ = std::move(draft);
    played_ = *std::move(played);
    return true;
  }

  // First a leader, then one thing after the other.
  Draft as_a_person_would() const {
    Draft out{.cluster = draft_.cluster, .lines = {"until leader != none within 5s", "settle"}};
    for (const std::string& line : draft_.lines) {
      if (is_wait(line) || line == "settle") continue;
      const Lines choice = normalize_schedule(line);
      out.lines.push_back(line.starts_with("as ") ? choice.front() : line);
    }
    out.lines.emplace_back("settle");
    return out;
  }

  void improve(std::size_t i) {
    if (i >= draft_.lines.size() || budget_ == 0) return;
    const std::string line = draft_.lines[i];
    const auto with = [&](const Lines& instead, std::size_t places) {
      Draft out = draft_;
      const auto at = out.lines.begin() + static_cast<std::ptrdiff_t>(i);
      const auto end = at + static_cast<std::ptrdiff_t>(std::min(places, out.lines.size() - i));
      out.lines.insert(out.lines.erase(at, end), instead.begin(), instead.end());
      return tries(std::move(out), weight(draft_));
    };
    for (const Lines& wait : wait_candidates) {
      if (with(wait, 1)) return;
      if (!is_wait(line)) break;
    }
    if (is_wait(line)) return;
    for (const std::string& choice : normalize_schedule(line)) {
      // A command that waits for its response may not need the wait after it.
      if (i + 1 < draft_.lines.size() && is_wait(draft_.lines[i + 1]) && with({choice}, 2)) return;
      if (with({choice}, 1)) return;
    }
  }

  void improve_cluster() {
    for (std::size_t at = draft_.cluster.find(" --"); at != std::string::npos;) {
      Draft out = draft_;
      out.cluster = without_flag(draft_.cluster, at);
      const bool goes = tries(std::move(out), weight(draft_));
      at = draft_.cluster.find(" --", goes ? at : at + 1);
    }
  }

  void give_names() {
    struct Kind {
      char letter;
      std::array<const char*, 4> names;
    };
    constexpr std::array kKinds{Kind{'k', {"a", "b", "c", "d"}},
                                Kind{'w', {"watcher", "other", "third", "fourth"}},
                                Kind{'r', {"reader", "writer", "owner", "guest"}}};
    for (const Kind& kind : kKinds) {
      const Lines names = names_in(draft_, kind.letter);
      Draft out = draft_;
      for (std::size_t i = 0; i < std::min(names.size(), kind.names.size()); ++i) {
        rename(out, names[i], kind.names[i]);
      }
      if (!names.empty()) tries(std::move(out), kAnyWeight);
    }
  }

  WrittenScript said(const Draft& draft, const Played& played) const {
    const std::string& sentence = played.found.empty() ? story_.found.sentence : played.found;
    std::string head = text("# {}: {}\n", story_.found.invariant, sentence);
    if (!played.cast.empty()) head += text("# At the end {}.\n", played.cast);
    return {.script = head + whole(draft), .lines = draft.lines.size(), .steps = played.steps};
  }

  const FuzzScenario& story_;
  std::uint64_t budget_;  // units: steps
  std::uint64_t whole_budget_;
  const ProgressCallback& progress_callback_;
  Draft draft_;
  Played played_;
};

}  // namespace

WrittenScript write_script(const FuzzScenario& story, const std::string& cluster_line,
                           std::uint64_t budget, const ProgressCallback& progress_callback) {
  return ScriptWriter(story, cluster_line, budget, progress_callback).written();
}

}  // namespace orrery::fuzz
