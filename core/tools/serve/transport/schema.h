// Exposes the served gRPC services as libprotobuf descriptors, for code that handles all messages generically.
// Include it only from source files, because the libprotobuf headers are slow to compile.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include <google/protobuf/descriptor.h>
#include <google/protobuf/dynamic_message.h>
#include <google/protobuf/message.h>

#include "base/blob.h"

namespace orrery::net {

class Schema {
 public:
  // Returns the shared, thread-safe instance.
  static const Schema& of_api_server();

  // Parses a message of this type. Returns null if the bytes are malformed.
  std::unique_ptr<google::protobuf::Message> read(const google::protobuf::Descriptor* type,
                                                  BytesView bytes) const;
  std::unique_ptr<google::protobuf::Message> make(const google::protobuf::Descriptor* type) const;

  // Finds a message type by its full name.
  const google::protobuf::Descriptor* type(const std::string& name) const;
  // "/etcdserverpb.KV/Put"; null = unknown.
  const google::protobuf::MethodDescriptor* method(std::string_view path) const;

 private:
  Schema();
  void add(const google::protobuf::FileDescriptorProto& file);

  google::protobuf::DescriptorPool pool_;
  mutable google::protobuf::DynamicMessageFactory factory_;
};

}  // namespace orrery::net
