#include "cli/arguments/help_format.h"

#include <array>
#include <initializer_list>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "base/text.h"

namespace orrery::cli {

namespace {

struct OldSpelling {
  std::string_view command;  // the words before the name
  std::string_view old_name;
  std::string_view name;
};

constexpr std::array kOldSpellings{
    OldSpelling{"orrery", "hunt", "fuzz"},
    OldSpelling{"orrery", "quirks", "bugs"},
    OldSpelling{"orrery lab", "hand-out", "starter"},
    OldSpelling{"orrery fuzz", "--quirk", "--bug"},
    OldSpelling{"orrery fuzz", "--claim", "--invariant"},
    OldSpelling{"orrery fuzz", "--breaks", "--violates"},
    OldSpelling{"orrery fuzz", "--patience", "--time-limit"},
    OldSpelling{"orrery fuzz --only", "cuts", "partitions"},
    OldSpelling{"orrery fuzz --only", "stalls", "pauses"},
    OldSpelling{"orrery fuzz --only", "favours", "priorities"},
    OldSpelling{"orrery share", "--without-values", "--anonymize"},
    OldSpelling{"orrery-gui", "--room", "--disk-quota"},
    OldSpelling{"orrery-gui", "--view engine", "--view debugger"},
    OldSpelling{"orrery-gui", "--layout hunt", "--layout diagnosis"},
    OldSpelling{"(script)", "claims", "invariants"},
    OldSpelling{"(script)", "door open", "listen"},
    OldSpelling{"(script)", "door here", "listen here"},
    OldSpelling{"(script)", "door close", "listen close"},
    OldSpelling{"(script)", "forget N", "delete N"},
    OldSpelling{"(script)", "limit deeds", "limit operations"},
    OldSpelling{"(script) monkey", "--deeds", "--operations"},
    OldSpelling{"(script) cluster, restart", "--quirk", "--bug"},
    OldSpelling{"(expression)", "quirks", "bugs"},
    OldSpelling{"(expression)", "consistent", "consistent_index"},
};

class HelpFormatter : public CLI::Formatter {
 public:
  std::string make_help(const CLI::App* app, std::string name,
                        CLI::AppFormatMode mode) const override {
    std::string page = CLI::Formatter::make_help(app, std::move(name), CLI::AppFormatMode::Normal);
    if (mode != CLI::AppFormatMode::All) return page;
    page += "\nOld spellings that still work:\n";
    for (const OldSpelling& one : kOldSpellings) {
      page += text("  {:<27} {:<17} same as {}\n", one.command, one.old_name, one.name);
    }
    return page;
  }

  // The first line of a description is its summary. The rest appears on the subcommand's own page.
  std::string make_subcommand(const CLI::App* command) const override {
    const std::string description = command->get_description();
    return text("  {:<14} {}\n", command->get_name(),
                description.substr(0, description.find('\n')));
  }

  std::string make_option_name(const CLI::Option* option, bool is_positional) const override {
    std::string names = CLI::Formatter::make_option_name(option, is_positional);
    for (const OldSpelling& one : kOldSpellings) {
      if (names == text("{},{}", one.name, one.old_name)) return std::string(one.name);
    }
    return names;
  }
};

}  // namespace

void set_up_help(CLI::App& app) {
  app.formatter(std::make_shared<HelpFormatter>());
  app.set_help_all_flag(
      "--help-all",
      "Print this help, then list the old names of commands and options that still work");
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
