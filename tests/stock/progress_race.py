"""Provokes progress that was asked for before a watch began, and is told once it has begun, before its events.

usage:  /usr/bin/python3 tests/stock/progress_race.py PORT [SECONDS]
On the etcd at this port of 127.0.0.1, ours or a stock one, it writes a key, and asks for progress and for a watch from the
key's first revision again and again. Exit status: 0 it was seen, 1 it was not within the time (default: 20 seconds).
labs/museum/reports/progress-of-another-watch.crank tells why it happens.
"""
import queue
import sys
import time

import grpc
from etcd3.etcdrpc import rpc_pb2, rpc_pb2_grpc

ASK_PROGRESS = b"\x1a\x00"  # a WatchRequest with an empty progress_request, which this module does not know
OF_NO_WATCH = -1
MANY = 6  # questions at once keep the server's sender busy


def begin(key, revision=0):
    create = rpc_pb2.WatchCreateRequest(key=key, start_revision=revision)
    return rpc_pb2.WatchRequest(create_request=create).SerializeToString()


def is_overtaken(answers):
    """Whether progress comes between a creation and the first events behind it."""
    created = False
    for answer in answers:
        if answer.events:
            return False
        if created and answer.watch_id == OF_NO_WATCH:
            return True
        created = created or answer.created
    return False


def try_once(channel):
    requests = queue.Queue()
    ask = channel.stream_stream("/etcdserverpb.Watch/Watch", request_serializer=lambda sent: sent,
                                response_deserializer=rpc_pb2.WatchResponse.FromString)
    answers = ask(iter(requests.get, None))
    requests.put(begin(b"nobody writes this"))
    next(answers)
    for request in [ASK_PROGRESS] * MANY + [begin(b"written", 2)]:
        requests.put(request)
    seen = is_overtaken(answers)
    requests.put(None)
    answers.cancel()
    return seen


def main():
    port, seconds = int(sys.argv[1]), float(sys.argv[2]) if len(sys.argv) > 2 else 20
    with grpc.insecure_channel(f"127.0.0.1:{port}") as channel:
        rpc_pb2_grpc.KVStub(channel).Put(rpc_pb2.PutRequest(key=b"written", value=b"1"))
        end, tries = time.monotonic() + seconds, 0
        while time.monotonic() < end:
            tries += 1
            if try_once(channel):
                print(f"seen after {tries} tries")
                return 0
    print(f"not seen in {tries} tries")
    return 1


if __name__ == "__main__":
    sys.exit(main())
