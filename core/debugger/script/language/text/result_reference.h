// A ResultReference stands in a request for a number from the result of an earlier one, so that the request keeps its
// meaning when an edit changes that number:
//
//   lease grant 10 --name=lease1
//   put /lock/{lease1.id} a --lease={lease1.id} --name=put1
//   watch /lock/ --prefix --rev={put1.rev+1}
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace orrery::script {

struct ResultReference {
  enum class Field : std::uint8_t {
    Id,         // of a lease or a member, in hexadecimal
    DecimalId,  // the same, in decimal
    Revision,   // of the response, or of a watch's last event
    Mod,        // of the first key in the response
    Create,     // likewise
  };
  std::string name;
  Field field = Field::Id;
  std::int64_t offset = 0;  // added to a revision

  bool is_id() const { return field == Field::Id || field == Field::DecimalId; }
};

// Nothing unless the whole word is a reference, with its braces.
std::optional<ResultReference> parse_result_reference(std::string_view word);
std::string to_text(const ResultReference& reference);
bool refers_to_id(std::string_view word);
bool refers_to_revision(std::string_view word);

}  // namespace orrery::script
