// Judge wraps libprotobuf as the reference codec for the messages in the .proto files.
#pragma once

#include <memory>
#include <string>

#include <google/protobuf/descriptor.h>
#include <google/protobuf/dynamic_message.h>

#include "base/blob.h"

namespace orrery {

class ProtoChecker {
 public:
  ProtoChecker();

  // `name` is as in the .proto files, such as "etcdserverpb.PutRequest".
  const google::protobuf::Descriptor& type(const std::string& name) const;
  // Null = the bytes are no such message.
  std::unique_ptr<google::protobuf::Message> read(const std::string& name, BytesView bytes);

 private:
  google::protobuf::DescriptorPool pool_;
  google::protobuf::DynamicMessageFactory factory_;
};

// Does a message hold what etcd refuses though libprotobuf takes it: a field of another type than its own, or an enum's
// number that is not in the .proto file?
bool etcd_refuses(const google::protobuf::Message& message);

// The same values, whatever is written of those that are zero. What only one of the two could read does not count.
bool hold_the_same(google::protobuf::Message& a, google::protobuf::Message& b);

}  // namespace orrery
