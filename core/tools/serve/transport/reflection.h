// Implements gRPC server reflection (v1 and v1alpha, which share a wire format), through which clients discover the
// services and message types. Responses come from a table that is built once from the descriptor set.
// limits: 4 KiB per request, because the response echoes it. The next request is read only after the previous
// response is taken.
//   differs: etcd has no gRPC reflection. Orrery's describes all methods, even those that the selected release lacks.
//   from: the server reflection protocol of gRPC; grpc-go reflection (a file comes with what it needs)
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "base/blob.h"
#include "base/result.h"

namespace orrery::net {

class Reflection {
 public:
  // Takes an encoded FileDescriptorSet.
  // requires: the set was produced by protoc
  explicit Reflection(BytesView descriptor_set);
  // Describes the services of the API server.
  static const Reflection& of_api_server();

  // Answers a ServerReflectionRequest.
  // Errors: Corrupt (malformed), InvalidArgument (an empty request), RequestTooLarge.
  Result<Bytes> answer(BytesView request) const;

  const std::vector<std::string>& services() const { return services_; }
  // Returns the .proto file that defines a message, enum or service, or a member of one. Empty if it is unknown.
  std::string file_of(std::string_view symbol) const;

 private:
  struct File {
    Bytes descriptor;
    std::vector<std::string> needs;  // the files that it imports
  };

  void read_file(BytesView descriptor);
  // Registers the symbol that `descriptor` describes, and returns its full name.
  std::string add_symbol(const std::string& scope, BytesView descriptor, const std::string& file);
  void read_message(const std::string& scope, BytesView message, const std::string& file);
  void read_enum(const std::string& scope, BytesView descriptor, const std::string& file);
  Bytes files_response(const std::string& name) const;
  Bytes response_to(std::uint64_t request_kind, BytesView about) const;

  std::map<std::string, File> files_;
  std::map<std::string, std::string, std::less<>> symbols_;  // symbol -> its file
  std::set<std::string, std::less<>> messages_;
  std::vector<std::string> services_;  // in order
};

}  // namespace orrery::net
