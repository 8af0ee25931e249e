// Generates docs/reference/safety-rules.md from the table of safety rules.
#include "base/text.h"
#include "script/rule_catalog/rule_catalog.h"

namespace orrery::rule_catalog {
namespace {

constexpr std::string_view kIntroduction = R"(# Safety rules

A safety rule is a line of Orrery's etcd implementation that you can switch off to see what it prevents. Each has a
counterexample: a script of at most 25 lines that violates an [invariant](invariants.md) without the rule, and is
safe with it.

```sh
orrery rules                                     # every rule with its source line; --json for programs
orrery rules commit_own_term                     # one rule and the story of its counterexample
orrery rules commit_own_term --script > figure8.crank
orrery play figure8.crank
orrery fuzz --without one_vote_per_term          # search for another counterexample
```

| Command | Effect |
| --- | --- |
| `cluster 3 --without persist_vote` | starts a cluster in which no member follows the rule |
| `cluster 3 --without persist_vote@n2,persist_term@n2` | starts a cluster in which only n2 ignores these two rules |
| `rule persist_vote off`, `rule persist_vote on n2` | switches a rule in a running cluster, on all members or one |

A rule stays off across restarts and in saved runs. A joining member ignores a rule if all other members do. If a
missing rule makes an internal assertion fail, the member panics, as etcd would. Rules with `Progress` under Violates
protect liveness, not safety. For real etcd bugs, see the [museum](museum.md).

`orrery rules --page` generates this page. Name links to the counterexample, and Rule to the source file.
)";

// Line numbers are left out, so that editing a source file does not outdate the page.
std::string table_row(const server::SafetyRuleRow& row) {
  return text("| [`{}`](../../{}/{}.crank) | [{}](../../{}) | {} | `{}` | {} |\n", row.name,
              kCounterexampleFolder, row.name, row.title, source_lines_of(row.rule).front().file,
              row.consequence, row.invariant, row.reference);
}

}  // namespace

std::string rules_page() {
  std::string out(kIntroduction);
  std::string_view area;
  for (const server::SafetyRuleRow& row : server::safety_rule_table()) {
    if (row.area != area) {
      area = row.area;
      out += text("\n## {}\n\n| Name | Rule | Without it | Violates | Reference |\n", area);
      out += "| --- | --- | --- | --- | --- |\n";
    }
    out += table_row(row);
  }
  return out;
}

}  // namespace orrery::rule_catalog
