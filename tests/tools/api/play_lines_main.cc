// Plays the lines on standard input through the C++ API, and prints their output. one_meaning_test.py runs it.
// Usage: play_with_api (--as | --preset) RELEASE SEED
#include <iostream>
#include <iterator>
#include <orrery/cluster.h>
#include <string>
#include <vector>

int main(int argc, char** argv) {
  const std::vector<std::string> arguments(argv + 1, argv + argc);
  try {
    orrery::Cluster::Options options;
    (arguments.at(0) == "--preset" ? options.preset : options.release) = arguments.at(1);
    options.seed = std::stoull(arguments.at(2));
    const std::string lines(std::istreambuf_iterator<char>(std::cin), {});
    std::cout << orrery::Cluster(options).run(lines);
  } catch (const std::exception& error) {
    std::cerr << error.what() << '\n';
    return 1;
  }
  return 0;
}
