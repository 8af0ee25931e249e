// Encodes and decodes Raft entry payloads: etcdserverpb.InternalRaftRequest, and the v2 Request of etcd 3.4 and
// earlier.
//   from: etcd api/etcdserverpb/raft_internal.proto; 3.4 etcdserver/etcdserverpb/etcdserver.proto
#include "base/assert.h"
#include "proto/codecs/payload_fields.h"
#include "proto/codecs/wire_adapters.h"

namespace orrery::wire {
namespace {

// Returns the request's field number in InternalRaftRequest, or 0 if it is never written to the log.
template <class M>
constexpr unsigned field_of() {
  if constexpr (std::is_base_of_v<PayloadField<M>, decltype(kPayloadFields)>) {
    return static_cast<const PayloadField<M>&>(kPayloadFields).number;
  }
  return 0;
}

constexpr unsigned kHeader = field_of<RequestHeader>();

template <class Out>
void write_payload(Out& out, const rpc::InternalRequest& request) {
  FieldWriter<Out, false> writer(out);
  const auto write = [&]<class M>(const M& held) {
    constexpr unsigned kField = field_of<M>();
    check(kField != 0, "only what changes the state of all members is proposed");
    if constexpr (kField != 0) {
      if (kField < kHeader) writer.put(kField, held);
      writer.put(kHeader, RequestHeader{request.id, request.username, request.auth_revision});
      if (kField > kHeader) writer.put(kField, held);
    }
  };
  const auto write_held = [&]<class M>(const M& held) {
    if constexpr (kIsChoice<M>) {
      visit(write, held);
    } else {
      write(held);
    }
  };
  visit(write_held, request.request);
}

// Names a request that an entry may hold but Orrery cannot apply.
std::string_view name_of_foreign(std::uint32_t field) {
  if (field == 2) return "v2";
  return field == 9900 ? "downgrade_version_test" : "";
}

class PayloadReader {
 public:
  Result<rpc::InternalRequest> read(BytesView bytes) {
    const std::size_t size = bytes.size();
    std::string_view foreign;
    Field field;
    while (fine_ && !bytes.empty()) {
      fine_ = take_field(bytes, field);
      if (!fine_) break;
      if (field.number == kHeader) {
        fine_ = MessageReader(field.bytes, faults_).read(header_);
      } else if (!take<rpc::Request>(field, static_cast<const rpc::Request*>(nullptr))) {
        if (const auto name = name_of_foreign(field.number); !name.empty()) foreign = name;
      }
    }
    if (!fine_) {
      return fail(
          Errc::Corrupt,
          text("the data ({} bytes) cannot be decoded as a protobuf InternalRaftRequest", size));
    }
    if (!found_ && !foreign.empty()) {
      faults_.add(Errc::InvalidArgument,
                  text("the entry holds a {} request, which Orrery cannot apply", foreign));
    } else if (!found_) {
      faults_.add(Errc::Corrupt, "none of the message's request fields is set");
    }
    if (faults_.any()) return fail(faults_.error_in("InternalRaftRequest"));
    out_.id = header_.id;
    out_.username = header_.username;
    out_.auth_revision = header_.auth_revision;
    return std::move(out_);
  }

 private:
  // `Group` is the alternative of Request that holds an M, such as LeaseRequest.
  template <class Group, class M>
  bool take(const Field& field, const M* /*kind*/) {
    if constexpr (field_of<M>() != 0) {
      if (field.number != field_of<M>()) return false;
      M message{};
      fine_ = field.type == WireType::Bytes && MessageReader(field.bytes, faults_).read(message);
      out_.request = Group(std::move(message));
      found_ = true;
      return true;
    }
    return false;
  }

  template <class Group, class... Ms>
  bool take(const Field& field, const Choice<Kinds<Ms...>>* /*group*/) {
    return (take<Choice<Kinds<Ms...>>>(field, static_cast<const Ms*>(nullptr)) || ...);
  }

  rpc::InternalRequest out_;
  RequestHeader header_;
  FirstFault faults_;
  bool found_ = false;
  bool fine_ = true;
};

}  // namespace

template <>
std::size_t Codec<rpc::InternalRequest>::size(const rpc::InternalRequest& request) {
  Counted counted;
  write_payload(counted, request);
  return counted.size;
}

template <>
void Codec<rpc::InternalRequest>::append(Bytes& out, const rpc::InternalRequest& request) {
  const std::size_t at = out.size();
  out.resize(at + size(request));
  WriteEnd written{out.data() + at};
  write_payload(written, request);
}

template <>
Result<rpc::InternalRequest> Codec<rpc::InternalRequest>::decode(BytesView bytes) {
  return PayloadReader().read(bytes);
}

template <>
constexpr std::string_view kName<rpc::V2Request> = "etcdserverpb.Request";
template struct Codec<rpc::V2Request>;

}  // namespace orrery::wire
