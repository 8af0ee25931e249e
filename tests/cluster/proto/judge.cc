#include "tests/cluster/proto/judge.h"

#include <fstream>
#include <vector>

#include <google/protobuf/descriptor.pb.h>
#include <google/protobuf/unknown_field_set.h>
#include <google/protobuf/util/message_differencer.h>

#include "base/assert.h"
#include "base/text.h"

namespace orrery {
namespace pb = google::protobuf;

namespace {

// etcd's readers take any bytes for a text; libprotobuf wants UTF-8.
void texts_as_bytes(pb::DescriptorProto& message) {
  for (auto& field : *message.mutable_field()) {
    if (field.type() == pb::FieldDescriptorProto::TYPE_STRING) {
      field.set_type(pb::FieldDescriptorProto::TYPE_BYTES);
    }
  }
}

bool has_unknown_number(const pb::Message& message, const pb::FieldDescriptor& field) {
  if (field.cpp_type() != pb::FieldDescriptor::CPPTYPE_ENUM) return false;
  const pb::Reflection& values = *message.GetReflection();
  const auto is_known = [&](int number) {
    return field.enum_type()->FindValueByNumber(number) != nullptr;
  };
  if (!field.is_repeated()) return !is_known(values.GetEnumValue(message, &field));
  for (int i = 0; i < values.FieldSize(message, &field); ++i) {
    if (!is_known(values.GetRepeatedEnumValue(message, &field, i))) return true;
  }
  return false;
}

bool has_refused_part(const pb::Message& message, const pb::FieldDescriptor& field) {
  if (field.cpp_type() != pb::FieldDescriptor::CPPTYPE_MESSAGE) return false;
  const pb::Reflection& values = *message.GetReflection();
  if (!field.is_repeated()) return etcd_refuses(values.GetMessage(message, &field));
  for (int i = 0; i < values.FieldSize(message, &field); ++i) {
    if (etcd_refuses(values.GetRepeatedMessage(message, &field, i))) return true;
  }
  return false;
}

}  // namespace

ProtoChecker::ProtoChecker() : factory_(&pool_) {
  std::ifstream file(ORRERY_DESCRIPTORS, std::ios::binary);
  pb::FileDescriptorSet set;
  check(set.ParseFromIstream(&file), "protoc has written the descriptors");
  for (auto& proto : *set.mutable_file()) {
    for (auto& message : *proto.mutable_message_type()) texts_as_bytes(message);
    check(pool_.BuildFile(proto) != nullptr, proto.name());
  }
}

const pb::Descriptor& ProtoChecker::type(const std::string& name) const {
  const pb::Descriptor* found = pool_.FindMessageTypeByName(name);
  check(found != nullptr, text("a .proto file has the message {}", name));
  return *found;
}

std::unique_ptr<pb::Message> ProtoChecker::read(const std::string& name, BytesView bytes) {
  std::unique_ptr<pb::Message> out(factory_.GetPrototype(&type(name))->New());
  return out->ParseFromString(std::string(bytes)) ? std::move(out) : nullptr;
}

bool etcd_refuses(const pb::Message& message) {
  const pb::Reflection& values = *message.GetReflection();
  const pb::UnknownFieldSet& unknown = values.GetUnknownFields(message);
  for (int i = 0; i < unknown.field_count(); ++i) {
    const int number = unknown.field(i).number();
    if (message.GetDescriptor()->FindFieldByNumber(number) != nullptr) return true;
  }
  std::vector<const pb::FieldDescriptor*> fields;
  values.ListFields(message, &fields);
  for (const pb::FieldDescriptor* field : fields) {
    if (has_unknown_number(message, *field) || has_refused_part(message, *field)) return true;
  }
  return false;
}

bool hold_the_same(pb::Message& a, pb::Message& b) {
  a.DiscardUnknownFields();
  b.DiscardUnknownFields();
  return pb::util::MessageDifferencer::Equivalent(a, b);
}

}  // namespace orrery
