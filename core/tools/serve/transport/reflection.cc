#include "serve/transport/reflection.h"

#include <algorithm>
#include <set>

#include "base/assert.h"
#include "base/text.h"
#include "proto/wire.h"
#include "serve/api/protobuf_field_reader.h"
#include "serve/transport/grpc_status.h"
#include "serve/transport/service_descriptors.h"

namespace orrery::net {

namespace {

constexpr std::size_t kMaxRequestBytes = 4'096;

// The numbers of fields, as descriptor.proto and reflection.proto have them.
namespace file_field {
constexpr std::uint64_t kPackage = 2, kNeeds = 3, kMessage = 4, kEnum = 5, kService = 6;
}
namespace message_field {
constexpr std::uint64_t kField = 2, kMessage = 3, kEnum = 4, kOneof = 8;
}
namespace request_field {
constexpr std::uint64_t kFile = 3, kSymbol = 4, kExtension = 5, kExtensionsOf = 6, kServices = 7;
}
namespace response_field {
constexpr unsigned kHost = 1, kRequest = 2, kFiles = 4, kExtensions = 5, kServices = 6, kError = 7;
}

constexpr std::uint64_t kValues = 2;   // of an enum
constexpr std::uint64_t kMethods = 2;  // of a service

// The values of one field of a message.
std::vector<BytesView> all_in(BytesView message, std::uint64_t number) {
  std::vector<BytesView> out;
  for (FieldReader reader(message); !reader.at_end();) {
    const Field field = reader.next();
    if (field.number == number) out.push_back(field.bytes);
  }
  return out;
}

// Every descriptor says its name first.
std::string name_in(BytesView descriptor, std::uint64_t number = 1) {
  const std::vector<BytesView> all = all_in(descriptor, number);
  return all.empty() ? "" : std::string(all.front());
}

Bytes with_bytes(unsigned number, BytesView bytes) {
  Bytes out;
  wire::append_bytes_field(out, number, bytes);
  return out;
}

Bytes error_response(GrpcCode code, const std::string& message) {
  Bytes inner;
  wire::append_varint_field(inner, 1, static_cast<std::uint64_t>(code));
  wire::append_bytes_field(inner, 2, message);
  return with_bytes(response_field::kError, inner);
}

}  // namespace

Reflection::Reflection(BytesView descriptor_set) {
  for (const BytesView file : all_in(descriptor_set, 1)) read_file(file);
  check(!services_.empty(), "the protobuf descriptor set can be parsed");
  std::ranges::sort(services_);
}

const Reflection& Reflection::of_api_server() {
  static const Reflection reflection(service_descriptors());
  return reflection;
}

void Reflection::read_file(BytesView descriptor) {
  const std::string file = name_in(descriptor);
  const std::string package = name_in(descriptor, file_field::kPackage);
  const std::vector<BytesView> needs = all_in(descriptor, file_field::kNeeds);
  files_[file] = {.descriptor = Bytes(descriptor), .needs = {needs.begin(), needs.end()}};
  for (const BytesView one : all_in(descriptor, file_field::kMessage))
    read_message(package, one, file);
  for (const BytesView one : all_in(descriptor, file_field::kEnum)) read_enum(package, one, file);
  for (const BytesView service : all_in(descriptor, file_field::kService)) {
    services_.push_back(add_symbol(package, service, file));
    for (const BytesView one : all_in(service, kMethods)) add_symbol(services_.back(), one, file);
  }
}

std::string Reflection::add_symbol(const std::string& scope, BytesView descriptor,
                                   const std::string& file) {
  std::string name = (scope.empty() ? "" : scope + ".") + name_in(descriptor);
  symbols_[name] = file;
  return name;
}

void Reflection::read_message(const std::string& scope, BytesView message,
                              const std::string& file) {
  const std::string name = add_symbol(scope, message, file);
  messages_.insert(name);
  for (const BytesView one : all_in(message, message_field::kField)) add_symbol(name, one, file);
  for (const BytesView one : all_in(message, message_field::kOneof)) add_symbol(name, one, file);
  for (const BytesView one : all_in(message, message_field::kMessage))
    read_message(name, one, file);
  for (const BytesView one : all_in(message, message_field::kEnum)) read_enum(name, one, file);
}

// An enum's values are in the enclosing scope, as in C.
void Reflection::read_enum(const std::string& scope, BytesView descriptor,
                           const std::string& file) {
  add_symbol(scope, descriptor, file);
  for (const BytesView one : all_in(descriptor, kValues)) add_symbol(scope, one, file);
}

std::string Reflection::file_of(std::string_view symbol) const {
  const auto found = symbols_.find(symbol);
  return found == symbols_.end() ? std::string() : found->second;
}

// The file itself first, then whatever it needs, each once.
Bytes Reflection::files_response(const std::string& name) const {
  Bytes inner;
  std::vector<std::string> pending{name};
  std::set<std::string> seen{name};
  for (std::size_t at = 0; at < pending.size(); ++at) {
    const File& file = files_.at(pending[at]);
    wire::append_bytes_field(inner, 1, file.descriptor);
    for (const std::string& needed : file.needs) {
      if (seen.insert(needed).second) pending.push_back(needed);
    }
  }
  return with_bytes(response_field::kFiles, inner);
}

Bytes Reflection::response_to(std::uint64_t request_kind, BytesView about) const {
  if (request_kind == request_field::kServices) {
    Bytes inner;
    for (const std::string& service : services_) {
      wire::append_bytes_field(inner, 1, with_bytes(1, service));
    }
    return with_bytes(response_field::kServices, inner);
  }
  if (request_kind == request_field::kExtension) {
    return error_response(GrpcCode::NotFound,
                          text("no extension of {} is known", quoted(name_in(about))));
  }
  if (request_kind == request_field::kExtensionsOf) {
    if (messages_.contains(about))
      return with_bytes(response_field::kExtensions, with_bytes(1, about));
    return error_response(GrpcCode::NotFound, text("unknown type {}", quoted(about)));
  }
  const bool is_symbol = request_kind == request_field::kSymbol;
  const std::string file = is_symbol ? file_of(about) : std::string(about);
  if (files_.contains(file)) return files_response(file);
  return error_response(GrpcCode::NotFound,
                        text("unknown {} {}", is_symbol ? "symbol" : "file", quoted(about)));
}

Result<Bytes> Reflection::answer(BytesView request) const {
  if (request.size() > kMaxRequestBytes) {
    return fail(Errc::RequestTooLarge,
                text("a reflection request of {} bytes exceeds the limit of {}", request.size(),
                     kMaxRequestBytes));
  }
  std::uint64_t request_kind = 0;
  Field about;
  BytesView host;
  FieldReader reader(request);
  while (!reader.at_end()) {
    const Field field = reader.next();
    if (field.number == 1) host = field.bytes;
    if (field.number < request_field::kFile || field.number > request_field::kServices) continue;
    request_kind = field.number;
    about = field;
  }
  if (reader.broken()) return fail(Errc::Corrupt, "proto: cannot parse the message");
  if (request_kind == 0)
    return fail(Errc::InvalidArgument, "invalid MessageRequest: the request is empty");
  Bytes out;
  if (!host.empty()) wire::append_bytes_field(out, response_field::kHost, host);
  wire::append_bytes_field(out, response_field::kRequest, request);
  return out + response_to(request_kind, about.bytes);
}

}  // namespace orrery::net
