#include "search/fuzz/script_writer.h"

#include <optional>
#include <vector>

#include "base/text.h"
#include "script/console/interpreter.h"
#include "script/console/play_lines.h"
#include "script/console/release_options.h"
#include "script/console/show/world_terms.h"
#include "script/console/syntax/script.h"
#include "search/fuzz/client_harm.h"
#include "sim/invariants/member_names.h"
#include "sim/world_lookups.h"

namespace orrery::fuzz {
namespace {

// Leaves out the seed and the release if they are the defaults.
std::string short_cluster_line(const sim::WorldConfig& config) {
  std::string line = script::cluster_line(config);
  const auto leave_out = [&](const std::string& flag) {
    const std::size_t at = (line + " ").find(flag + " ");
    if (at != std::string::npos) line.erase(at, flag.size());
  };
  leave_out(" --seed 1");
  if (config.bugs.empty() && !config.patch) {
    leave_out(text(" --as {}", server::to_text(sim::WorldConfig().version)));
  }
  return line;
}

// The ways to expect the violation, the best first.
std::vector<std::string> expectations_of(const FuzzFind& find) {
  const auto& [invariant, sentence, about] = find.violation;
  if (invariant == kOwnInvariant) {
    std::string stated;  // for `why violation`
    std::string out;
    std::size_t count = 0;
    for (const script::Expression& own : find.invariants.own) {
      stated += text("always --violated own{}: {}\n", ++count, script::to_text(own));
      out += text("{}not ({})", out.empty() ? "expect " : " or ", script::to_text(own));
    }
    return {stated + out + "\n", out + "\n"};
  }
  std::vector<std::string> out{text("show violations\nexpect violations(\"{}\") > 0\n", invariant)};
  if (invariant == "NobodyPanics") {
    const std::string member = sentence.substr(0, sentence.find(':'));
    out.insert(out.begin(), text("expect {}.status == panicked\n", member));
  }
  if (invariant == "Progress" && !find.scenario.config.program.empty()) {
    return {"expect leader == none\n",
            text("expect c{0}.calls > 0 or c{0}.error != \"\"\n", script::kProbingClient),
            "expect any m: m.applied < leader.applied\n"};
  }
  if (invariant == "Progress") out.emplace_back("expect not settled\n");
  // The history of external nodes is checked when their requests have ended.
  if (!find.scenario.config.program.empty()) out.push_back("settle\n" + out.front());
  return out;
}

// "n1 leads, n3 is down"
std::string roles_text(const sim::World& world) {
  if (world.member_count() == 1) return {};
  std::string out;
  const std::uint32_t leader = sim::leader_number(world);
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const bool is_up = world.member(no).up();
    if (is_up && no != leader) continue;
    out += text("{}n{} {}", out.empty() ? "" : ", ", no, is_up ? "leads" : "is down");
  }
  return out;
}

// Returns the world at the end, or nothing if a command fails.
std::optional<sim::World> world_after(const std::string& script_text, const FuzzFind& find) {
  const auto script = script::read_script("", script_text);
  if (!script) return std::nullopt;
  script::Interpreter console;
  const std::uint64_t max_steps = 2 * find.steps + 20'000;
  console.set_programs(find.invariants.programs);
  // The last line runs on after the violation, when members may answer each other forever.
  console.set_look_up([&] { return console.world().steps() < max_steps; });
  if (!script::play_commands(console, *script)) return std::nullopt;
  return console.world();
}

std::string lines_text(const std::vector<ScenarioLine>& lines) {
  std::string out;
  for (const ScenarioLine& line : lines) out += line.text + "\n";
  return out;
}

// The same lines, except that the last stops at the step of the violation.
std::vector<ScenarioLine> stopping_at_violation(const FuzzFind& find,
                                                const std::string& cluster_line) {
  std::vector<ScenarioLine> lines = find.scenario.lines;
  if (lines.empty()) return lines;
  const ScenarioLine last = lines.back();
  lines.pop_back();
  if (!last.command.empty()) lines.push_back({.text = last.text + " &"});
  const auto before = world_after(cluster_line + "\n" + lines_text(lines), find);
  if (!before || before->steps() >= find.steps) return find.scenario.lines;
  lines.push_back({.text = text("until steps >= {}", find.steps)});
  return lines;
}

}  // namespace

WrittenScript write_script(const FuzzFind& find) {
  const std::string cluster_line = short_cluster_line(find.scenario.config);
  const auto& [invariant, sentence, about] = find.violation;
  const std::vector<std::string> expectations = expectations_of(find);
  for (const bool stops : {false, true}) {
    const auto lines = stops ? stopping_at_violation(find, cluster_line) : find.scenario.lines;
    for (const std::string& expectation : expectations) {
      const std::string body = text("{}\n{}{}", cluster_line, lines_text(lines), expectation);
      const auto world = world_after(body, find);
      if (!world) continue;
      std::string head =
          text("# {}: {}\n", invariant, invariants::with_member_names(sentence, *world));
      const std::string roles = roles_text(*world);
      if (!roles.empty()) head += text("# At the end {}.\n", roles);
      const bool is_internal = find.scenario.config.program.empty() && invariant != kOwnInvariant &&
                               invariant != "NobodyPanics";
      const std::string harm = is_internal ? client_harm_lines(find, lines_text(lines)) : "";
      return {text("{}{}{}", head, body, harm), lines.size(), find.steps, true};
    }
  }
  return {text("# {}: {}\n# The console does not reproduce this violation; the saved run "
               "does.\n{}\n{}{}",
               invariant, sentence, cluster_line, lines_text(find.scenario.lines),
               expectations.front()),
          find.scenario.lines.size(), find.steps, false};
}

}  // namespace orrery::fuzz
