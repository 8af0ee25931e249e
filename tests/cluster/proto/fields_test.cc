// Checks that each message has the same fields in the core as in its .proto file. This file is compiled alone, because
// including the codec templates instantiates separate codecs.
#include <cctype>

#include <gtest/gtest.h>

#include "proto/codecs/wire_adapters.h"
#include "tests/cluster/proto/all_messages.h"
#include "tests/cluster/proto/judge.h"

namespace orrery {
namespace {

namespace pb = google::protobuf;

// "logTerm" and "log_term" are one name.
std::string plain(std::string_view name) {
  std::string out;
  for (const char c : name) {
    if (c != '_') out += static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  }
  return out;
}

template <class M>
void expect_fields_of(const pb::Descriptor& type) {
  SCOPED_TRACE(type.full_name());
  using OnWire = std::conditional_t<wire::HasWireAdapter<M>, wire::WireAdapter<M>, M>;
  int fields = 0;
  wire::visit_numbered(OnWire(M()), [&]<class T>(unsigned number, const char* name, const T&) {
    const pb::FieldDescriptor* field = type.FindFieldByNumber(static_cast<int>(number));
    ASSERT_NE(field, nullptr) << name << " = " << number;
    if constexpr (kIsChoice<T>) {
      ASSERT_NE(field->containing_oneof(), nullptr);
      fields += field->containing_oneof()->field_count();
    } else {
      EXPECT_EQ(plain(field->name()), plain(name));
      ++fields;
    }
  });
  EXPECT_EQ(fields, type.field_count());
}

TEST(FieldLists, MatchTheProtoFiles) {
  const ProtoChecker oracle;
  for_each_message([&](auto named) {
    expect_fields_of<typename decltype(named)::Message>(oracle.type(named.name));
  });
}

}  // namespace
}  // namespace orrery
