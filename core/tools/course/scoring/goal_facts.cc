#include "course/scoring/goal_facts.h"

#include <algorithm>
#include <array>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "narration/list_format.h"
#include "script/console/show/unmet_goals.h"
#include "script/console/show/world_terms.h"
#include "script/language/expression/evaluate.h"
#include "script/language/expression/expression_terms.h"

namespace orrery::course {

namespace {

using script::Value;

// A sentence is the subject, "is", and the value. {s}, {k} and {l} stand for the term's three arguments.
struct TermWording {
  std::string_view term;
  std::string_view subject;
  std::string_view if_true = {};  // replaces the value of a condition
};

// The lists of members, clients and watches only lead to other terms. Violations have a sentence of their own, and a
// member's bugs can be the answer to a lab.
constexpr std::array kTermWordings{
    TermWording{"leader", "The leader"},
    TermWording{"now", "The time since the start of the run"},
    TermWording{"steps", "The current step"},
    TermWording{"settled", "The cluster", "idle"},
    TermWording{"messages", "The number of matching messages in flight"},
    TermWording{"victims", "The number of victim watchers"},
    TermWording{"role", "The role"},
    TermWording{"status", "The process"},
    TermWording{"term", "The term"},
    TermWording{"vote", "The vote"},
    TermWording{"lead", "The known leader"},
    TermWording{"first", "The first log index"},
    TermWording{"last", "The last log index"},
    TermWording{"durable", "The last log index on disk"},
    TermWording{"commit", "The commit index"},
    TermWording{"applied", "The applied index"},
    TermWording{"consistent_index", "The consistent index"},
    TermWording{"consistent_on_disk", "The consistent index on disk"},
    TermWording{"commit_on_disk", "The commit index on disk"},
    TermWording{"logged", "The text {k}", "in the log"},
    TermWording{"fails_verify", "An assertion of etcd", "violated"},
    TermWording{"verify_error", "The last failed assertion"},
    TermWording{"var", "The variable {k}"},
    TermWording{"var_number", "The variable {k}"},
    TermWording{"log_term", "The term of entry {k}"},
    TermWording{"match", "The matchIndex of {k}"},
    TermWording{"next", "The nextIndex of {k}"},
    TermWording{"voters", "The list of voters"},
    TermWording{"learners", "The list of learners"},
    TermWording{"member_list", "The member list"},
    TermWording{"listed_learners", "The list of learners"},
    TermWording{"stored_members", "The stored member list"},
    TermWording{"cluster_version", "The cluster version"},
    TermWording{"leases", "The list of leases"},
    TermWording{"ttl", "The remaining TTL of lease {k}, in seconds,"},
    TermWording{"alarms", "The list of alarms"},
    TermWording{"fsync_latency", "The fsync latency"},
    TermWording{"db_size", "The backend file's size in bytes"},
    TermWording{"db_size_in_use", "The number of backend bytes in use"},
    TermWording{"rev", "The revision"},
    TermWording{"compacted", "The compact revision"},
    TermWording{"auth_revision", "The auth revision"},
    TermWording{"can_read", "The user {k}", "allowed to read {l}"},
    TermWording{"can_write", "The user {k}", "allowed to write {l}"},
    TermWording{"readable", "The list of ranges that {k} may read"},
    TermWording{"writable", "The list of ranges that {k} may write"},
    TermWording{"contents", "The list of keys and values"},
    TermWording{"keys", "The number of keys"},
    TermWording{"hashkv", "The store's hash"},
    TermWording{"exists", "The key {k}", "present"},
    TermWording{"value", "The value of {k}"},
    TermWording{"version", "The version of {k}"},
    TermWording{"create_revision", "The create_revision of {k}"},
    TermWording{"mod_revision", "The mod_revision of {k}"},
    TermWording{"watchers", "The number of {k} watchers"},
    TermWording{"calls", "The number of pending requests of {s}"},
    TermWording{"answers", "The number of responses that {s} has received"},
    TermWording{"error", "The error in the last response to {s}"},
    TermWording{"latency", "The time that {s} waited for its response"},
    TermWording{"wrote", "The last value of {k} for which {s} got an OK"},
    TermWording{"read_back", "The value of {k} that {s} read after its put"},
    TermWording{"swapped", "The value of {k} that {s} last wrote with a compare-and-swap"},
    TermWording{"told", "The value of {k} that {s} last saw"},
    TermWording{"events", "The number of events that {s} has received"},
    TermWording{"buffered", "The number of events in the buffer of {s}"},
    TermWording{"buffered_bytes", "The number of bytes in the buffer of {s}"},
    TermWording{"revision", "The highest revision that {s} has received"},
    TermWording{"progress_revision", "The revision of the last progress notification to {s}"},
    TermWording{"revisions", "The list of revisions that {s} has received"},
    TermWording{"values", "The list of values that {s} has received"},
    TermWording{"holds", "The client {s}", "holding its lock or leadership"},
    TermWording{"holders", "The number of clients that believe that they hold one lock"},
    TermWording{"stale", "The last read of {s}", "stale"},
    TermWording{"token", "The fencing token of {s}"},
    TermWording{"canceled", "The watch {s}", "canceled"},
    TermWording{"pool", "The watcher group of {s}"},
};

std::string word_text(const Value& value) {
  const auto* word = get_if<std::string>(&value.held);
  const auto is_plain = [](char c) { return c > ' ' && c <= '~'; };
  const bool is_word = word != nullptr && !word->empty() && std::ranges::all_of(*word, is_plain);
  return is_word ? *word : script::to_text(value);
}

// Rounded, because a student cannot read nanoseconds.
std::string rounded_time(std::int64_t nanos) {
  const std::int64_t tenths_of_ms = (nanos + 50'000) / 100'000;
  if (tenths_of_ms < 10'000) return text("{}.{} ms", tenths_of_ms / 10, tenths_of_ms % 10);
  return text("{}.{} s", tenths_of_ms / 10'000, tenths_of_ms / 1'000 % 10);
}

std::string items_text(const std::vector<Value>& items) {
  constexpr std::size_t kMaxItems = 6;
  std::vector<std::string> shown;
  for (std::size_t i = 0; i < std::min(items.size(), kMaxItems); ++i)
    shown.push_back(word_text(items[i]));
  if (items.size() > kMaxItems) shown.push_back(text("{} more", items.size() - kMaxItems));
  return shown.empty() ? "empty" : narration::format_list(shown);
}

// One term with its arguments, as the condition read it.
struct TermReading {
  const TermWording& wording;
  const script::TermRow& row;
  std::vector<Value> arguments;

  std::string filled(std::string_view pattern) const {
    constexpr std::string_view kMarks = "skl";
    std::string out;
    for (std::size_t at = pattern.find('{'); at != std::string_view::npos; at = pattern.find('{')) {
      const std::size_t i = kMarks.find(pattern[at + 1]);
      out += pattern.substr(0, at);
      if (i < arguments.size()) out += word_text(arguments[i]);
      // An omitted argument takes the space after it along.
      pattern.remove_prefix(std::min(at + (i < arguments.size() ? 3 : 4), pattern.size()));
    }
    return out + std::string(pattern);
  }

  std::string subject() const {
    const bool is_past = script::is_of_key(row.name) && arguments.size() > 2;
    return filled(wording.subject) + (is_past ? " at revision " + word_text(arguments[2]) : "");
  }

  std::string predicate(const Value& value) const {
    if (const auto* is_true = get_if<bool>(&value.held))
      return (*is_true ? "" : "not ") + filled(wording.if_true);
    if (const auto* items = get_if<std::vector<Value>>(&value.held)) return items_text(*items);
    if (row.result.kind == script::Kind::Duration)
      return rounded_time(get<std::int64_t>(value.held));
    const auto* word = get_if<std::string>(&value.held);
    if (word == nullptr || !word->empty()) return word_text(value);
    return row.result.kind == script::Kind::Text ? "empty" : "none";
  }
};

// An error's text as a sentence. One that begins with a member's name keeps its small letter.
std::string error_sentence(std::string detail) {
  if (detail.starts_with("etcdserver: ")) detail = "the" + detail.substr(detail.rfind(':') + 1);
  const bool has_name = detail.size() > 1 && detail[1] >= '0' && detail[1] <= '9';
  if (!has_name && !detail.empty() && detail[0] >= 'a' && detail[0] <= 'z')
    detail[0] = static_cast<char>(detail[0] - 'a' + 'A');
  return detail + ".";
}

// Members with the same value are named together, and those without one are left out.
std::string on_every_member(TermReading reading, const script::Interpreter& run) {
  const sim::World& world = run.world();
  using Group = std::pair<std::string, std::vector<std::string>>;
  std::vector<Group> groups;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    reading.arguments.front() = Value(script::member_text(no));
    const auto value = run.terms({})(reading.row.name, reading.arguments);
    if (!value) continue;
    const std::string predicate = reading.predicate(*value);
    const auto same = std::ranges::find(groups, predicate, &Group::first);
    Group& group = same == groups.end() ? groups.emplace_back(Group(predicate, {})) : *same;
    group.second.push_back(script::member_text(no));
  }
  std::string out = reading.subject() + " is";
  for (const Group& one : groups) {
    const std::string_view before = &one == &groups.back() ? ", and" : ",";
    out += text("{} {} on {}", &one == &groups.front() ? "" : before, one.first,
                narration::format_list(one.second));
  }
  return out + ".";
}

// Empty for a term that is not reported.
std::string fact_sentence(std::string_view name, const std::vector<Value>& arguments,
                          const Result<Value>& value, const script::Interpreter& run) {
  const auto wording = std::ranges::find(kTermWordings, name, &TermWording::term);
  if (wording == kTermWordings.end()) return {};
  if (!value) return error_sentence(value.error().detail);
  if (name == "leader" && get<std::string>(value->held).empty()) return "There is no leader now.";
  const TermReading reading{*wording, *script::find_term(name), arguments};
  if (reading.row.parameters.front() == script::Kind::Member) return on_every_member(reading, run);
  return text("{} is {}.", reading.subject(), reading.predicate(*value));
}

// `violated` has the word "always" for each invariant that a script stated, and the run knows their names.
std::string violations_sentence(const std::vector<Value>& arguments,
                                const std::vector<std::string>& violated,
                                const script::Interpreter& run) {
  std::set<std::string> names(violated.begin(), violated.end());
  if (!arguments.empty()) {
    const auto& invariant = get<std::string>(arguments.front().held);
    if (!names.contains(invariant)) {
      return invariant == "always" ? "No `always` invariant was violated."
                                   : text("The invariant {} was not violated.", invariant);
    }
    names = {invariant};
  }
  if (names.empty()) return "No invariant was violated.";
  if (names.erase("always") > 0) {
    for (const script::WatchedInvariant& one : run.invariants()) {
      if (one.broken_at) names.insert(one.name);
    }
  }
  if (names.empty()) return "An invariant was violated, and then deleted.";
  if (names.size() == 1) return text("The invariant {} was violated.", *names.begin());
  return text("The invariants {} were violated.",
              narration::format_list({names.begin(), names.end()}));
}

// In `any m: A and B`, an A that is true of every member is not why the condition fails.
script::Expression without_true_operands(script::Expression condition,
                                         const script::WorldTerms& terms) {
  while (auto* each = get_if<script::Quantified>(&condition.nodes[condition.root()].what)) {
    const auto* both = get_if<script::Binary>(&condition.nodes[each->body].what);
    if (each->quantity != script::Quantity::Any || both == nullptr ||
        both->op != script::BinaryOp::And)
      break;
    script::Expression first = condition;
    auto& of_first = get<script::Quantified>(first.nodes[first.root()].what);
    of_first.body = both->left;
    const bool is_true_of_some = script::holds(first, terms).value_or(false);
    of_first.quantity = script::Quantity::All;
    if (is_true_of_some && !script::holds(first, terms).value_or(false)) break;
    each->body = is_true_of_some ? both->right : both->left;
  }
  return condition;
}

}  // namespace

std::string facts_behind(const script::Expression& condition, const script::Interpreter& run,
                         const std::vector<std::string>& violated) {
  constexpr std::size_t kMaxFacts = 3;
  const script::WorldTerms terms(run.world(), violated, &run.tracer(),
                                 run.monitor().run_so_far(run.timeline()));
  std::vector<std::string> out;
  for (const script::Expression& part : conditions_in(condition)) {
    std::vector<std::string> facts;
    const auto listen = [&](std::string_view name, const std::vector<Value>& arguments) {
      Result<Value> value = terms(name, arguments);
      std::string fact = name == "violations" ? violations_sentence(arguments, violated, run)
                                              : fact_sentence(name, arguments, value, run);
      std::erase(facts, fact);
      if (!fact.empty()) facts.push_back(std::move(fact));
      return value;
    };
    if (script::holds(without_true_operands(part, terms), listen).value_or(false)) continue;
    // Evaluation stops at the term that decides, so the last ones matter most.
    if (facts.size() > kMaxFacts) facts.erase(facts.begin(), facts.end() - kMaxFacts);
    for (std::string& fact : facts) {
      if (std::ranges::count(out, fact) == 0) out.push_back(std::move(fact));
    }
    if (out.size() >= kMaxFacts) break;
  }
  return joined(out, " ");
}

}  // namespace orrery::course
