// These tests run code that uses etcd's Go client against a failover, a compaction and a partition.
package example

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"go.uber.org/zap"
)

func connect(t *testing.T, endpoint string) *clientv3.Client {
	client, err := clientv3.New(clientv3.Config{Endpoints: []string{endpoint}, Logger: zap.NewNop()})
	must(t, err)
	t.Cleanup(func() { client.Close() })
	return client
}

// The limit only keeps a broken test from hanging.
func testContext(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	t.Cleanup(cancel)
	return ctx
}

// mirror is the code under test. It sends the keys under a prefix at the start and after each change. The client
// resumes the watch when a member fails, but if the missed events are compacted, mirror has to list again.
func mirror(ctx context.Context, client *clientv3.Client, prefix string, states chan<- map[string]string) {
	defer close(states)
	for {
		listed, err := client.Get(ctx, prefix, clientv3.WithPrefix())
		if err != nil {
			return
		}
		keys := map[string]string{}
		for _, kv := range listed.Kvs {
			keys[string(kv.Key)] = string(kv.Value)
		}
		states <- maps.Clone(keys)
		for response := range client.Watch(ctx, prefix, clientv3.WithPrefix(), clientv3.WithRev(listed.Header.Revision+1)) {
			for _, event := range response.Events {
				if event.Type == clientv3.EventTypeDelete {
					delete(keys, string(event.Kv.Key))
				} else {
					keys[string(event.Kv.Key)] = string(event.Kv.Value)
				}
				states <- maps.Clone(keys)
			}
		}
	}
}

func TestAWatcherSurvivesAFailoverAndACompaction(t *testing.T) {
	orrery := StartOrrery(t)
	client := connect(t, orrery.Endpoints[orrery.Run("settle quorum").Leader])
	states := make(chan map[string]string, 16)
	go mirror(testContext(t), client, "/jobs/", states)
	expect := func(want map[string]string) {
		t.Helper()
		if got, ok := <-states; !ok || !maps.Equal(got, want) {
			t.Fatalf("the mirror has %v, want %v", got, want)
		}
	}
	expect(map[string]string{})
	orrery.Run("put /jobs/a 1") // revision 2
	expect(map[string]string{"/jobs/a": "1"})

	// The watch is on the leader. It cannot reconnect between these lines, so it always misses revision 3.
	client.SetEndpoints(slices.Collect(maps.Values(orrery.Endpoints))...)
	orrery.Run("crash leader", "settle quorum", "del /jobs/a", "put /jobs/b 2", "compact 4", "settle")
	expect(map[string]string{"/jobs/b": "2"})

	orrery.Run("put /jobs/c 3")
	expect(map[string]string{"/jobs/b": "2", "/jobs/c": "3"})
}

// worker is the code under test. Its write is fenced: etcd itself checks that the lock is still held.
type worker struct {
	client *clientv3.Client
	lock   *concurrency.Mutex
}

func newWorker(t *testing.T, endpoint string) worker {
	client := connect(t, endpoint)
	session, err := concurrency.NewSession(client, concurrency.WithTTL(60))
	must(t, err)
	return worker{client, concurrency.NewMutex(session, "/locks/job")}
}

func (w worker) write(ctx context.Context, t *testing.T, value string) bool {
	response, err := w.client.Txn(ctx).If(w.lock.IsOwner()).Then(clientv3.OpPut("/result", value)).Commit()
	must(t, err)
	return response.Succeeded
}

func TestALockIsLostInAPartition(t *testing.T) {
	orrery, ctx := StartOrrery(t), testContext(t)
	isolated := orrery.Run("settle quorum").Leader
	alice := newWorker(t, orrery.Endpoints[isolated])
	must(t, alice.lock.Lock(ctx))
	if !alice.write(ctx, t, "alice") {
		t.Fatal("the holder of the lock could not write")
	}
	if err := newWorker(t, orrery.Endpoints[isolated]).lock.TryLock(ctx); !errors.Is(err, concurrency.ErrLocked) {
		t.Fatalf("TryLock on a held lock returned %v", err)
	}

	// The majority elects a leader, which lets the lease expire. This minute takes no real time.
	expired := fmt.Sprintf("until not exists(leader, %q) within 2m", alice.lock.Key())
	bob := newWorker(t, orrery.Endpoints[orrery.Run("partition "+isolated, expired).Leader])
	must(t, bob.lock.TryLock(ctx))
	if !bob.write(ctx, t, "bob") {
		t.Fatal("the new holder of the lock could not write")
	}

	orrery.Run("heal", "settle quorum")
	if alice.write(ctx, t, "alice again") {
		t.Fatal("a worker wrote after it had lost the lock")
	}
}
