// What the add-ons give to the debugger, which names none of them: students' own Rafts, the graders, the server for
// real clients, and the tools for real etcd. Each has a file NAME_add_on.cc with one AddOn object, and
// orrery_add_on() in core/cmake/add_ons.cmake links that file into the programs. A part that nobody has registered is
// empty, and a command that needs it fails with lacks_add_on().
#pragma once

#include <any>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/progress_callback.h"
#include "base/result.h"
#include "script/console/interpreter.h"
#include "script/runs/edited_replay.h"

namespace orrery::course {

// Runs the members of `cluster --program` for one session.
struct ProgramLauncher {
  sim::ExternalNodeInterface programs = {};
  // Builds the program, if it is of a kind that Orrery builds. The running build stays in use. `admit` is asked first.
  std::function<Result<void>(const std::string& program, const std::function<Result<void>()>& admit,
                             const ProgressCallback& progress)>
      build = {};
};

// Files or folders that `open` accepts, besides scripts and saved runs.
struct FileType {
  std::function<bool(const std::string& path)> is_of_type;
  // May replace the run. `details` is for the add-on's own views (FileSession::opened_details).
  std::function<Result<void>(const std::vector<std::string>& paths, script::Interpreter& run,
                             const ProgressCallback& progress, script::Outcome& outcome,
                             std::any& details)>
      open;
  // It also gets the folders and the missing paths that are of no type, and says what is wrong with them.
  bool is_fallback = false;
};

// Carries out `listen`, which lets real clients reach a run.
class ClientServer {
 public:
  virtual ~ClientServer() = default;

  // Returns what to print.
  virtual Result<std::string> listen(const script::Listen& command, script::Interpreter& run) = 0;
  // Accepts waiting requests and sends responses, with a line for each. Stops listening if the run was replaced.
  virtual std::vector<std::string> poll(script::Interpreter& run) = 0;
  // Pending calls fail. requires: is_listening()
  virtual void close(script::Interpreter& run) = 0;

  virtual bool is_listening() const = 0;
  // Becomes readable when a request has arrived. requires: is_listening()
  virtual int descriptor() const = 0;
  // "127.0.0.1:2379", n1 first. requires: is_listening()
  virtual std::vector<std::string> endpoints() const = 0;
};

struct AddOns {
  std::function<ProgramLauncher()> new_launcher;
  std::vector<FileType> file_types;
  std::function<std::unique_ptr<ClientServer>()> new_server;
  // Lets `rerun` say whether an edited program now meets the requirement that a grader's run failed.
  script::RequirementCheck check_requirement = nullptr;
  // Compiles a student's function. A front end grants it as a capability (capabilities.h).
  Result<sim::SharedFunction> (*build_function)(const std::string& path,
                                                const std::string& source) = nullptr;
};

// Registers an add-on. requires: main() has not begun
struct AddOn {
  explicit AddOn(void (*add_to)(AddOns& all));
};

const AddOns& add_ons();
// Null if the path is of no registered type.
const FileType* file_type_of(const std::string& path);
// `what` continues "this build of Orrery cannot".
std::unexpected<Error> lacks_add_on(std::string_view what);

}  // namespace orrery::course
