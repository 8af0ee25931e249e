#include "serve/client/grpc_client_stream.h"

#include <chrono>
#include <deque>
#include <utility>

#include "serve/client/grpc_bytes.h"
#include "serve/client/grpc_library.h"

namespace orrery::net {

namespace {

constexpr Nanos kConnectTime = seconds(5);

std::chrono::system_clock::time_point in(Nanos time) {
  return std::chrono::system_clock::now() + std::chrono::microseconds(time.value() / 1000);
}

}  // namespace

struct GrpcClientStream::Impl {
  explicit Impl(const std::shared_ptr<grpc::Channel>& channel) : stub(channel) {}

  // These tags identify completed operations. Only their addresses matter.
  void* tag_of_start() { return &started; }
  void* tag_of_write() { return &written; }
  void* tag_of_read() { return &incoming; }
  void* tag_of_end() { return &status; }

  // Takes one event. False = none came in that time.
  bool step(Nanos timeout) {
    void* tag = nullptr;
    bool ok = false;
    if (queue.AsyncNext(&tag, &ok, in(timeout)) != grpc::CompletionQueue::GOT_EVENT) return false;
    if (tag == tag_of_start()) on_start(ok);
    if (tag == tag_of_write()) written = true;
    if (tag == tag_of_read()) on_read(ok);
    if (tag == tag_of_end()) {
      ending = GrpcClient::Reply{
          .code = status.error_code(), .message = status.error_message(), .bytes = {}};
    }
    return true;
  }

  void on_start(bool ok) {
    started = true;
    if (ok) {
      call->Read(&incoming, tag_of_read());
    } else {
      call->Finish(&status, tag_of_end());
    }
  }

  void on_read(bool ok) {
    if (!ok) return call->Finish(&status, tag_of_end());
    responses.push_back(bytes_of(incoming));
    incoming.Clear();
    call->Read(&incoming, tag_of_read());
  }

  grpc::ClientContext context;
  grpc::CompletionQueue queue;
  grpc::GenericStub stub;
  std::unique_ptr<grpc::GenericClientAsyncReaderWriter> call;
  grpc::ByteBuffer incoming;
  grpc::Status status;
  bool started = false;
  bool written = false;
  std::deque<Bytes> responses;
  std::optional<GrpcClient::Reply> ending;
};

GrpcClientStream::GrpcClientStream(const std::string& endpoint, std::string_view method,
                                   const std::string& token, bool needs_leader)
    : impl_(std::make_unique<Impl>(
          grpc::CreateChannel(endpoint, grpc::InsecureChannelCredentials()))) {
  if (!token.empty()) impl_->context.AddMetadata("token", token);
  if (needs_leader) impl_->context.AddMetadata("hasleader", "true");
  impl_->call = impl_->stub.PrepareCall(&impl_->context, std::string(method), &impl_->queue);
  impl_->call->StartCall(impl_->tag_of_start());
  while (!impl_->started && impl_->step(kConnectTime)) {
  }
}

GrpcClientStream::~GrpcClientStream() {
  impl_->context.TryCancel();
  while (!impl_->ending && impl_->step(kConnectTime)) {
  }
  impl_->queue.Shutdown();
  while (impl_->step(kConnectTime)) {
  }
}

bool GrpcClientStream::write(BytesView request, bool is_last) {
  if (!impl_->started || impl_->ending) return false;
  impl_->written = false;
  grpc::WriteOptions options;
  if (is_last) options.set_last_message();
  impl_->call->Write(buffer_of(request), options, impl_->tag_of_write());
  while (!impl_->written && !impl_->ending && impl_->step(kConnectTime)) {
  }
  return impl_->written && !impl_->ending;
}

std::optional<Bytes> GrpcClientStream::read(Nanos timeout) {
  const auto until = in(timeout);
  while (impl_->responses.empty() && !impl_->ending) {
    const auto left = until - std::chrono::system_clock::now();
    const auto nanos = std::chrono::duration_cast<std::chrono::nanoseconds>(left).count();
    if (nanos < 0 || !impl_->step(Nanos(nanos))) break;
  }
  if (impl_->responses.empty()) return std::nullopt;
  Bytes out = std::move(impl_->responses.front());
  impl_->responses.pop_front();
  return out;
}

const std::optional<GrpcClient::Reply>& GrpcClientStream::ending() const {
  return impl_->ending;
}

}  // namespace orrery::net
