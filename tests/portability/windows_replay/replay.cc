// Replays saved runs with the simulator alone, and prints what `orrery replay --json` does.
#include <cstdio>
#include <fstream>
#include <span>
#include <sstream>
#include <string>

#include "base/json_string.h"
#include "base/text.h"
#include "script/runs/run_file.h"

namespace {

orrery::Result<orrery::sim::Timeline> replay_file(const std::string& name) {
  std::stringstream bytes;
  bytes << std::ifstream(name, std::ios::binary).rdbuf();
  const auto run = orrery::script::read_run(name, bytes.str());
  if (!run) return orrery::fail(run.error());
  return orrery::script::replay(name, *run);
}

}  // namespace

int main(int count, char** argv) {
  for (const char* name : std::span(argv, argv + count).subspan(1)) {
    const auto timeline = replay_file(name);
    const std::string line =
        timeline ? orrery::text(R"({{"file":{},"holds":true,"steps":{},"digest":"{:016x}"}})",
                                orrery::json_string(name), timeline->position(),
                                timeline->world().digest())
                 : timeline.error().detail;
    std::puts(line.c_str());
  }
}
