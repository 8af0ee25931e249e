// Io bundles what every call into Raft needs from outside: one random number and a log sink. This
// keeps Raft deterministic and free of I/O. `entropy` randomizes the election timeout. Without a sink, a log line
// costs one branch and is never formatted.
//   from: etcd raft logger.go (levels); the words of the lines are etcd's, so that its scripts can judge us
#pragma once

#include <cstdint>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "base/condition_trace.h"
#include "base/text.h"
#include "proto/raftpb.h"

namespace orrery::raft {

enum class LogLevel : std::uint8_t { Debug, Info, Warn, Error };

struct LogLine {
  LogLevel level = LogLevel::Info;
  std::string text;

  friend bool operator==(const LogLine&, const LogLine&) = default;
};

struct LogSink {
  std::vector<LogLine> lines;
};

// Lives for one call, and is never stored.
struct Io {
  // A reset election timer expires after election_ticks + entropy % election_ticks.
  std::uint64_t entropy = 0;
  LogSink* log = nullptr;  // null disables logging
};

// Thrown where etcd panics, for example when a log has lost committed entries or a configuration change is
// impossible. The member stops, but keeps its disk and may be restarted.
struct Panic {
  std::string text;
};

[[noreturn]] inline void panic(std::string text) {
  throw Panic{std::move(text)};
}

// How a log line shows a value: ids in hex, numbers in decimal, the rest by its to_text().
inline std::string node_text(NodeId id) {
  return text("{:x}", id.value());
}

inline std::uint64_t node_text(Term term) {
  return term.value();
}

inline std::uint64_t node_text(Index index) {
  return index.value();
}

inline std::string_view node_text(raftpb::MessageType type) {
  return to_text(type);
}

inline std::string_view node_text(std::string_view chars) {
  return chars;
}

template <class T>
  requires std::is_integral_v<T>
constexpr T node_text(T number) {
  return number;
}

template <class T>
  requires requires(const T& value) {
    { to_text(value) } -> std::same_as<std::string>;
  }
std::string node_text(const T& value) {
  return to_text(value);
}

template <class T>
using Formatted = decltype(node_text(std::declval<const T&>()));

template <class... Args>
void say(const Io& io, LogLevel level, FormatString<Formatted<Args>...> format,
         const Args&... args) {
  if (io.log == nullptr) [[likely]]
    return;
  io.log->lines.push_back({level, text(format, node_text(args)...)});
}

}  // namespace orrery::raft
