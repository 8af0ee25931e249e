#include "session/program_gate.h"

#include <utility>

#include "base/json_string.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "platform/files.h"
#include "platform/own_files.h"
#include "platform/real_path.h"
#include "platform/user_directories.h"
#include "sim/external_node/go_raft.h"

namespace orrery::course {

namespace {

std::string own_programs_file() {
  const std::string home = platform::data_home();
  return home.empty() ? "" : home + "/orrery/own-programs";
}

// `python3 node.py` is another program in a directory that came with a received run. `python3 /srv/node.py` is not.
bool depends_on_directory(const std::string& program) {
  if (const auto raft = external_node::go_raft_of(program)) return !raft->folder.starts_with('/');
  bool is_first = true;
  for (const std::string_view word : split_fields(program, " \t'\"")) {
    const bool is_in_path = std::exchange(is_first, false) && !word.contains('/');
    if (!is_in_path && !word.starts_with('/')) return true;
  }
  return false;
}

std::string own_programs_line(const std::string& program) {
  const std::string directory = depends_on_directory(program) ? platform::real_path(".") : "";
  return text("[{}, {}]\n", json_string(directory), json_string(program));
}

}  // namespace

bool is_own_program(const std::string& program) {
  const std::string known = "\n" + platform::read_file(own_programs_file()).value_or("");
  return known.contains("\n" + own_programs_line(program));
}

std::string function_program(const std::string& path, const std::string& source) {
  return text("{}#{:016x}", path, digest_bytes(source));
}

void remember_own_program(const std::string& program) {
  const std::string file = own_programs_file();
  if (file.empty() || program.empty() || is_own_program(program)) return;
  (void)platform::write_own_file(
      file, platform::read_file(file).value_or("") + own_programs_line(program),
      {.is_private = true, .is_synced = false});
}

ProgramGate::ProgramGate() {
  if (add_ons().new_launcher) launcher_ = add_ons().new_launcher();
}

sim::ExternalNodeInterface ProgramGate::programs() {
  const auto answer = [this](const sim::World& world, std::uint32_t member) -> Result<sim::Reply> {
    if (!launcher_.programs.answer) return lacks_add_on("run your own Raft");
    return admit(world.config().program).and_then([&] {
      return launcher_.programs.ask(world, member);
    });
  };
  const auto trace = [this](const sim::World& world, std::uint32_t member,
                            std::size_t from) -> Result<std::vector<std::string>> {
    if (const auto admitted = admit_silently(world.config().program); !admitted)
      return fail(admitted.error());
    if (!launcher_.programs.trace)
      return fail(Errc::Unsupported, "the program cannot be started here");
    return launcher_.programs.trace(world, member, from);
  };
  return {.answer = answer, .trace = trace, .restart = launcher_.programs.restart};
}

// A panel asks for traces while it is drawn, which is no time to ask the user a question.
Result<void> ProgramGate::admit_silently(const std::string& program) {
  const bool may_start = capabilities_.programs >= Capabilities::Programs::Approved;
  if (may_start && !admitted_.contains(program) && is_own_program(program)) approve(program);
  const bool was_declined = std::exchange(was_declined_, true);
  const bool was_in_command = std::exchange(is_in_command_, false);
  auto admitted = admit(program);
  was_declined_ = was_declined;
  is_in_command_ = was_in_command;
  return admitted;
}

Result<void> ProgramGate::build(const std::string& program,
                                const ProgressCallback& progress_callback) {
  if (!launcher_.build) return {};
  return launcher_.build(program, [&] { return admit(program); }, progress_callback);
}

void ProgramGate::begin_command(const Capabilities& capabilities, std::string program) {
  capabilities_ = capabilities;
  program_before_ = std::move(program);
  is_in_command_ = true;
}

void ProgramGate::end_command() {
  is_in_command_ = false;
  was_declined_ = false;
}

Result<void> ProgramGate::admit(const std::string& program) {
  using Programs = Capabilities::Programs;
  const Programs level = capabilities_.programs;
  if (level != Programs::None && admitted_.contains(program)) return {};
  // Within the interpreter only `cluster` changes the program, even if it is nested in `quietly` or `repeat`.
  const bool is_named = level >= Programs::Named && is_in_command_ && program != program_before_;
  if (is_named) remember_own_program(program);
  bool is_admitted = is_named || level == Programs::Any;
  if (!is_admitted && level != Programs::None && !was_declined_) {
    const ProgramPrompt& prompt = capabilities_.prompt;
    is_admitted =
        (level >= Programs::Approved && is_own_program(program)) || (prompt && prompt(program));
    was_declined_ = !is_admitted;
  }
  if (is_admitted) {
    admitted_.insert(program);
    return {};
  }
  return fail(Errc::InvalidState, text("the program {} was not started, because an untrusted file "
                                       "asked to run it. If you trust the file, use --trust",
                                       json_string(program)));
}

}  // namespace orrery::course
