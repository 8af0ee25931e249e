// Lets a simulated client log in without its password appearing in a saved run. This is a shortcut of the simulator,
// and no part of etcd's design.
//
// The console replaces each password with its hash before the request enters the simulation, so the member has to
// accept the stored hash in the password's place. A real server must never do that, or anybody who has read a backup
// could log in. debugger/script/console/password_hashing.h keeps clients from taking this shortcut.
#pragma once

#include <string_view>

namespace orrery::auth {

// Reports whether bcrypt turns the password into this hash, or the password is the hash itself.
bool verify_password(std::string_view stored_hash, std::string_view password);

}  // namespace orrery::auth
