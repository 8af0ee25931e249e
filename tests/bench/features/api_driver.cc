// Runs lines on the public library for tests/bench/features/run, with the protocol of window_driver.cc. The first line
// is `cluster N`.
#include <iostream>
#include <orrery/cluster.h>
#include <string>

int main() {
  std::string word;
  orrery::Cluster::Options options;
  std::cin >> word >> options.members >> std::ws;
  orrery::Cluster etcd(options);
  std::string answer = "done";
  for (std::string line; std::getline(std::cin, line);) {
    try {
      line.empty() ? void(std::cout << answer << '\n' << std::flush) : void(etcd.run(line));
    } catch (const orrery::Cluster::Error& error) {
      answer = line + ": " + error.what();
    }
  }
  return 0;
}
