// Lets `listen` in the window serve real clients.
#include <memory>

#include "serve/server/debugger_api_server.h"
#include "session/add_ons.h"

namespace orrery::net {
namespace {

class SteppedClientServer final : public course::ClientServer {
 public:
  Result<std::string> listen(const script::Listen& command, script::Interpreter& run) override {
    return run_listen_command(command, server_, run);
  }
  std::vector<std::string> poll(script::Interpreter& run) override {
    return net::poll(server_, run);
  }
  void close(script::Interpreter& run) override {
    server_->end(run);
    server_.reset();
  }

  bool is_listening() const override { return server_ != nullptr; }
  int descriptor() const override { return server_->descriptor(); }
  std::vector<std::string> endpoints() const override { return server_->endpoints(); }

 private:
  std::unique_ptr<SteppedServer> server_;
};

const course::AddOn server_add_on([](course::AddOns& all) {
  all.new_server = [] { return std::make_unique<SteppedClientServer>(); };
});

}  // namespace
}  // namespace orrery::net
