// Replaces the user data in a request, stored record or packet with pseudonyms. It walks the message's field list and
// recognizes user data by field name; other fields are unchanged.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "anonymize/pseudonyms.h"
#include "base/blob.h"
#include "base/containers/tagged_union.h"
#include "base/text.h"
#include "proto/codec.h"
#include "proto/rpc/rpc.h"

namespace orrery::anonymize {

// Returns the kind of user data that a field with this name holds, if any.
inline std::optional<Datum> datum_in(std::string_view field) {
  if (field == "key" || field == "range_end") return Datum::Key;
  if (field == "value") return Datum::Value;
  if (field == "name" || field == "user" || field == "role" || field == "roles" ||
      field == "username") {
    return Datum::Name;
  }
  if (field == "password") return Datum::Secret;
  if (field == "simple_token") return Datum::Token;
  return std::nullopt;
}

class MessageTexts {
 public:
  explicit MessageTexts(Pseudonyms& pseudonyms) : pseudonyms_(pseudonyms) {}

  template <class Message>
  void replace(Message& message) {
    if constexpr (kIsChoice<Message>) {
      visit([this](auto& held) { this->replace(held); }, message);
    } else if constexpr (requires { message.fields(*this); }) {
      message.fields(*this);
    }
  }

  // Members' names and URLs are not user data, and are kept.
  void replace(rpc::ClusterRequest& /*members*/) {}

  // The visitor for fields(), which passes each field as const. The message itself is mutable, so the cast is safe.
  template <class Field>
  void operator()(std::string_view name, const Field& field) {
    change(name, const_cast<Field&>(field));  // NOLINT
  }

 private:
  void change(std::string_view name, Blob& text) {
    const auto kind = datum_in(name);
    if (kind && !text.empty()) text = Blob(pseudonyms_(*kind, text.view()));
  }

  void change(std::string_view name, std::string& text) {
    if (text.empty()) return;
    if (name == "hashedPassword") {
      text = base64(pseudonyms_(Datum::Secret, from_base64(text).value_or("")));
    } else if (const auto kind = datum_in(name)) {
      text = pseudonyms_(*kind, text);
    }
  }

  template <class Part>
  void change(std::string_view name, std::vector<Part>& parts) {
    for (Part& part : parts) change(name, part);
  }

  template <class Part>
  void change(std::string_view name, std::optional<Part>& part) {
    if (part) change(name, *part);
  }

  template <class Part>
  void change(std::string_view /*name*/, Part& part) {
    replace(part);
  }

  Pseudonyms& pseudonyms_;
};

// The same for an encoded message. Errors: the bytes do not decode, or have fields that re-encoding would lose.
template <class Message>
Result<Bytes> anonymized_bytes(Pseudonyms& pseudonyms, BytesView bytes) {
  auto message = wire::decode<Message>(bytes);
  if (!message) return fail(message.error());
  if (wire::encode(*message) != bytes) {
    return fail(
        Errc::Unsupported,
        "a protobuf message has fields that Orrery does not know, so it cannot be anonymized");
  }
  MessageTexts(pseudonyms).replace(*message);
  return wire::encode(*message);
}

}  // namespace orrery::anonymize
