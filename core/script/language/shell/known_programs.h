// Programs: what the programs of etcd's pages are at the prompt: etcdctl's lines are the language's own, and members
//           run already.
//   used by: shell.cc, submission.cc      uses: parser.h, scanner.h
//   ideas:   what etcdctl is told of connections is left out, as the cluster is in this program. What it takes from its
//            environment (ETCDCTL_USER) becomes a flag.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "script/language/text/source_location.h"

namespace orrery::lang {

using Variables = std::map<std::string, std::string, std::less<>>;

struct Understood {
  std::vector<SourceLine> lines;  // of the command language, in order; none = nothing is to be done
  std::vector<std::string> notes;  // what the reader should know of how he was understood
};

// The members that the machines of a page stand for.
class Machines {
 public:
  explicit Machines(std::uint32_t members) : members_(members) {}

  // The endpoints with a member for each machine that nobody here has: the next one that the list doesn't name.
  std::string here(const std::string& endpoints, std::vector<std::string>& notes);
  // A proxy that listens there passes everything on: n1 might as well.
  void add_proxy(const std::string& address);

 private:
  std::uint32_t members_;
  std::map<std::string, std::uint32_t, std::less<>> known_;
};

// Of "https://10.0.0.1:2379/": "10.0.0.1:2379".
std::string_view host_of(std::string_view endpoint);
// Is it one that take_program() knows?
bool is_program(std::string_view word);
// requires: the line begins with a program
Result<void> take_program(const SourceLine& line, const Variables& environment, Machines& machines,
                          Understood& out);

}  // namespace orrery::lang
