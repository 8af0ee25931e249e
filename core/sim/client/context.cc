#include "sim/client/context.h"

#include "base/assert.h"

namespace orrery::client {

Process& ClientContext::process(std::uint64_t number) {
  Process* found = client.processes.edit(number);
  check(found != nullptr, "the process is running");
  touch(number);
  return *found;
}

void ClientContext::touch(std::uint64_t process) {
  if (touched.empty() || touched.back() != process) touched.push_back(process);
}

}  // namespace orrery::client
