// Writes a find as a script for a report. Its last line expects what a client can see, so that `orrery confirm` can
// check it on real etcd.
#include <algorithm>
#include <set>

#include "analysis/outcomes/fault_search.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/shell/shell_operators.h"
#include "script/language/expression/evaluate.h"
#include "script/language/text/scanner.h"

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

std::string expectation_of(const Find& find, const FaultSearch& search) {
  if (search.goal().kind == Goal::Kind::Condition) return search.goal().text;
  scenario::UserLines lines = find.lines;
  scenario::LinePlayer player(search.baseline().config(), scenario::LinePlayer::Use::Trial);
  player.play_all(lines, {});
  std::vector<std::string> facts;
  for (const std::string& term : visible_terms(player.world())) {
    const auto fact = fact_about(term, player.world());
    const bool is_news = fact && fact != fact_about(term, search.baseline().player().world());
    if (is_news && facts.size() < kMaxExpectedFacts) facts.push_back(*fact);
  }
  if (search.goal().kind == Goal::Kind::BrokenGuarantee) {
    const std::string fact = text("violations({}) > 0", quoted(find.invariant));
    scenario::UserLine check{.text = "expect " + fact, .kind = scenario::UserLine::Kind::Check};
    if (player.play(check) && check.error.empty()) facts.push_back(fact);
  }
  return joined(facts, " and ");
}

}  // namespace

std::string script_of(const Find& find, const FaultSearch& search) {
  std::string out = text("# {}\n", find.evidence.substr(0, find.evidence.find('\n')));
  if (!find.window.empty()) out += text("# The fault: {}. {}\n", find.faults.back(), find.window);
  scenario::UserLines lines = find.lines;
  scenario::LinePlayer(search.baseline().config(), scenario::LinePlayer::Use::Trial)
      .play_all(lines, {});
  for (const scenario::UserLine& line : lines) {
    // A script ends at a line that fails.
    if (!line.error.empty() && line.begin == line.end) {
      out += text("# {}: {}\n", line.text, line.error.substr(0, line.error.find('\n')));
    } else {
      out += script::with_shell_syntax_quoted(line.text) + "\n";
    }
  }
  const std::string expectation = expectation_of(find, search);
  return expectation.empty() ? out : text("{}expect {}\n", out, expectation);
}

}  // namespace orrery::outcomes
