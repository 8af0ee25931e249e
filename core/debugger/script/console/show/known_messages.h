// Knows which messages a simulated cluster can print, so that a search for any other is refused and does not end as an
// honest miss. It keeps no list of its own. The messages come from the tables of log messages, assertions and client
// errors, and from the string literals of the member's and the client's embedded source.
//
// Messages are compared by their words, without case and punctuation, because etcd's formats differ in those.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::script {

// The lower-case words and numbers of a message, each between two spaces.
std::string message_words(std::string_view message);

// Matches the messages that contain a text. In the text, "..." stands for anything.
class MessagePattern {
 public:
  explicit MessagePattern(std::string_view text);
  // `words` come from message_words().
  bool matches(std::string_view words) const;

 private:
  std::vector<std::string> parts_;
};

enum class MessageKind : std::uint8_t { Log, Assertion, ClientError };

// The errors of etcd's own table that a simulated client can get.
std::vector<std::string_view> simulated_errors();
// Whether a message of this kind can contain the text, given suitable numbers and IDs.
bool can_print(MessageKind kind, std::string_view pattern);
// The text with "..." in place of its numbers and IDs.
std::string without_values(std::string_view text);
// The pattern for the longest message that a pasted line contains in full, or an empty string.
std::string message_within(MessageKind kind, std::string_view line);
// The pattern for the message that was probably meant, or an empty string.
std::string nearest_message(std::initializer_list<MessageKind> kinds, std::string_view text);

}  // namespace orrery::script
