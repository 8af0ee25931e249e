// Writes a find as a script for a report. Its last line expects what a client can see, so that `orrery confirm` can
// check it on real etcd.
#include <algorithm>
#include <set>

#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/shell/shell_operators.h"
#include "script/language/expression/evaluate.h"
#include "script/language/text/scanner.h"
#include "search/outcomes/find_report.h"

namespace orrery::outcomes {
namespace {

constexpr std::size_t kMaxExpectedFacts = 3;

void add_stream_terms(const client::Client& client, std::vector<std::string>& out) {
  for (const auto& [number, watch] : client.watches()) {
    if (watch.name.empty()) continue;
    out.insert(out.end(), {text("{}.canceled", watch.name), text("events({})", watch.name)});
  }
  for (const auto& [number, program] : client.programs()) {
    if (holds_alternative<client::LockHold>(program.work))
      out.push_back(text("holds({})", program.name));
  }
}

// Terms about everything that the scenario's clients have touched.
std::vector<std::string> visible_terms(const sim::World& world) {
  std::vector<std::string> out;
  std::set<std::string> keys;
  for (const auto& [no, client] : world.clients()) {
    add_stream_terms(*client, out);
    for (const auto& [number, call] : client->calls()) {
      const auto* read = get_if<rpc::RangeRequest>(&call.request);
      if (read != nullptr && read->range_end.empty() && call.program == 0)
        out.push_back(text("c{}.told({})", no, quoted(read->key.view())));
      if (const auto* put = get_if<rpc::PutRequest>(&call.request)) keys.emplace(put->key.view());
    }
    out.push_back(text("c{}.error", no));
  }
  for (const std::string& key : keys) out.push_back(text("value({})", quoted(key)));
  out.emplace_back("count(leader.leases)");
  for (std::uint32_t no = 1; no <= world.member_count(); ++no)
    out.insert(out.end(), {text("n{}.status", no), text("rev(n{})", no)});
  return out;
}

// "events(w1) == 0", or nothing if the term has no value.
std::optional<std::string> fact_about(const std::string& term, const sim::World& world) {
  const auto parsed = script::parse_filling(term);
  const auto value = parsed ? script::evaluate(parsed->expression, script::WorldTerms(world))
                            : fail(parsed.error());
  if (!value) return std::nullopt;
  if (const auto* truth = get_if<bool>(&value->held)) return *truth ? term : "not " + term;
  const auto* words = get_if<std::string>(&value->held);
  const bool is_text = words != nullptr && !term.ends_with(".status");
  return text("{} == {}", term, is_text ? quoted(*words) : script::to_text(*value));
}

// Whether a script with the find's faults gets past this fact, when it stands before the baseline's line with this
// index. SIZE_MAX is after the added waits.
bool holds_in_script(const std::string& fact, std::size_t line, const Find& find,
                     const Baseline& baseline, const ProgressCallback& progress) {
  const std::vector<AddedCommand> faults = find.commands();
  scenario::UserLines lines = baseline.lines_with(faults, find.waits);
  const auto is_above = [&](const AddedCommand& one) { return one.line < line; };
  if (line != SIZE_MAX)
    lines.resize(line + static_cast<std::size_t>(std::ranges::count_if(faults, is_above)));
  lines.push_back({.text = "expect " + fact, .kind = scenario::UserLine::Kind::Check});
  scenario::LinePlayer player(baseline.config(), scenario::LinePlayer::Use::Trial);
  return progress.lasts(0, 0) && player.play_all(lines, progress) && lines.back().error.empty();
}

// A client remembers only its last error, so one that a later request hides is expected right below its line.
std::optional<AddedCommand> passing_error(const Find& find, const FaultSearch& search,
                                          const ProgressCallback& progress) {
  const std::optional<Goal>& goal = search.report().goal;
  for (std::size_t i = 0; goal && i < find.trial.results.size(); ++i) {
    const result::ClientResult& got = find.trial.results[i].client;
    if (got.error.empty() || !shows_goal(*goal, find.trial.lines[i], got)) continue;
    const std::string fact = text("c{}.error == {}", got.work.client, quoted(got.error));
    if (fact_about(text("c{}.error", got.work.client), *find.trial.world) != fact &&
        holds_in_script(fact, i + 1, find, search.baseline(), progress))
      return AddedCommand{i + 1, "expect " + fact};
    break;
  }
  return std::nullopt;
}

// `play` fails a script that does not expect its violation. Empty if there is none.
std::string violation_fact(const Find& find, const FaultSearch& search,
                           const ProgressCallback& progress) {
  const Violations& broken =
      find.trial.broken.empty() ? search.baseline().unchanged().broken : find.trial.broken;
  if (broken.empty()) return {};
  std::string fact = text("violations({}) > 0", quoted(broken.front().invariant));
  return holds_in_script(fact, SIZE_MAX, find, search.baseline(), progress) ? fact : "";
}

// What holds with the faults, and not in the control.
std::string expectation_of(const Find& find, const FaultSearch& search,
                           const ProgressCallback& progress) {
  const std::optional<Goal>& goal = search.report().goal;
  if (!goal) return {};
  // That script fails as it is, like the user's test.
  if (goal->kind == Goal::Kind::FailedCheck) return {};
  if (goal->kind == Goal::Kind::Condition) {
    const std::string fact = violation_fact(find, search, progress);
    return fact.empty() ? goal->text : text("{}\nexpect {}", fact, goal->text);
  }
  std::vector<std::string> facts;
  const sim::World& world = *find.trial.world;
  for (const std::string& term : visible_terms(world)) {
    if (facts.size() == kMaxExpectedFacts) break;
    const auto fact = fact_about(term, world);
    if (fact && find.control && fact != fact_about(term, *find.control)) facts.push_back(*fact);
  }
  if (std::string fact = violation_fact(find, search, progress); !fact.empty())
    facts.push_back(std::move(fact));
  return joined(facts, " and ");
}

std::string comment_of(const std::string& words) {
  return words.empty() ? "" : text("# {}\n", words.substr(0, words.find('\n')));
}

}  // namespace

std::string script_of(const Find& find, const FaultSearch& search,
                      const ProgressCallback& progress) {
  std::string out = comment_of(find.evidence);
  if (!find.faults.empty()) {
    const FindWords words = words_of(find);
    out += comment_of(words.title + ": " + words.description) + comment_of(words.why) +
           comment_of(words.window) + comment_of(words.changes) + comment_of(words.sign);
  }
  std::vector<AddedCommand> added = find.commands();
  if (const auto error = passing_error(find, search, progress)) added.insert(added.begin(), *error);
  const scenario::UserLines& lines = find.trial.lines;
  const std::optional<Goal>& goal = search.report().goal;
  for (std::size_t i = 0; i <= lines.size(); ++i) {
    for (const AddedCommand& one : added) {
      if (one.line == i) out += one.text + "\n";
    }
    if (i == lines.size()) break;
    // A line that failed without a step would end the script, so it becomes a comment, unless it is the goal.
    const bool is_goal =
        goal && goal->kind == Goal::Kind::FailedCheck && first_failed_check(find.trial) == i;
    const bool is_skipped = !lines[i].error.empty() && lines[i].begin == lines[i].end && !is_goal;
    out += is_skipped ? comment_of(lines[i].text + ": " + lines[i].error)
                      : script::with_shell_syntax_quoted(lines[i].text) + "\n";
  }
  for (const std::string& wait : find.waits) out += wait + "\n";
  const std::string expectation = expectation_of(find, search, progress);
  return expectation.empty() ? out : text("{}expect {}\n", out, expectation);
}

}  // namespace orrery::outcomes
