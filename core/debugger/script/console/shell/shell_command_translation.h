// Translates the programs invoked in etcd's documentation into console commands. An etcdctl invocation becomes the
// equivalent command, and goreman's commands become faults. Connection flags are
// dropped, since the cluster is in this process. Environment variables such as ETCDCTL_USER become flags.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "script/language/text/source_location.h"

namespace orrery::script {

using Variables = std::map<std::string, std::string, std::less<>>;

struct TranslatedCommand {
  std::vector<SourceLine> lines;   // the resulting commands; empty = nothing to do
  std::vector<std::string> notes;  // tell the user how the line was interpreted
};

inline constexpr std::string_view kAlreadyRunning =
    "the members are already running; `cluster 5` starts a new cluster of five";

// Maps the example hosts in etcd's documentation to members.
class ExampleHosts {
 public:
  explicit ExampleHosts(std::uint32_t members) : members_(members) {}

  // Replaces each unknown host in `endpoints` with the next member that the list does not already name.
  std::string here(const std::string& endpoints, std::vector<std::string>& notes);
  // A proxy forwards every request, so its address maps to n1.
  void add_proxy(const std::string& address);

 private:
  std::uint32_t members_;
  std::map<std::string, std::uint32_t, std::less<>> known_;
};

// Returns the host and port of a URL: "10.0.0.1:2379" for "https://10.0.0.1:2379/".
std::string_view host_of(std::string_view endpoint);
// Whether the word names a program that take_program() can translate.
bool is_program(std::string_view word);
// Whether the line starts a member, and not a proxy. See etcd_line.h.
bool starts_etcd(const SourceLine& line);
// requires: the line begins with a program, and does not start etcd
Result<void> take_program(const SourceLine& line, const Variables& environment,
                          ExampleHosts& machines, TranslatedCommand& out);

}  // namespace orrery::script
