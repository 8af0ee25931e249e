// Completes an exported test (go_test.h) with the Go code that it needs: the imports and the methods of its cluster.
#pragma once

#include <string>

namespace orrery::real_etcd {

// `test` is the test function, and `name` its name without "Test". Helpers are named after it, so that several
// exported tests can share etcd's package.
std::string go_file_with(const std::string& test, const std::string& name);

}  // namespace orrery::real_etcd
