// Provides a fixture for tests that need upstream etcd's programs, which skips them with a reason if those are
// unavailable.
//   used by: tests/tools/serve    uses: programs.h
#pragma once

#include <string>

#include <gtest/gtest.h>

#include "tests/tools/serve/programs.h"

namespace orrery::net::testing {

class WithEtcdctl : public ::testing::Test {
 protected:
  void SetUp() override {
    const Output fetched = fetch_stock();
    if (fetched.status != 0) GTEST_SKIP() << "no stock etcdctl: " << fetched.output;
  }

  // "'.../etcdctl' --endpoints A,B ": the arguments follow.
  static std::string command(const std::string& endpoints) {
    return "ETCDCTL_API=3 '" + etcdctl() + "' --endpoints " + endpoints + " ";
  }

  static Output ctl(const std::string& endpoints, const std::string& arguments) {
    return shell(command(endpoints) + arguments);
  }

  static Output ctl(const Serving& serving, const std::string& arguments) {
    return ctl(serving.endpoints(), arguments);
  }
};

}  // namespace orrery::net::testing
