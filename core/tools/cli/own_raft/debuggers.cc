#include "cli/own_raft/debuggers.h"

#include <algorithm>
#include <utility>

#include "base/json.h"
#include "base/text.h"
#include "debugger_scripts.h"
#include "platform/files.h"
#include "platform/foreground_program.h"
#include "platform/own_files.h"
#include "platform/temp_directory.h"

namespace orrery::cli {

namespace {

using CommandArguments = std::vector<std::string>;

struct DebuggerCall {
  CommandArguments argv;
  std::string script_name;
  std::string_view script;
  std::string_view to_install;
};

std::string_view program_name(std::string_view path) {
  return path.substr(path.rfind('/') + 1);
}

CommandArguments followed_by(CommandArguments first, const CommandArguments& rest,
                             std::size_t from) {
  first.insert(first.end(), rest.begin() + static_cast<std::ptrdiff_t>(from), rest.end());
  return first;
}

DebuggerCall delve_call(const DebuggerPlan& plan, const std::string& folder) {
  const CommandArguments& command = plan.command;
  const bool is_source = program_name(command[0]) == "go" && command.size() > 2;
  const CommandArguments how =
      is_source ? CommandArguments{"dlv", "debug", command[2], "--output", folder + "program"}
                : CommandArguments{"dlv", "exec", command[0]};
  // Delve refuses programs from all but the latest Go releases, unless it is told not to check.
  const CommandArguments options{"--allow-non-terminal-interactive",
                                 "--check-go-version=false",
                                 "--init",
                                 folder + "init",
                                 "-r",
                                 "stdin:" + folder + "events",
                                 "-r",
                                 "stdout:" + folder + "replies",
                                 "--"};
  return {.argv = followed_by(followed_by(how, options, 0), command, is_source ? 3 : 1),
          .script_name = "driver.star",
          .script = kDelveScript,
          .to_install = "go install github.com/go-delve/delve/cmd/dlv@latest"};
}

// The index of the first argument that is not an option of Python itself: the script, -m or -c.
std::size_t python_program_index(const CommandArguments& command) {
  std::size_t at = 1;
  for (; at < command.size() && command[at].starts_with('-'); ++at) {
    const std::string& option = command[at];
    if (option.starts_with("-m") || option.starts_with("-c")) break;
    const bool has_value =
        option.find_first_of("XW") == option.size() - 1 || option == "--check-hash-based-pycs";
    if (has_value) ++at;
  }
  return std::min(at, command.size());
}

// Python gets its own options, and the driver gets the script and its arguments.
DebuggerCall pdb_call(const CommandArguments& command, const std::string& folder) {
  CommandArguments argv = command;
  argv.insert(argv.begin() + static_cast<std::ptrdiff_t>(python_program_index(command)),
              {"-B", folder + "driver.py"});
  return {std::move(argv), "driver.py", kPdbScript, "Python 3"};
}

DebuggerCall debugger_call(RealDebugger debugger, const DebuggerPlan& plan,
                           const std::string& folder) {
  const std::string& program = plan.command.front();
  const bool is_probe = plan.file.empty();
  switch (debugger) {
    case RealDebugger::Pdb: return pdb_call(plan.command, folder);
    case RealDebugger::Gdb:
      return {{"gdb", "-q", "-x", folder + "driver.py", program},
              "driver.py",
              kGdbScript,
              "the package gdb"};
    case RealDebugger::Delve: return delve_call(plan, folder);
    case RealDebugger::NodeInspect: break;
  }
  const std::string script = folder + "driver.cjs";
  return {is_probe ? CommandArguments{program, script}
                   : CommandArguments{"env", "NODE_INSPECT_RESUME_ON_START=1", program, "inspect",
                                      "--port=0", script},
          "driver.cjs", kNodeScript, "Node.js"};
}

// Delve 1.26 writes a Starlark string to a file with its quotes and escapes.
std::string without_quoting(const std::string& rows) {
  const Json parsed = parse_json(rows);
  return parsed.is_string() ? parsed.get<std::string>() : rows;
}

// `folder` ends in a slash.
Result<void> run_debugger(RealDebugger debugger, const DebuggerPlan& plan,
                          const std::string& folder) {
  const DebuggerCall call = debugger_call(debugger, plan, folder);
  std::string events;
  for (const std::string& line : plan.events) events += line + "\n";
  const std::string plan_text = json_text(Json{{"command", plan.command},
                                               {"event", plan.event},
                                               {"file", plan.file},
                                               {"line", plan.line},
                                               {"folder", folder}});
  // Starlark reads no JSON, but this plan is also a Starlark expression.
  const std::string preamble = debugger == RealDebugger::Delve ? "plan = " + plan_text + "\n" : "";
  const std::vector<std::pair<std::string, std::string>> files{
      {"events", events},
      {"replies", ""},
      {"lines", ""},
      {"plan.json", plan_text},
      {"init",
       text("source {}{}\n{}", folder, call.script_name, plan.file.empty() ? "exit\n" : "")},
      {call.script_name, preamble + std::string(call.script)}};
  for (const auto& [name, bytes] : files) {
    if (auto done = platform::write_own_file(folder + name, bytes, {.is_synced = false}); !done)
      return done;
  }
  const auto ended =
      platform::run_in_foreground(call.argv, plan.file.empty() ? folder + "printed" : "");
  if (ended) return {};
  return fail(Errc::NotFound,
              text("{}; install it ({}), or write the events to a file with --events FILE",
                   ended.error().detail, call.to_install));
}

}  // namespace

std::optional<RealDebugger> debugger_named(std::string_view name) {
  if (name == "pdb") return RealDebugger::Pdb;
  if (name == "gdb") return RealDebugger::Gdb;
  if (name == "dlv") return RealDebugger::Delve;
  if (name == "node") return RealDebugger::NodeInspect;
  return std::nullopt;
}

std::optional<RealDebugger> debugger_for(const std::vector<std::string>& command) {
  const std::string_view name = program_name(command.front());
  if (name.starts_with("python") || name.starts_with("pypy")) return RealDebugger::Pdb;
  if (name == "node" || name == "nodejs") {
    // The starters in C++, Go and Rust compile to ./node.
    const auto is_script = [](const std::string& word) { return word.ends_with("js"); };
    if (std::any_of(command.begin() + 1, command.end(), is_script))
      return RealDebugger::NodeInspect;
  }
  if (name == "go") return RealDebugger::Delve;
  const std::string bytes = platform::read_file(command.front()).value_or("");
  if (!bytes.starts_with("\177ELF")) return std::nullopt;
  return bytes.contains("\377 Go buildinf:") ? RealDebugger::Delve : RealDebugger::Gdb;
}

std::string_view compile_advice(RealDebugger debugger) {
  if (debugger == RealDebugger::Gdb) return "Compile it with -g and without optimization.";
  if (debugger == RealDebugger::Delve) return "Compile it with go build -gcflags='all=-N -l'.";
  return "";
}

Result<ProbeOutput> probe_under(RealDebugger debugger, const DebuggerPlan& plan) {
  const platform::TempDirectory temporary;
  if (temporary.folder().empty())
    return fail(Errc::InvalidState, "no temporary folder could be made");
  const std::string folder = temporary.folder() + "/";
  return run_debugger(debugger, plan, folder).transform([&] {
    return ProbeOutput{without_quoting(platform::read_file(folder + "lines").value_or("")),
                       platform::read_file(folder + "printed").value_or("")};
  });
}

Result<void> stop_under(RealDebugger debugger, const DebuggerPlan& plan) {
  const platform::TempDirectory temporary;
  if (temporary.folder().empty())
    return fail(Errc::InvalidState, "no temporary folder could be made");
  return run_debugger(debugger, plan, temporary.folder() + "/");
}

}  // namespace orrery::cli
