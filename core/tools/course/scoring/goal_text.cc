#include "course/scoring/goal_text.h"

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "base/text.h"
#include "narration/list_format.h"
#include "script/language/expression/expression_terms.h"
#include "script/language/text/duration.h"

namespace orrery::course {

namespace {

using script::BinaryOp;
using script::NodeIndex;
using script::Quantity;

// The wording of a term. {s} is its subject, {p} the subject's possessive ("n1's"), {k} the second argument, {v} the
// value, and (s) a plural ending.
struct FactText {
  std::string_view term;
  std::string_view name;         // "n1's revision"
  std::string_view equals = {};  // "n1 is at revision 3"; empty = "its name is 3"
  std::string_view differs = {};
};

constexpr std::array kFactLabels{
    FactText{"leader", "the leader", "{v} is the leader", "a member other than {v} is the leader"},
    FactText{"members", "the members"},
    FactText{"clients", "the clients"},
    FactText{"watches", "the watches"},
    FactText{"now", "the time since the start of the run"},
    FactText{"steps", "the number of steps"},
    FactText{"settled", "the cluster has settled", "the cluster has settled"},
    FactText{"violations", "the number of invariant violations"},
    FactText{"messages", "the number of messages in flight on {s}"},
    FactText{"role", "{p} role"},
    FactText{"status", "{p} state", "{s} is {v}", "{s} isn't {v}"},
    FactText{"bugs", "the bugs of {s}"},
    FactText{"term", "{p} term", "{s} is in term {v}"},
    FactText{"vote", "{p} vote", "{s} has voted for {v}", "{s} hasn't voted for {v}"},
    FactText{"lead", "the leader that {s} follows", "{s} follows {v}", "{s} doesn't follow {v}"},
    FactText{"first", "the first entry of {p} log", "{p} log begins at entry {v}"},
    FactText{"last", "the last entry of {p} log", "{p} log ends at entry {v}"},
    FactText{"durable", "the last entry on {p} disk", "{s} has all entries up to {v} on disk"},
    FactText{"commit", "the commit index of {s}", "{s} has committed up to entry {v}"},
    FactText{"applied", "the last entry applied to {p} store",
             "{p} store has applied all entries up to {v}"},
    FactText{"consistent_index", "{p} consistent index"},
    FactText{"consistent_on_disk", "{p} consistent index on disk"},
    FactText{"log_term", "the term of entry {k} at {s}", "entry {k} at {s} is of term {v}"},
    FactText{"match", "the matchIndex that {s} has for {k}"},
    FactText{"next", "the nextIndex that {s} has for {k}"},
    FactText{"voters", "the voters"},
    FactText{"rev", "{p} revision", "{p} store is at revision {v}"},
    FactText{"compacted", "the revision up to which {s} is compacted",
             "{s} is compacted at revision {v}"},
    FactText{"auth_revision", "{p} auth revision"},
    FactText{"keys", "the number of keys at {s}", "{s} has {v} key(s)"},
    FactText{"hashkv", "what {s} stores", "{s} stores the same as {v}"},
    FactText{"exists", "that {s} has the key {k}", "{s} has the key {k}",
             "{s} doesn't have the key {k}"},
    FactText{"value", "the value of {k} at {s}", "{s} has {k} = {v}", "{s} doesn't have {k} = {v}"},
    FactText{"version", "the version of {k} at {s}", "{s} has version {v} of {k}"},
    FactText{"create_revision", "the create revision of {k} at {s}"},
    FactText{"mod_revision", "the mod revision of {k} at {s}"},
    FactText{"watchers", "the number of {k} watchers at {s}", "{s} has {v} {k} watcher(s)"},
    FactText{"calls", "the number of pending requests of {s}"},
    FactText{"answers", "the number of responses that {s} has received",
             "{s} has received {v} response(s)"},
    FactText{"error", "the last error that {s} has received", "{p} last response is {v}",
             "{p} last response isn't {v}"},
    FactText{"events", "the number of events that {s} has received",
             "{s} has received {v} event(s)"},
    FactText{"revision", "the highest revision that {s} has received"},
    FactText{"revisions", "the revisions that {s} has received",
             "{s} has received revision(s) {v}"},
    FactText{"values", "the values that {s} has received", "{s} has received the value(s) {v}"},
    FactText{"holds", "that {s} holds the lock or leadership", "{s} holds the lock or leadership",
             "{s} doesn't hold the lock or leadership"},
    FactText{"token", "the fencing token of {s}"},
    FactText{"canceled", "that {s} is canceled", "{s} is canceled", "{s} isn't canceled"},
    FactText{"pool", "{p} group", "{s} is {v}", "{s} isn't {v}"},
    FactText{"min", "the least of {s}"},
    FactText{"max", "the greatest of {s}"},
};

std::string replaced(std::string_view text, std::string_view mark, const std::string& by) {
  const std::size_t at = text.find(mark);
  if (at == std::string_view::npos) return std::string(text);
  return std::string(text.substr(0, at)) + by + std::string(text.substr(at + mark.size()));
}

// A one-word string is written without quotes.
std::string unquoted(const script::Value& value) {
  const auto* word = get_if<std::string>(&value.held);
  if (word != nullptr && !word->empty() && !word->contains(' ')) return *word;
  const auto* items = get_if<std::vector<script::Value>>(&value.held);
  if (items == nullptr) return script::to_text(value);
  std::vector<std::string> all;
  for (const script::Value& one : *items) all.push_back(unquoted(one));
  return narration::format_list(all);
}

std::string_view relation(BinaryOp op) {
  if (op == BinaryOp::NotEqual) return "isn't";
  if (op == BinaryOp::Less) return "is less than";
  if (op == BinaryOp::LessEqual) return "is at most";
  if (op == BinaryOp::Greater) return "is more than";
  return op == BinaryOp::GreaterEqual ? "is at least" : "is";
}

class Teller {
 public:
  explicit Teller(const script::Expression& condition) : condition_(condition) {}

  // "n3 is the leader"
  std::string clause(NodeIndex at, bool is_so = true) {
    const auto& what = condition_.nodes[at].what;
    if (const auto* one = get_if<script::Unary>(&what)) return clause(one->operand, !is_so);
    if (const auto* both = get_if<script::Binary>(&what)) return compared(*both, is_so);
    if (const auto* many = get_if<script::Quantified>(&what)) return of_many(*many, is_so);
    const auto* fact = get_if<script::StateTerm>(&what);
    const FactText* phrases = fact == nullptr ? nullptr : phrases_of(*fact);
    if (phrases == nullptr || phrases->equals.empty()) return denied(is_so) + name(at);
    const bool has_both = is_so || !phrases->differs.empty();
    return (has_both ? "" : denied(is_so)) +
           filled(is_so || !has_both ? phrases->equals : phrases->differs, *fact, "");
  }

 private:
  static std::string denied(bool is_so) { return is_so ? "" : "it is not true that "; }

  static const FactText* phrases_of(const script::StateTerm& fact) {
    const auto row = std::ranges::find(kFactLabels, fact.name, &FactText::term);
    return row == kFactLabels.end() ? nullptr : &*row;
  }

  std::string filled(std::string_view text, const script::StateTerm& fact,
                     const std::string& value) {
    const auto argument = [&](std::size_t i) {
      return i < fact.arguments.size() ? name(fact.arguments[i]) : std::string();
    };
    std::string out(text);
    // Substitutes in reading order, so that a subject is "it" after its first mention.
    const bool is_owner = out.contains("{p}");
    if (is_owner || out.contains("{s}")) {
      const std::string whose = argument(0);
      out = replaced(out, "{s}", whose);
      out = replaced(out, "{p}", whose == "it" ? "its" : whose + "'s");
    }
    if (out.contains("{k}")) out = replaced(out, "{k}", argument(1));
    out = replaced(out, "{v}", value);
    const std::size_t gap = out.find("  ");  // left by an omitted argument
    return gap == std::string::npos ? out : out.erase(gap, 1);
  }

  // "n1's revision", "hello", "3"
  std::string name(NodeIndex at) {
    const auto& what = condition_.nodes[at].what;
    if (const auto* word = get_if<script::Literal>(&what)) return literal(*word);
    if (const auto* variable = get_if<script::Variable>(&what)) return bound(variable->name);
    if (const auto* start = get_if<script::AtStart>(&what)) return name(start->of) + " at first";
    if (const auto* list = get_if<script::ListOf>(&what)) {
      std::vector<std::string> all;
      all.reserve(list->items.size());
      for (const NodeIndex one : list->items) all.push_back(name(one));
      return all.empty() ? "nothing" : narration::format_list(all);
    }
    if (const auto* both = get_if<script::Binary>(&what)) {
      const bool is_less = both->op == BinaryOp::Subtract;
      const bool is_sum = is_less || both->op == BinaryOp::Add;
      if (is_sum) return name(both->left) + (is_less ? " less " : " plus ") + name(both->right);
    }
    if (const auto* many = get_if<script::Quantified>(&what)) return quantified_name(*many);
    const auto* fact = get_if<script::StateTerm>(&what);
    return fact == nullptr ? "this" : term_name(*fact);
  }

  std::string quantified_name(const script::Quantified& many) {
    const std::string body = of_subject(many, "the member");
    const bool is_count = many.quantity == Quantity::Count;
    return text("the {} for which {}", is_count ? "number of members" : "member", body);
  }

  std::string term_name(const script::StateTerm& fact) {
    if (fact.name == "count") return "the number of " + name(fact.arguments[0]);
    const FactText* phrases = phrases_of(fact);
    return phrases == nullptr ? "this" : filled(phrases->name, fact, "");
  }

  static std::string literal(const script::Literal& word) {
    if (const auto* number = get_if<std::int64_t>(&word.value.held); word.is_duration) {
      return script::duration_text(Nanos(*number));
    }
    const auto* string_value = get_if<std::string>(&word.value.held);
    return string_value != nullptr && string_value->empty() && word.is_word ? "nobody"
                                                                            : unquoted(word.value);
  }

  std::string bound(const std::string& variable) {
    for (auto& [name, phrase] : variables_) {
      if (name == variable) return std::exchange(phrase, "it");
    }
    return variable;
  }

  static std::string quantifier_word(bool is_all, bool is_so) {
    if (is_all) return is_so ? "every " : "not every ";
    return is_so ? "some " : "no ";
  }

  // "every member has hello = world1", "no member has the key ticket"
  std::string of_many(const script::Quantified& many, bool is_so) {
    if (const auto one = only_one(many)) return denied(is_so) + of_subject(many, name(*one));
    const bool is_all = many.quantity == Quantity::All;
    const std::string which = quantifier_word(is_all, is_so);
    const std::string kind = kind_of(many);
    const bool is_list =
        many.over && holds_alternative<script::ListOf>(condition_.nodes[*many.over].what);
    return of_subject(many, is_list && is_so && !is_all ? kind : which + kind);
  }

  // "all m in [n3]" speaks of n3.
  std::optional<NodeIndex> only_one(const script::Quantified& many) const {
    const auto* list =
        many.over ? get_if<script::ListOf>(&condition_.nodes[*many.over].what) : nullptr;
    return list != nullptr && list->items.size() == 1 ? std::optional(list->items[0])
                                                      : std::nullopt;
  }

  std::string of_subject(const script::Quantified& many, std::string subject) {
    variables_.emplace_back(many.variable, std::move(subject));
    std::string out = clause(many.body);
    variables_.pop_back();
    return out;
  }

  // "2 members are down"
  std::string of_so_many(const script::Quantified& many, const std::string& count) {
    const std::string subject = count + (count == "1" ? " member" : " members");
    const std::string out = of_subject(many, subject);
    const std::string rest = out.starts_with(subject) ? out.substr(subject.size()) : "";
    if (count == "1" || rest.empty()) return out;
    if (rest.starts_with(" is ")) return subject + " are " + rest.substr(4);
    return rest.starts_with(" has ") ? subject + " have " + rest.substr(5) : out;
  }

  std::string kind_of(const script::Quantified& many) {
    if (!many.over) return "member";
    const auto& what = condition_.nodes[*many.over].what;
    if (holds_alternative<script::ListOf>(what)) return "one of " + name(*many.over);
    const auto* list = get_if<script::StateTerm>(&what);
    const std::string plural = list == nullptr ? "members" : list->name;
    return plural == "watches" ? "watch" : plural.substr(0, plural.size() - 1);
  }

  std::string compared(const script::Binary& both, bool is_so) {
    if (both.op == BinaryOp::And || both.op == BinaryOp::Or) {
      const std::string left = clause(both.left);
      return denied(is_so) + left + (both.op == BinaryOp::And ? " and " : " or ") +
             clause(both.right);
    }
    if (both.op == BinaryOp::In) {
      const std::string left = name(both.left);
      return text("{} {} among {}", left, is_so ? "is" : "isn't", name(both.right));
    }
    const bool is_equal = both.op == BinaryOp::Equal;
    if (is_equal || both.op == BinaryOp::NotEqual) return equal(both, is_equal == is_so);
    const std::string left = name(both.left);
    return text("{}{} {} {}", denied(is_so), left, relation(both.op), name(both.right));
  }

  std::string equal(const script::Binary& both, bool is_so) {
    const auto* fact = get_if<script::StateTerm>(&condition_.nodes[both.left].what);
    const auto* value = get_if<script::Literal>(&condition_.nodes[both.right].what);
    const auto* many = get_if<script::Quantified>(&condition_.nodes[both.left].what);
    const bool is_count = many != nullptr && many->quantity == Quantity::Count;
    if (is_count && value != nullptr && is_so) return of_so_many(*many, unquoted(value->value));
    if (fact != nullptr && value != nullptr) {
      if (std::string own = special_wording(*fact, unquoted(value->value), is_so); !own.empty())
        return own;
    }
    const FactText* phrases = fact == nullptr ? nullptr : phrases_of(*fact);
    std::string_view form;
    if (phrases != nullptr) form = is_so ? phrases->equals : phrases->differs;
    const bool has_form = !form.empty() && fact->name != "hashkv";
    if (!has_form || is_worked_out(both.right, fact->name)) {
      const std::string left = name(both.left);
      return text("{} {} {}", left, relation(is_so ? BinaryOp::Equal : BinaryOp::NotEqual),
                  name(both.right));
    }
    const std::string out = filled(form, *fact, "{v}");
    const std::string other = name(both.right);
    const auto* items = get_if<script::ListOf>(&condition_.nodes[both.right].what);
    const bool is_one = items == nullptr ? other == "1" : items->items.size() == 1;
    const std::string all = replaced(out, "(s)", is_one ? "" : "s");
    return replaced(all, "{v}", other == "it" ? "itself" : other);
  }

  // A computed value does not fit into a sentence ("entry the last entry of n1's log"), whereas a name does.
  bool is_worked_out(NodeIndex at, std::string_view fact) const {
    const auto& what = condition_.nodes[at].what;
    const bool is_plain = holds_alternative<script::Literal>(what) ||
                          holds_alternative<script::ListOf>(what) ||
                          holds_alternative<script::Variable>(what);
    return !is_plain && fact != "lead" && fact != "vote";
  }

  // Special wording for particular values, or an empty string if there is none.
  std::string special_wording(const script::StateTerm& fact, const std::string& value, bool is_so) {
    const std::string is = is_so ? " is " : " isn't ";
    if (fact.name == "role") {
      const std::string subject = name(fact.arguments[0]);
      if (value == "leader")
        return subject + (is_so ? " is in the leader role" : " is not the leader");
      return subject + is + "a " + value;
    }
    if (fact.name == "violations" && value == "0") {
      return is_so ? "no invariant is violated" : "an invariant is violated";
    }
    if (fact.name == "pool" && value == "victim") {
      return name(fact.arguments[0]) + is + "among the victims";
    }
    return value == "\"\"" ? empty_value_wording(fact, is_so) : std::string();
  }

  // Special wording for a comparison with the empty string, or an empty string if there is none.
  std::string empty_value_wording(const script::StateTerm& fact, bool is_so) {
    if (fact.name == "leader") return is_so ? "there is no leader" : "there is a leader";
    if (fact.name == "error") {
      const std::string subject = name(fact.arguments[0]);
      return subject + (is_so ? " has received OK" : " has received an error");
    }
    if (fact.name == "value") {
      const std::string subject = name(fact.arguments[0]);
      return text("{} {} {}", subject, is_so ? "has no key" : "has the key",
                  name(fact.arguments[1]));
    }
    return {};
  }

  const script::Expression& condition_;
  std::vector<std::pair<std::string, std::string>> variables_;  // and how each is called next
};

}  // namespace

std::string describe_goal(const script::Expression& condition) {
  std::string out = Teller(condition).clause(condition.root());
  // Removes the doubled noun that a computed value produces: "entry the last entry".
  for (const auto& [twice, once] : {std::pair("entry the last entry", "the last entry"),
                                    std::pair("number of the ", "number of ")}) {
    out = replaced(out, twice, once);
  }
  return out;
}

}  // namespace orrery::course
