#include "serve/client/grpc_client.h"

#include <chrono>
#include <utility>
#include <vector>

#include "serve/client/grpc_bytes.h"
#include "serve/client/grpc_library.h"

namespace orrery::net {

namespace {

void prepare(grpc::ClientContext& context, Nanos timeout, const std::string& token) {
  context.set_deadline(std::chrono::system_clock::now() +
                       std::chrono::microseconds(timeout.value() / 1000));
  if (!token.empty()) context.AddMetadata("token", token);
}

// Waits for the pending operation, and returns whether it succeeded.
bool await_operation(grpc::CompletionQueue& queue) {
  void* tag = nullptr;
  bool ok = false;
  return queue.Next(&tag, &ok) && ok;
}

GrpcClient::Reply reply_of(const grpc::Status& status, const grpc::ByteBuffer& in) {
  return {.code = status.error_code(),
          .message = status.error_message(),
          .bytes = status.ok() ? bytes_of(in) : Bytes()};
}

std::shared_ptr<grpc::ChannelCredentials> credentials_of(const ClientTls& tls) {
  if (!tls.believes_all) {
    grpc::SslCredentialsOptions options;
    options.pem_root_certs = tls.authorities;
    options.pem_cert_chain = tls.certificate;
    options.pem_private_key = tls.key;
    return grpc::SslCredentials(options);
  }
  namespace unstable = grpc::experimental;
  unstable::TlsChannelCredentialsOptions options;
  options.set_verify_server_certs(false);
  options.set_certificate_verifier(std::make_shared<unstable::NoOpCertificateVerifier>());
  options.set_check_call_host(false);
  if (!tls.certificate.empty()) {
    // Deprecated in the newest gRPC, but Debian's does not have the replacement.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"
    options.set_certificate_provider(std::make_shared<unstable::StaticDataCertificateProvider>(
        std::vector<unstable::IdentityKeyCertPair>{{tls.key, tls.certificate}}));
    options.watch_identity_key_cert_pairs();
#pragma GCC diagnostic pop
  }
  return unstable::TlsCredentials(options);
}

// As etcdctl takes endpoints: the scheme says only whether there is TLS.
std::shared_ptr<grpc::Channel> channel_to(std::string endpoint, std::optional<ClientTls> tls) {
  for (const std::string_view scheme : {"http://", "https://"}) {
    if (!endpoint.starts_with(scheme)) continue;
    endpoint.erase(0, scheme.size());
    if (scheme == "https://" && !tls) tls.emplace();
  }
  if (!tls) return grpc::CreateChannel(endpoint, grpc::InsecureChannelCredentials());
  return grpc::CreateChannel(endpoint, credentials_of(*tls));
}

}  // namespace

GrpcClient::GrpcClient(const std::string& endpoint, const std::optional<ClientTls>& tls)
    : channel_(channel_to(endpoint, tls)) {}

GrpcClient::Reply GrpcClient::ask(std::string_view method, BytesView request, Nanos timeout,
                                  const std::string& token) {
  grpc::ClientContext context;
  prepare(context, timeout, token);
  const grpc::ByteBuffer out = buffer_of(request);
  grpc::CompletionQueue queue;
  const auto call =
      grpc::GenericStub(channel_).PrepareUnaryCall(&context, std::string(method), out, &queue);
  call->StartCall();
  grpc::ByteBuffer in;
  grpc::Status status;
  call->Finish(&in, &status, nullptr);
  (void)await_operation(queue);
  return reply_of(status, in);
}

GrpcClient::Reply GrpcClient::ask_stream(std::string_view method, BytesView request, Nanos timeout,
                                         const std::string& token) {
  grpc::ClientContext context;
  prepare(context, timeout, token);
  grpc::CompletionQueue queue;
  const auto call = grpc::GenericStub(channel_).PrepareCall(&context, std::string(method), &queue);
  call->StartCall(nullptr);
  bool going = await_operation(queue);
  if (going) {
    call->WriteLast(buffer_of(request), grpc::WriteOptions(), nullptr);
    going = await_operation(queue);
  }
  grpc::ByteBuffer in;
  if (going) {
    call->Read(&in, nullptr);
    going = await_operation(queue);
  }
  if (going) context.TryCancel();
  grpc::Status status;
  call->Finish(&status, nullptr);
  (void)await_operation(queue);
  return reply_of(going ? grpc::Status::OK : status, in);
}

Result<Bytes> GrpcClient::call(std::string_view method, BytesView request, Nanos timeout,
                               const std::string& token) {
  Reply reply = ask(method, request, timeout, token);
  if (reply.code != 0) return fail(Errc::Unavailable, reply.message);
  return std::move(reply.bytes);
}

}  // namespace orrery::net
