// Login holds the credentials with which a client calls. From etcd 3.5 on, the command language replaces the typed
// password with its hash before it is stored here.
#pragma once

#include <string>

#include "base/field_reflection.h"

namespace orrery::client {

// An empty name means an unauthenticated client.
struct Login {
  std::string name;
  std::string password;
  // The client keeps its token from one command to the next, as a program that uses clientv3 does.
  bool keeps_token = false;

  ORRERY_FIELDS(name, password);
  friend bool operator==(const Login&, const Login&) = default;
};

}  // namespace orrery::client
