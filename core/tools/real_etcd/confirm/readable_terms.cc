#include "real_etcd/confirm/readable_terms.h"

#include <algorithm>
#include <vector>

#include "base/overloaded.h"
#include "base/text.h"
#include "script/console/show/known_messages.h"
#include "script/console/show/server_log_messages.h"
#include "script/language/expression/expression_terms.h"
#include "script/language/text/command_tokens.h"

namespace orrery::real_etcd {
namespace {

// From this minor version on, etcd logs through zap, in the words that the simulator uses.
constexpr int kFirstMinorWithZap = 5;

// The minor version that added the call or the field behind a term. Before 3.4, Status reports the applied index in
// the place of the commit index.
int first_minor_with(std::string_view name) {
  if (name == "auth_revision") return 5;
  if (course::is_one_of(name, {"alarms", "db_size_in_use", "commit"})) return 4;
  return course::is_one_of(name, {"hashkv", "compacted", "leases"}) ? 3 : 0;
}

const std::string* literal_text(const script::Expression& expression, script::NodeIndex index) {
  const auto* literal = get_if<script::Literal>(&expression.nodes[index].what);
  return literal == nullptr ? nullptr : get_if<std::string>(&literal->value.held);
}

// A client sees whether a member leads, but not whether it campaigns.
bool only_asks_who_leads(const script::Expression& expression, script::NodeIndex role) {
  return std::ranges::any_of(expression.nodes, [&](const script::ExpressionNode& node) {
    const auto* binary = get_if<script::Binary>(&node.what);
    if (binary == nullptr || (binary->left != role && binary->right != role)) return false;
    const std::string* word =
        literal_text(expression, binary->left == role ? binary->right : binary->left);
    return word != nullptr && *word == "leader";
  });
}

// Why a real log may lack a line that matches, although the same has happened. Empty if it cannot.
std::string why_not_in_log(const std::string& pattern, int minor) {
  if (script::without_values(pattern) != pattern) return "real etcd logs other numbers and IDs";
  const script::MessagePattern wanted(pattern);
  for (const script::LogMessageRow& row : script::kLogMessages) {
    if (!wanted.matches(script::message_words(row.format))) continue;
    if (row.message == script::LogMessage::MoreSlowWatchers) return "etcd has only a metric for it";
    // The messages without fields are the Raft library's, which have never changed.
    if (minor < kFirstMinorWithZap && row.format.contains("{{"))
      return text("etcd 3.{} logs it in other words", minor);
  }
  return {};
}

bool counts_from_bootstrap(std::string_view name) {
  return course::is_one_of(name,
                           {"term", "commit", "applied", "consistent_on_disk", "commit_on_disk"});
}

// Real members hold their own first election, and confirm then moves the leadership, which takes a term and an entry.
// So all their terms and log indexes are off by some amount, which cancels out only between two of them. Returns a
// term in a comparison that depends on that amount, or an empty string.
std::string absolutely_compared(const script::Expression& expression) {
  using enum script::BinaryOp;
  std::string counter;
  bool is_absolute = false;
  std::vector<int> offsets;  // how many times each node's value includes that amount
  const auto of_first = [&](const std::vector<script::NodeIndex>& all) {
    return all.empty() ? 0 : offsets[all.front()];
  };
  const auto of_term = [&](const script::StateTerm& term) {
    if (term.name == "min" || term.name == "max") return of_first(term.arguments);
    if (!counts_from_bootstrap(term.name)) return 0;
    if (!is_absolute) counter = term.name;
    return 1;
  };
  const auto of_binary = [&](const script::Binary& binary) {
    if (binary.op == Add) return offsets[binary.left] + offsets[binary.right];
    if (binary.op == Subtract) return offsets[binary.left] - offsets[binary.right];
    is_absolute = is_absolute || offsets[binary.left] != offsets[binary.right];
    return 0;
  };
  const Overloaded offset_of{of_term, of_binary,
                             [&](const script::ListOf& list) { return of_first(list.items); },
                             [&](const script::Unary& unary) { return -offsets[unary.operand]; },
                             [](const auto& /*other*/) { return 0; }};
  for (const script::ExpressionNode& node : expression.nodes)
    offsets.push_back(visit(offset_of, node.what));
  return is_absolute ? counter : "";
}

std::optional<UnreadableTerm> unreadable_at(const script::Expression& expression,
                                            script::NodeIndex index, int minor) {
  const auto* term = get_if<script::StateTerm>(&expression.nodes[index].what);
  if (term == nullptr || script::is_list_function(term->name)) return std::nullopt;
  const std::string& name = term->name;
  if (source_of_term(name) == TermSource::None) return UnreadableTerm{name};
  if (name == "role" && !only_asks_who_leads(expression, index)) return UnreadableTerm{name};
  if (minor < first_minor_with(name))
    return UnreadableTerm{name, text("etcd 3.{} has no call for it", minor)};
  const std::string* pattern =
      name == "logged" ? literal_text(expression, term->arguments.back()) : nullptr;
  std::string reason = pattern == nullptr ? "" : why_not_in_log(*pattern, minor);
  if (reason.empty()) return std::nullopt;
  return UnreadableTerm{name, std::move(reason)};
}

}  // namespace

TermSource source_of_term(std::string_view name) {
  using course::is_one_of;
  using enum TermSource;
  if (is_one_of(name, {"members", "clients", "watches"})) return Names;
  if (is_one_of(name,
                {"calls", "answers", "error", "latency", "wrote", "read_back", "swapped", "told"}))
    return Calls;
  if (is_one_of(name, {"events", "revision", "revisions", "values", "canceled"})) return Watch;
  if (is_one_of(name, {"holds", "token"})) return Lock;
  if (is_one_of(name,
                {"rev", "keys", "exists", "value", "version", "create_revision", "mod_revision"}))
    return Range;
  if (is_one_of(name, {"member_list", "listed_learners", "leases", "ttl", "alarms", "db_size",
                       "db_size_in_use"}))
    return Service;
  if (is_one_of(name, {"consistent_on_disk", "commit_on_disk"})) return Files;
  if (script::is_of_history(name)) return History;
  const bool is_of_member =
      is_one_of(name, {"leader", "lead", "role", "status", "term", "commit", "applied", "hashkv",
                       "compacted", "auth_revision", "cluster_version"});
  return is_of_member ? Member : None;
}

std::optional<UnreadableTerm> unreadable_term(const script::Expression& expression,
                                              const ProbedCluster& cluster) {
  for (script::NodeIndex index = 0; index < expression.nodes.size(); ++index) {
    if (auto found = unreadable_at(expression, index, cluster.minor)) return found;
  }
  std::string counter = cluster.members > 1 ? absolutely_compared(expression) : "";
  if (counter.empty()) return std::nullopt;
  return UnreadableTerm{std::move(counter),
                        "a real cluster has other terms and log indexes; compare two members"};
}

}  // namespace orrery::real_etcd
