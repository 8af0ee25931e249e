#include "cli/arguments/help_format.h"

#include <algorithm>
#include <array>
#include <initializer_list>
#include <memory>
#include <string>
#include <string_view>

#include "base/text.h"

namespace orrery::cli {

namespace {

struct RenamedArgument {
  std::string_view was;
  std::string_view is;
};

constexpr auto kRenamedArguments = std::to_array<RenamedArgument>({
    {"hunt", "fuzz"},
    {"quirks", "bugs"},
    {"hand-out", "starter"},
    {"--quirk", "--bug"},
    {"--claim", "--invariant"},
    {"--breaks", "--violates"},
    {"--patience", "--time-limit"},
    {"--without-values", "--anonymize"},
    {"--help-all", "--help"},
});

class HelpFormatter : public CLI::Formatter {
 public:
  // The first line of a description is its summary. The rest appears on the subcommand's own page.
  std::string make_subcommand(const CLI::App* command) const override {
    const std::string description = command->get_description();
    return text("  {:<14} {}\n", command->get_name(),
                description.substr(0, description.find('\n')));
  }
};

}  // namespace

void set_up_help(CLI::App& app) {
  app.formatter(std::make_shared<HelpFormatter>());
}

std::string renamed_argument_hints(const std::vector<std::string>& unknown) {
  std::string out;
  for (const std::string& word : unknown) {
    const std::string_view name = std::string_view(word).substr(0, word.find('='));
    const auto row = std::ranges::find(kRenamedArguments, name, &RenamedArgument::was);
    if (row != kRenamedArguments.end()) out += text("`{}` is now `{}`.\n", row->was, row->is);
  }
  return out;
}

// completion.bash finds the subcommands under the headings that end in "commands".
void group_subcommands(CLI::App& app) {
  const auto group = [&app](const std::string& heading, std::initializer_list<const char*> names) {
    for (const char* name : names) app.get_subcommand(std::string(name))->group(heading);
  };
  group("Simulator commands", {"play", "console", "ask"});
  group("Course commands", {"lab", "grade", "classroom"});
  group("Saved run commands", {"replay", "rerun", "debug", "share", "export", "join"});
  group("Testing commands", {"raft-script", "sweep", "fuzz", "bugs", "rules", "check-history",
                             "mirror-script", "confirm"});
  group("Diagnosis and storage commands",
        {"symptoms", "open", "dump-logs", "dump-db", "diff-db", "check-db", "snapshot", "monitor"});
  group("Server commands", {"serve", "etcd"});
}

}  // namespace orrery::cli
