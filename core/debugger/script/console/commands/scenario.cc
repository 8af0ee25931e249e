// Defines the commands about the run's own lines. The session carries them out, because it keeps the lines
// (script/scenario and search).
#include <array>

#include "script/console/commands/command_groups.h"
#include "script/console/interpreter.h"

namespace orrery::script {
namespace {

Result<void> ask_scenario(Interpreter& on, const Arguments& arguments) {
  on.demand(AskScenario{{.row = find_command("scenario"), .arguments = arguments}});
  return {};
}

Result<void> ask_outcomes(Interpreter& on, const Arguments& arguments) {
  on.demand(AskScenario{{.row = find_command("outcomes"), .arguments = arguments}});
  return {};
}

constexpr std::array kOutcomesFlags{
    FlagRow{"during", '\0', "N", "",
            "inject the faults during this line (default: the line itself)"},
    FlagRow{"faults", '\0', "TEXT", "",
            "the kinds to try, each with an optional duration, such as crash=5s,isolate. The "
            "others are silent-isolate, kill, delay, freeze, disk, hold, pause, cut-off, "
            "silent-cut-off and compact"},
    FlagRow{"find", '\0', "TEXT", "",
            "search for faults that lead to a symptom, an error message, a log line or a "
            "condition. It lists up to four explanations, and adds the first to the scenario. The "
            "symptoms are failed-write, stale-read, missed-event, canceled-watch, lost-lease, "
            "two-holders and broken-guarantee"},
    FlagRow{"expected", '\0', "", "",
            "search for faults with which every `expect` line holds. Without it, a find should "
            "leave the other lines' results as they are now"},
    FlagRow{"pick", '\0', "N", "", "add this find to the scenario, instead of the first"},
    FlagRow{"json", '\0', "", "", "print the map or the finds as JSON"},
};

constexpr std::array kScenarioCommands{
    CommandRow{
        .name = "scenario",
        .traits = {Trait::Searches, Trait::Branches},
        .usage =
            "[edit LINE TEXT | insert LINE TEXT | move LINE LINE | delete LINE | undo | redo | "
            "replay | shrink [LINE]]",
        .help = "lists the lines of this run with their results, or changes one and plays "
                "the later lines again. After an action in the past, `replay` adds the "
                "lines that came later. `shrink` leaves only the lines that a violation or the bad "
                "result of LINE needs. A loaded recording of real clients first becomes lines",
        .example = "scenario insert 3 crash leader for 2s",
        .act = ask_scenario},
    CommandRow{.name = "outcomes",
               .traits = {Trait::Searches, Trait::Branches},
               .usage = "[N]",
               .flags = kOutcomesFlags,
               .help = "tries one fault after each step of line N of the scenario (default: the "
                       "last request), and prints what that line's client can get",
               .example = "outcomes 3 --faults crash,freeze",
               .act = ask_outcomes},
};

}  // namespace

std::span<const CommandRow> scenario_commands() {
  return kScenarioCommands;
}

}  // namespace orrery::script
