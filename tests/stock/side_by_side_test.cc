// Tests that upstream etcdctl gives the same output, errors and status against upstream etcd and `orrery serve
// --preset` its release, for every line in side_by_side/. ORRERY_CASES sets another folder, ORRERY_RELEASE a release
// other than Debian's 3.4.23, and ORRERY_PACE a time factor for a busy machine.
#include <algorithm>
#include <array>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <memory>
#include <regex>
#include <sstream>
#include <string>
#include <thread>
#include <vector>

#include <gtest/gtest.h>

#include "base/text.h"
#include "source_dir.h"
#include "tests/stock/stock.h"
#include "tests/tools/serve/programs.h"
#include "tests/tools/serve/reserved_port.h"

namespace orrery::upstream {
namespace {

using net::testing::Background;
using net::testing::reserve_address;
using net::testing::Serving;

// Addresses that do not answer: $SILENT1 and so on.
using SilentOnes = std::array<std::string, 6>;

// A file of lines for bash. "members 3" asks for so many; "since 3.5": there is nothing of it before; "~ LINE": what it
// prints may come in any order; "3.4,3.5| LINE": only beside those release lines, as others differ there for a
// reason that docs/reference/differences.md has.
struct Conversation {
  std::size_t members = 1;
  std::string since;  // a release
  std::vector<std::string> lines;
  std::vector<bool> unordered;  // line by line
};

Conversation read_conversation(const std::string& file, const std::string& release) {
  static const std::regex kOnlyBeside(R"re((\d\.\d(?:,\d\.\d)*)\| (.*))re");
  Conversation out;
  std::ifstream in(file);
  for (std::string line; std::getline(in, line);) {
    if (line.empty() || line.starts_with('#')) continue;
    if (std::smatch found; std::regex_match(line, found, kOnlyBeside)) {
      if (found[1].str().find(release.substr(0, 3)) == std::string::npos) continue;
      line = found[2].str();
    }
    if (line.starts_with("members ")) {
      out.members = std::stoul(line.substr(8));
      continue;
    }
    if (line.starts_with("since ")) {
      out.since = line.substr(6);
      continue;
    }
    out.unordered.push_back(line.starts_with("~ "));
    out.lines.push_back(out.unordered.back() ? line.substr(2) : line);
  }
  return out;
}

std::string slurped(const std::string& file) {
  std::stringstream out;
  out << std::ifstream(file).rdbuf();
  return out.str();
}

std::vector<std::string> split_endpoints(const std::string& endpoints) {
  std::vector<std::string> out;
  std::istringstream all(endpoints);
  for (std::string one; std::getline(all, one, ',');) out.push_back(one);
  return out;
}

std::string replaced(std::string text, const std::string& what, const std::string& by) {
  for (std::size_t at = text.find(what); at != std::string::npos; at = text.find(what, at)) {
    text.replace(at, what.size(), by);
    at += by.size();
  }
  return text;
}

// What no two clusters have alike: ids, terms, indexes, sizes, times, addresses. Lines of the client's log are dropped.
// Go's protojson, which 3.7 has, writes a space between fields or not, program by program.
std::string masked(std::string text) {
  struct Mask {
    const char* pattern;
    const char* by;
  };
  static constexpr std::array kMasks{
      Mask{R"re(\{"level":[^\n]*\n)re", ""},
      Mask{R"re(https?://[A-Za-z0-9.]+:\d+)re", "<url>"},
      Mask{R"re(\b\d{15,20}\b)re", "<id>"},
      Mask{R"re(\b[0-9a-f]{13,16}\b)re", "<id>"},
      Mask{R"re( +<id>)re", " <id>"},
      Mask{
          R"re(("?(raft_?[tT]erm|RaftTerm|raft(Applied)?Index|Raft(Applied)?Index)"?\s*:\s*"?)\d+)re",
          "$1<n>"},
      Mask{R"re(("?(dbSize|dbSizeInUse|DBSize|DBSizeInUse|[tT]otalSize)"?\s*:\s*"?)\d+)re",
           "$1<n>"},
      Mask{R"re(\d+(\.\d+)? [kM]?B\b)re", "<size>"},
      Mask{R"re(((true|false), (true|false)), \d+, \d+, \d+,)re", "<leads>, $3, <n>,"},
      Mask{R"re((\||│) +\d+ (?=\||│))re", "$1 <n> "},
      Mask{R"re((─)+)re", "─"},
      Mask{R"re( *\b\d+%)re", " <n>%"},
      Mask{R"re(([\]}"\w]), (?=["{]))re", "$1,"},
      Mask{R"re(took( = |":"|: | )[0-9.]+[a-z\xc2\xb5]+)re", "took <time>"},
      Mask{R"re(remaining\(\d+s\))re", "remaining(<n>)"},
      Mask{R"re(("(ttl|TTL)"\s*:\s*"?)\d+)re", "$1<n>"},
      Mask{R"re(\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d\S*)re", "<time>"}};
  for (const Mask& mask : kMasks) {
    text = std::regex_replace(text, std::regex(mask.pattern), mask.by);
  }
  return text;
}

std::string sorted_lines(const std::string& text) {
  std::vector<std::string> lines;
  std::istringstream all(text);
  for (std::string line; std::getline(all, line);) lines.push_back(line);
  std::ranges::sort(lines);
  std::string out;
  for (const std::string& line : lines) out += line + "\n";
  return out;
}

// Scales a session's pauses and timeouts on a busy machine.
constexpr const char* kPace = R"sh(
longer() { awk "BEGIN { print $1 * ${ORRERY_PACE:-1} }"; }
sleep() { command sleep "$(longer "$1")"; }
timeout() { command timeout "$1" "$2" "$(longer "$3")" "${@:4}"; }
)sh";

// One side of a conversation: a bash that goes through all lines, in a folder of its own.
class Speaker {
 public:
  Speaker(std::string folder, const std::string& release, const std::string& endpoints,
          const SilentOnes& silent, const Conversation& what)
      : folder_(std::move(folder)), endpoints_(split_endpoints(endpoints)) {
    std::filesystem::create_directories(folder_ + "/here");
    write_program("etcdctl", program_of(release, "etcdctl"));
    write_program("etcdutl", program_of(release, "etcdutl"));
    std::ofstream script(folder_ + "/script");
    script << kPace << "export ETCDCTL_API=3 ETCDCTL_ENDPOINTS=" << endpoints << "\nexport PATH='"
           << folder_ << "':$PATH\ncd '" << folder_ << "/here'\n";
    for (std::size_t i = 0; i < endpoints_.size(); ++i) {
      script << "EP" << i + 1 << "=" << endpoints_[i] << "\n";
    }
    for (std::size_t i = 0; i < silent.size(); ++i) {
      script << "SILENT" << i + 1 << "=" << silent.at(i) << "\n";
    }
    for (std::size_t i = 0; i < what.lines.size(); ++i) {
      script << "{ " << what.lines[i] << "\n} >../" << i << ".out 2>../" << i
             << ".err; echo $? >../" << i << ".rc\n";
    }
    script.close();
    running_ = std::make_unique<Background>("timeout 900 bash '" + folder_ + "/script' </dev/null");
  }

  std::string finish() { return running_->end().output; }

  // What came of a line, masked.
  std::string output_of(std::size_t line, bool unordered) const {
    const auto file = [&](const char* kind) {
      std::string message = slurped(text("{}/{}.{}", folder_, line, kind));
      for (std::size_t i = 0; i < endpoints_.size(); ++i) {
        message = replaced(message, endpoints_[i], text("<ep{}>", i + 1));
      }
      message = masked(replaced(message, folder_, "<folder>"));
      return unordered ? sorted_lines(message) : message;
    };
    return text("{}errors:\n{}status {}", file("out"), file("err"), file("rc"));
  }

 private:
  // Upstream etcdctl refuses a flag whose environment variable is also set, so a line with --endpoints would only print
  // that error.
  void write_program(const std::string& name, const std::string& program) const {
    const std::string path = folder_ + "/" + name;
    std::ofstream(path) << "#!/bin/sh\ncase \" $*\" in *' --endpoints'*) unset ETCDCTL_ENDPOINTS;; "
                           "esac\nexec '"
                        << program << "' \"$@\"\n";
    std::filesystem::permissions(path, std::filesystem::perms::owner_all);
  }

  std::string folder_;
  std::vector<std::string> endpoints_;
  std::unique_ptr<Background> running_;
};

// A cluster of upstream etcd members.
class StockCluster {
 public:
  StockCluster(const std::string& folder, const std::string& release, std::size_t members)
      : folder_(folder), release_(release) {
    std::string cluster;
    for (std::size_t i = 0; i < members; ++i) {
      clients_.push_back(reserve_address());
      peers_.push_back("http://" + reserve_address());
      cluster += text("{}n{}={}", i == 0 ? "" : ",", i + 1, peers_.back());
    }
    for (std::size_t i = 0; i < members; ++i) {
      members_.push_back(std::make_unique<Background>(
          text("echo $$ >'{0}/pid{1}'; exec '{2}' --name n{1} --data-dir '{0}/n{1}' "
               "--listen-client-urls http://{3} --advertise-client-urls http://{3} "
               "--listen-peer-urls {4} --initial-advertise-peer-urls {4} --initial-cluster {5} "
               ">'{0}/log{1}' 2>&1",
               folder, i + 1, program_of(release, "etcd"), clients_[i], peers_[i], cluster)));
    }
  }
  StockCluster(const StockCluster&) = delete;
  StockCluster& operator=(const StockCluster&) = delete;

  ~StockCluster() { (void)shell("kill -9 $(cat '" + folder_ + "'/pid*)"); }

  std::string endpoints() const {
    std::string out;
    for (const std::string& one : clients_) out += (out.empty() ? "" : ",") + one;
    return out;
  }

  bool is_healthy() const {
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(60);
    while (std::chrono::steady_clock::now() < deadline) {
      const ProcessResult result = shell(text("ETCDCTL_API=3 '{}' --endpoints {} endpoint health",
                                              program_of(release_, "etcdctl"), endpoints()));
      if (result.status == 0) return true;
      std::this_thread::sleep_for(std::chrono::milliseconds(200));
    }
    return false;
  }

 private:
  std::string folder_;
  std::string release_;
  std::vector<std::string> clients_;
  std::vector<std::string> peers_;
  std::vector<std::unique_ptr<Background>> members_;
};

std::string case_folder() {
  const char* other = std::getenv("ORRERY_CASES");
  return other != nullptr ? other : std::string(ORRERY_SOURCE_DIR) + "/tests/stock/side_by_side";
}

std::vector<std::string> case_names() {
  std::vector<std::string> out;
  for (const auto& one : std::filesystem::directory_iterator(case_folder())) {
    out.push_back(one.path().stem().string());
  }
  std::ranges::sort(out);
  return out;
}

std::string expected_release() {
  const char* other = std::getenv("ORRERY_RELEASE");
  return other != nullptr ? other : kDebians;
}

class SideBySide : public testing::TestWithParam<std::string> {};

TEST_P(SideBySide, EtcdctlGetsTheSameResponsesFromOrreryAndEtcd) {
  const std::string release = expected_release();
  if (const std::string why = unavailable(release); !why.empty()) GTEST_SKIP() << why;
  const Conversation what = read_conversation(case_folder() + "/" + GetParam() + ".txt", release);
  ASSERT_FALSE(what.lines.empty());
  if (release < what.since) GTEST_SKIP() << "for releases since " << what.since;
  const TempDirectory scratch("side-by-side");
  std::filesystem::create_directories(scratch / "stock");
  const StockCluster upstream(scratch / "stock", release, what.members);
  const std::string ports = what.members == 1 ? "0" : "0,0,0";
  const Serving serving(
      text("--preset v{} --members {} --listen-client-port {}", release, what.members, ports));
  ASSERT_TRUE(upstream.is_healthy());

  SilentOnes silent;
  for (std::string& address : silent) address = reserve_address();
  Speaker theirs(scratch / "theirs", release, upstream.endpoints(), silent, what);
  Speaker ours(scratch / "ours", release, serving.endpoints(), silent, what);
  EXPECT_EQ(theirs.finish(), "");
  EXPECT_EQ(ours.finish(), "");

  for (std::size_t line = 0; line < what.lines.size(); ++line) {
    EXPECT_EQ(ours.output_of(line, what.unordered[line]),
              theirs.output_of(line, what.unordered[line]))
        << what.lines[line];
  }
}

INSTANTIATE_TEST_SUITE_P(Conversations, SideBySide, testing::ValuesIn(case_names()),
                         [](const auto& one) { return one.param; });

}  // namespace
}  // namespace orrery::upstream
