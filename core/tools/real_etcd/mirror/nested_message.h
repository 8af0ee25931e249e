// Finds a specific request or response, such as rpc::LeaseGrantRequest, in the union of its service's messages.
#pragma once

#include "base/containers/tagged_union.h"

namespace orrery::real_etcd {

// `message` points to an rpc::Request or an rpc::Response. Returns null if it is null or holds another message.
template <class Service, class Target, class Message>
auto* nested_message(Message* message) {
  auto* service = message == nullptr ? nullptr : get_if<Service>(message);
  return service == nullptr ? nullptr : get_if<Target>(service);
}

}  // namespace orrery::real_etcd
