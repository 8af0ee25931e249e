// The payload of a Raft entry: etcdserverpb.InternalRaftRequest, and the v2 store's Request of 3.4 and before.
//   from: etcd api/etcdserverpb/raft_internal.proto; 3.4 etcdserver/etcdserverpb/etcdserver.proto
#include "base/check.h"
#include "proto/codecs/stand_ins.h"

namespace orrery::wire {
namespace {

constexpr unsigned kHeader = 100;

struct RequestHeader {
  std::uint64_t id = 0;
  BytesView username;
  std::uint64_t auth_revision = 0;

  ORRERY_FIELDS(id, username, auth_revision);
};

template <unsigned kField, class M>
struct At {};

// The field of each request.
using Payloads =
    Kinds<At<3, rpc::RangeRequest>, At<4, rpc::PutRequest>, At<5, rpc::DeleteRangeRequest>,
          At<6, rpc::TxnRequest>, At<7, rpc::CompactionRequest>, At<8, rpc::LeaseGrantRequest>,
          At<9, rpc::LeaseRevokeRequest>, At<10, rpc::AlarmRequest>,
          At<11, rpc::LeaseCheckpointRequest>, At<1000, rpc::AuthEnableRequest>,
          At<1011, rpc::AuthDisableRequest>, At<1012, rpc::InternalAuthenticateRequest>,
          At<1013, rpc::AuthStatusRequest>, At<1100, rpc::AuthUserAddRequest>,
          At<1101, rpc::AuthUserDeleteRequest>, At<1102, rpc::AuthUserGetRequest>,
          At<1103, rpc::AuthUserChangePasswordRequest>, At<1104, rpc::AuthUserGrantRoleRequest>,
          At<1105, rpc::AuthUserRevokeRoleRequest>, At<1106, rpc::AuthUserListRequest>,
          At<1107, rpc::AuthRoleListRequest>, At<1200, rpc::AuthRoleAddRequest>,
          At<1201, rpc::AuthRoleDeleteRequest>, At<1202, rpc::AuthRoleGetRequest>,
          At<1203, rpc::AuthRoleGrantPermissionRequest>,
          At<1204, rpc::AuthRoleRevokePermissionRequest>, At<1300, rpc::ClusterVersionSetRequest>,
          At<1301, rpc::ClusterMemberAttrSetRequest>, At<1302, rpc::DowngradeInfoSetRequest>>;

// 0 = never in a log: a member answers it from its own state.
template <class M, unsigned... kFields, class... Ms>
constexpr unsigned field_of(const Kinds<At<kFields, Ms>...>*) {
  return ((std::is_same_v<M, Ms> ? kFields : 0) + ...);
}

template <class M>
constexpr unsigned kFieldOf = field_of<M>(static_cast<const Payloads*>(nullptr));

template <class Out>
void write_payload(Out& out, const rpc::InternalRequest& request) {
  FieldWriter<Out, false> writer(out);
  const auto write = [&]<class M>(const M& held) {
    constexpr unsigned kField = kFieldOf<M>;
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

// What an entry may hold that no lane can carry out.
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
    if (!fine_) return fail(Errc::Corrupt, text("{} bytes are no InternalRaftRequest", size));
    if (!found_ && !foreign.empty()) {
      faults_.add(Errc::WrongUse, text("the request {} cannot be carried out", foreign));
    } else if (!found_) {
      faults_.add(Errc::Corrupt, "it holds no request");
    }
    if (faults_.any()) return fail(faults_.error_in("InternalRaftRequest"));
    out_.id = header_.id;
    out_.username = header_.username;
    out_.auth_revision = header_.auth_revision;
    return std::move(out_);
  }

 private:
  // Group: what an M is held by in a Request.
  template <class Group, class M>
  bool take(const Field& field, const M* /*kind*/) {
    if constexpr (kFieldOf<M> != 0) {
      if (field.number != kFieldOf<M>) return false;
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
