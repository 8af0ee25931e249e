#include "serve/transport/schema.h"

#include <algorithm>

#include <google/protobuf/descriptor.pb.h>

#include "base/assert.h"
#include "serve/transport/service_descriptors.h"

namespace orrery::net {

namespace pb = google::protobuf;

const Schema& Schema::of_api_server() {
  static const Schema known;
  return known;
}

Schema::Schema() {
  pb::FileDescriptorSet all;
  const std::string_view bytes = service_descriptors();
  check(all.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())),
        "the services are described");
  // A file may be listed after those that depend on it, so several passes are needed.
  for (int turn = 0; turn < all.file_size(); ++turn) {
    for (const pb::FileDescriptorProto& file : all.file()) add(file);
  }
}

void Schema::add(const pb::FileDescriptorProto& file) {
  const bool is_ready = std::ranges::all_of(file.dependency(), [&](const std::string& needed) {
    return pool_.FindFileByName(needed) != nullptr;
  });
  if (is_ready && pool_.FindFileByName(file.name()) == nullptr) pool_.BuildFile(file);
}

std::unique_ptr<pb::Message> Schema::make(const pb::Descriptor* type) const {
  return std::unique_ptr<pb::Message>(factory_.GetPrototype(type)->New());
}

std::unique_ptr<pb::Message> Schema::read(const pb::Descriptor* type, BytesView bytes) const {
  std::unique_ptr<pb::Message> out = make(type);
  if (!out->ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))) return nullptr;
  return out;
}

const pb::Descriptor* Schema::type(const std::string& name) const {
  return pool_.FindMessageTypeByName(name);
}

const pb::MethodDescriptor* Schema::method(std::string_view path) const {
  std::string name(path.substr(std::min<std::size_t>(1, path.size())));
  const std::size_t slash = name.find('/');
  if (slash == std::string::npos) return nullptr;
  name[slash] = '.';
  return pool_.FindMethodByName(name);
}

}  // namespace orrery::net
