// Reads the log of a real etcd member.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace orrery::real_etcd {

// The message with which a process ended by itself, taken from its part of the log. Empty if it left none.
std::string last_words_in(std::string_view log);
// Whether such a message is about the way that the process was started, which says nothing about etcd.
bool is_start_up_problem(std::string_view last_words);

class RealMemberLog {
 public:
  RealMemberLog() = default;
  explicit RealMemberLog(std::string path) : path_(std::move(path)) {}

  const std::string& path() const { return path_; }
  std::size_t size() const;
  std::string from(std::size_t offset) const;

  // Keeps the lines since this offset from counting for `logged`, because confirm has caused them and not the script.
  void disregard_since(std::size_t offset) { disregarded_.emplace_back(offset, size()); }
  bool has_line(std::string_view pattern) const;
  // The term in which the member has last changed its role; nothing if the log does not say.
  std::optional<std::uint64_t> last_term() const;

 private:
  std::string path_;
  std::vector<std::pair<std::size_t, std::size_t>> disregarded_;
};

}  // namespace orrery::real_etcd
