"""python3-etcd3 over TLS, with users: what the people who run an etcd with both do from Python.

usage: with_etcd3.py HOST:PORT CA-FILE
"""
import sys

import etcd3
import grpc
from etcd3 import etcdrpc

host, port = sys.argv[1].split(":")


def client(**who):
    return etcd3.client(host=host, port=int(port), ca_cert=sys.argv[2], timeout=10, **who)


def refused(call, code):
    try:
        call()
    except grpc.RpcError as error:
        return error.code() == code
    return False


open_for_all = client()
users = etcdrpc.AuthStub(open_for_all.channel)
users.UserAdd(etcdrpc.AuthUserAddRequest(name="root", password="r"))
users.RoleAdd(etcdrpc.AuthRoleAddRequest(name="root"))
users.UserGrantRole(etcdrpc.AuthUserGrantRoleRequest(user="root", role="root"))
users.UserAdd(etcdrpc.AuthUserAddRequest(name="alice", password="a"))
users.RoleAdd(etcdrpc.AuthRoleAddRequest(name="hers"))
hers = {"permType": 2, "key": b"alice/", "range_end": b"alice0"}
users.RoleGrantPermission(etcdrpc.AuthRoleGrantPermissionRequest(name="hers", perm=hers))
users.UserGrantRole(etcdrpc.AuthUserGrantRoleRequest(user="alice", role="hers"))
users.AuthEnable(etcdrpc.AuthEnableRequest())

alice = client(user="alice", password="a")
events, cancel = alice.watch_prefix("alice/")
alice.put("alice/x", "1")
assert alice.replace("alice/x", "1", "2") and alice.get("alice/x")[0] == b"2"
assert [next(events).value for _ in range(2)] == [b"1", b"2"]
cancel()
lease = alice.lease(60)
alice.put("alice/leased", "1", lease=lease)
assert lease.keys == [b"alice/leased"]
lease.revoke()
assert alice.get("alice/leased") == (None, None)

assert refused(lambda: alice.put("bob/x", "1"), grpc.StatusCode.PERMISSION_DENIED)
assert refused(lambda: open_for_all.put("alice/x", "1"), grpc.StatusCode.INVALID_ARGUMENT)
assert refused(lambda: client(user="alice", password="no"), grpc.StatusCode.INVALID_ARGUMENT)
assert client(user="root", password="r").get("alice/x")[0] == b"2"
print("it holds")
