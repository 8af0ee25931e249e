// Records the calls that a module's test makes to a student's code, and writes the last ones to the file ORRERY_CALLS
// when the test fails, crashes or runs out of CPU time. labs/projects/call_trace.py reads that file, which has one
// event on each line, with tabs between its fields.
#include <algorithm>
#include <array>
#include <csignal>
#include <cstdlib>
#include <cxxabi.h>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>

#include <gtest/gtest.h>

#include "base/probes/recording.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "debugger/code_outline/outline.h"

namespace orrery::probes {
namespace {

using Shape = ValueCopy::Shape;
using Kind = ProbeEvent::Kind;

// The test runs in the working copy's root.
std::string find_enumerator(const char* type, std::int64_t number) {
  const std::unique_ptr<char, void (*)(void*)> demangled(
      abi::__cxa_demangle(type, nullptr, nullptr, nullptr), std::free);
  const std::string name = demangled ? demangled.get() : type;
  const std::string heading = text("enum class {} ", name.substr(name.rfind(':') + 1));
  for (const auto& entry : std::filesystem::recursive_directory_iterator("core")) {
    if (entry.path().extension() != ".h") continue;
    std::ifstream file(entry.path());
    std::string source;
    std::getline(file, source, '\0');
    if (source.find(heading) == std::string::npos) continue;
    const auto outline = code_outline::outline_of(entry.path().string(), source);
    for (const code_outline::EnumOutline& one : outline.enums) {
      const auto found =
          std::ranges::find(one.enumerators, number, &code_outline::EnumOutline::Enumerator::value);
      if (one.name == name && found != one.enumerators.end()) return found->name;
    }
  }
  return std::to_string(number);
}

std::string enumerator(const ValueCopy& value) {
  static std::map<std::pair<std::string, std::int64_t>, std::string> known;
  const auto [at, is_new] = known.try_emplace({value.type, value.number});
  if (is_new) at->second = *value.type == '\0' ? "ok" : find_enumerator(value.type, value.number);
  return at->second;
}

std::string bytes_text(const ValueCopy& value) {
  std::string out = "\"";
  for (const char c : value.bytes) {
    const auto byte = static_cast<unsigned char>(c);
    out += byte < ' ' ? text("\\x{:02x}", byte) : std::string(1, c);
  }
  return out + (value.number > std::ssize(value.bytes) ? "...\"" : "\"");
}

// Empty if nothing of it was recorded. A large struct leaves out its empty fields, but no zero, which may be wrong.
std::string value_text(const ValueCopy& value) {
  constexpr std::size_t kSmall = 4;
  if (value.shape == Shape::Bool) return value.number != 0 ? "true" : "false";
  if (value.shape == Shape::Signed) return std::to_string(value.number);
  if (value.shape == Shape::Unsigned)
    return std::to_string(static_cast<std::uint64_t>(value.number));
  if (value.shape == Shape::Enum) return enumerator(value);
  if (value.shape == Shape::Bytes) return bytes_text(value);
  if (value.shape == Shape::None) return "none";
  static const std::set<std::string> unset{"none", "[]", "{}", "\"\""};
  const std::span<const ValueCopy> all(&value, value.extent);
  std::vector<std::string> parts;
  for (std::size_t at = 1; at < all.size(); at += all[at].extent) {
    const std::string part = value_text(all[at]);
    const std::string_view name = all[at].name;
    const bool is_minor = !name.empty() && all.size() > kSmall && unset.contains(part);
    if (part.empty() || is_minor || name.ends_with("digest")) continue;
    parts.push_back(name.empty() ? part : text("{} {}", name, part));
  }
  if (value.shape != Shape::List) return all.size() == 1 ? "" : "{" + joined(parts, ", ") + "}";
  if (value.number > std::ssize(parts)) parts.push_back(text("... {} in all", value.number));
  return "[" + joined(parts, ", ") + "]";
}

std::string event_line(const Recording& recording, const ProbeEvent& event) {
  if (event.kind == Kind::Enter) {
    const RecordedCall& call = recording.calls[event.call];
    return text("enter\t{}\t{}\t{}\n", call.name, call.file, call.line);
  }
  if (event.kind == Kind::Leave) return "leave\n";
  if (event.kind == Kind::Taken) return "taken\n";
  if (event.begins_line())
    return text("{}\t{}\n", event.kind == Kind::If ? "if" : "line", event.detail);
  if (!event.has_value() || event.kind == Kind::Before) return "";
  const ValueCopy& value = recording.values[event.detail];
  return text("{}\t{}\t{}\n", event.kind == Kind::Result ? "result" : "value", value.name,
              value_text(value));
}

// Signal handlers and the Recorder's callbacks take no argument.
Recording open_call;
std::size_t calls_made = 0;
// By outermost function, and by the call's number. A random test makes millions.
std::map<std::string_view, std::map<std::size_t, Recording>> last_calls;
volatile std::sig_atomic_t is_out_of_time = 0;

void keep_call() {
  // One random run is short enough to keep whole.
  static const std::size_t most = std::getenv("ORRERY_ONLY_SEED") == nullptr ? 12 : 1'000;
  if (open_call.calls.empty()) return;
  auto& kept = last_calls[open_call.calls.front().name];
  kept[++calls_made] = std::exchange(open_call, {});
  if (kept.size() > most) kept.erase(kept.begin());
}

// Allocating is not safe in a signal handler, but a process that fails at it only loses the recording.
[[noreturn]] void write_calls_and_exit(int signal = 0) {
  const RecorderPause pause;
  keep_call();
  std::ofstream out(std::getenv("ORRERY_CALLS"));
  for (const auto& [name, calls] : last_calls) {
    for (const auto& [number, call] : calls) {
      out << text("call\t{}\t{}\n", number, call.calls_left_out + call.lines_left_out);
      for (const ProbeEvent& event : call.events) out << event_line(call, event);
    }
  }
  if (signal != 0) out << text("signal\t{}\n", signal);
  out.close();
  std::_Exit(1);
}

void stop_if_out_of_time() {
  if (is_out_of_time != 0) write_calls_and_exit(SIGXCPU);
}

// The first SIGXCPU may interrupt a probe, so it waits for one of the Recorder's callbacks.
void on_signal(int signal) {
  if (signal != SIGXCPU || is_out_of_time != 0) write_calls_and_exit(signal);
  is_out_of_time = 1;
}

void handle_signals() {
  // Infinite recursion leaves no room on the thread's own stack.
  static std::array<char, 1U << 20U> memory;
  stack_t stack = {};
  stack.ss_sp = memory.data();
  stack.ss_size = memory.size();
  ::sigaltstack(&stack, nullptr);
  struct sigaction action = {};
  action.sa_handler = on_signal;
  action.sa_flags = SA_ONSTACK;
  sigfillset(&action.sa_mask);
  for (const int signal : {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP, SIGABRT, SIGXCPU})
    ::sigaction(signal, &action, nullptr);
}

class CallListener : public testing::EmptyTestEventListener {
  void OnTestStart(const testing::TestInfo& /*test*/) override {
    const auto after_call = [] {
      keep_call();
      stop_if_out_of_time();
    };
    handle_signals();
    recorder_.emplace(open_call, RecorderOptions{.has_values = true,
                                                 .limit = 20'000,
                                                 .when_full = stop_if_out_of_time,
                                                 .after_outermost_call = after_call});
  }

  void OnTestPartResult(const testing::TestPartResult& result) override {
    if (result.failed()) write_calls_and_exit();
  }

  std::optional<Recorder> recorder_;
};

}  // namespace
}  // namespace orrery::probes

int main(int count, char** words) {
  testing::InitGoogleTest(&count, words);
  if (std::getenv("ORRERY_CALLS") != nullptr)
    testing::UnitTest::GetInstance()->listeners().Append(new orrery::probes::CallListener);
  return RUN_ALL_TESTS();
}
