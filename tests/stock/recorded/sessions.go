// Short programs that use clientv3. run.py records one against `orrery serve`, and checks the lines that it becomes.
package main

import (
	"context"
	"fmt"
	"log"
	"net/http"
	"os"
	"strconv"
	"strings"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"go.uber.org/zap"
)

var (
	endpoints = strings.Split(os.Getenv("ENDPOINTS"), ",")
	forever   = context.Background()
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func fault(line string) {
	request := must(http.NewRequest(http.MethodPost, os.Getenv("CONTROL"), strings.NewReader(line)))
	request.Header.Set("Authorization", "Bearer "+os.Getenv("TOKEN"))
	response := must(http.DefaultClient.Do(request))
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		log.Fatalf("%s: %s", line, response.Status)
	}
}

func connect(urls ...string) *clientv3.Client {
	return must(clientv3.New(clientv3.Config{Endpoints: urls, Logger: zap.NewNop()}))
}

func within(limit time.Duration) context.Context {
	ctx, cancel := context.WithCancel(forever)
	time.AfterFunc(limit, cancel)
	return ctx
}

func sleep(ms int) { time.Sleep(time.Duration(ms) * time.Millisecond) }

func together(count int, work func(int)) {
	var group sync.WaitGroup
	for i := range count {
		group.Go(func() { work(i) })
	}
	group.Wait()
}

func drain(events clientv3.WatchChan) {
	for range events {
	}
}

// Three workers take turns at a counter.
func takeTurns(rounds int) {
	together(3, func(i int) {
		client := connect(endpoints[i])
		session := must(concurrency.NewSession(client, concurrency.WithTTL(3)))
		lock := concurrency.NewMutex(session, "/locks/counter")
		for round := range rounds {
			must(0, lock.Lock(forever))
			must(client.Get(forever, "/counter"))
			sleep(60)
			must(client.Put(forever, "/counter", fmt.Sprintf("worker %d, round %d", i, round)))
			must(0, lock.Unlock(forever))
		}
		must(0, session.Close())
	})
}

func election() {
	go func() {
		session := must(concurrency.NewSession(connect(endpoints...)))
		for range concurrency.NewElection(session, "/primary").Observe(forever) {
		}
	}()
	together(2, func(i int) {
		session := must(concurrency.NewSession(connect(endpoints...), concurrency.WithTTL(2)))
		vote := concurrency.NewElection(session, "/primary")
		must(0, vote.Campaign(forever, fmt.Sprint("candidate-", i)))
		sleep(1200)
		must(0, vote.Proclaim(forever, fmt.Sprint("ready-", i)))
		must(0, vote.Resign(forever))
	})
}

func history() {
	client := connect(endpoints...)
	first := must(client.Put(forever, "/pods/a", "pending"))
	must(client.Put(forever, "/pods/b", "pending"))
	list := must(client.Get(forever, "/pods/", clientv3.WithPrefix(), clientv3.WithLimit(10)))
	ctx, cancel := context.WithCancel(forever)
	go drain(client.Watch(ctx, "/pods/", clientv3.WithPrefix(), clientv3.WithPrevKV(), clientv3.WithRev(list.Header.Revision+1)))
	go drain(client.Watch(forever, "/pods/a", clientv3.WithFilterPut()))
	sleep(100)
	for _, kv := range list.Kvs {
		key := string(kv.Key)
		must(client.Txn(forever).If(clientv3.Compare(clientv3.ModRevision(key), "=", kv.ModRevision)).
			Then(clientv3.OpPut(key, "{\"phase\": \"running\"}\n")).Else(clientv3.OpGet(key)).Commit())
	}
	must(client.Get(forever, "/pods/a", clientv3.WithRev(first.Header.Revision)))
	last := must(client.Delete(forever, "/pods/", clientv3.WithPrefix(), clientv3.WithPrevKV()))
	must(client.Compact(forever, last.Header.Revision))
	_, _ = client.Get(forever, "/pods/a", clientv3.WithRev(first.Header.Revision))
	drain(client.Watch(forever, "/pods/b", clientv3.WithRev(first.Header.Revision)))
	must(0, client.RequestProgress(forever))
	cancel()
	sleep(100)
}

func enableAuth() *clientv3.Client {
	admin := connect(endpoints[0])
	must(admin.UserAdd(forever, "root", "tiger-lily"))
	must(admin.UserGrantRole(forever, "root", "root"))
	must(admin.RoleAdd(forever, "billing"))
	must(admin.RoleGrantPermission(forever, "billing", "/bills/", "/bills0", clientv3.PermissionType(clientv3.PermReadWrite)))
	must(admin.UserAdd(forever, "clerk", "snow-drop"))
	must(admin.UserGrantRole(forever, "clerk", "billing"))
	must(admin.AuthEnable(forever))
	return must(clientv3.New(clientv3.Config{Endpoints: endpoints, Username: "clerk", Password: "snow-drop", Logger: zap.NewNop()}))
}

func logins() {
	clerk := enableAuth()
	go drain(clerk.Watch(forever, "/bills/", clientv3.WithPrefix()))
	sleep(200)
	must(clerk.Put(forever, "/bills/1", "12.50"))
	_, _ = clerk.Put(forever, "/salaries/1", "more")
	_, _ = clientv3.New(clientv3.Config{Endpoints: endpoints, Username: "clerk", Password: "wrong", Logger: zap.NewNop()})
	must(clerk.Get(forever, "/bills/", clientv3.WithPrefix(), clientv3.WithCountOnly()))
}

func transfers() {
	together(3, func(i int) {
		client := connect(endpoints...)
		for range 3 {
			must(concurrency.NewSTM(client, func(stm concurrency.STM) error {
				from, _ := strconv.Atoi(stm.Get("/accounts/a"))
				to, _ := strconv.Atoi(stm.Get("/accounts/b"))
				stm.Put("/accounts/a", strconv.Itoa(from-i))
				stm.Put("/accounts/b", strconv.Itoa(to+i))
				return nil
			}))
		}
	})
}

// The holder's member is cut off, so its lease expires and the waiter gets the lock.
func lostLock() {
	holder := must(concurrency.NewSession(connect(endpoints[0]), concurrency.WithTTL(3)))
	held := concurrency.NewMutex(holder, "/locks/report")
	must(0, held.Lock(forever))
	waiter := must(concurrency.NewSession(connect(endpoints[1]), concurrency.WithTTL(10)))
	time.AfterFunc(2200*time.Millisecond, func() { fault("partition n1") })
	must(0, concurrency.NewMutex(waiter, "/locks/report").Lock(within(15*time.Second)))
	must(waiter.Client().Put(forever, "/report", "by the waiter"))
	fault("heal")
	sleep(500)
	must(holder.Client().Txn(forever).If(held.IsOwner()).Then(clientv3.OpPut("/report", "by the holder")).Commit())
}

// On 3.5.16, a compaction that a crash interrupts can lose a deletion, which a later watch then misses.
func missedEvent() {
	fault("stop n1")
	sleep(300)
	fault("restart n1 --compaction-batch-limit=5")
	client := connect(endpoints...)
	for i := range 5 {
		must(client.Put(forever, fmt.Sprint("/jobs/", i+1), "queued"))
	}
	deleted := must(client.Delete(forever, "/jobs/1"))
	fault("failpoint n1 compactAfterCommitBatch panic")
	_, _ = client.Compact(within(time.Second), deleted.Header.Revision)
	sleep(300)
	fault("restart n1")
	sleep(2500)
	go drain(client.Watch(forever, "/jobs/1", clientv3.WithRev(deleted.Header.Revision)))
	must(client.Get(forever, "/jobs/", clientv3.WithPrefix()))
	sleep(500)
}

func write(client *clientv3.Client, count int, faults map[int]string) {
	for i := range count {
		if line, has := faults[i]; has {
			fault(line)
		}
		_, _ = client.Put(within(700*time.Millisecond), fmt.Sprint("/events/", i%4), fmt.Sprint("value ", i))
		_, _ = client.Get(within(700*time.Millisecond), "/events/", clientv3.WithPrefix())
		sleep(100)
	}
}

func watchThroughCrash() {
	go drain(connect(endpoints...).Watch(forever, "/events/", clientv3.WithPrefix()))
	sleep(100)
	write(connect(endpoints...), 16, map[int]string{2: "crash n1", 6: "restart n1", 9: "crash n2", 13: "restart n2"})
}

func failover() {
	together(2, func(i int) {
		sleep(200 * i)
		session := must(concurrency.NewSession(connect(endpoints[i]), concurrency.WithTTL(2)))
		vote := concurrency.NewElection(session, "/primary")
		must(0, vote.Campaign(within(12*time.Second), fmt.Sprint("candidate-", i)))
		if i == 0 {
			sleep(1300)
			fault("crash n1")
			return
		}
		must(vote.Leader(forever))
		fault("restart n1")
		sleep(1000)
	})
}

func loginsThroughCrash() {
	write(enableAuth(), 8, map[int]string{2: "crash n3", 4: "restart n3"})
}

func main() {
	rounds, _ := strconv.Atoi(os.Getenv("ROUNDS"))
	map[string]func(){
		"mutex":                func() { takeTurns(max(rounds, 4)) },
		"election":             election,
		"history":              history,
		"logins":               logins,
		"transfers":            transfers,
		"lost-lock":            lostLock,
		"missed-event":         missedEvent,
		"watch-through-crash":  watchThroughCrash,
		"failover":             failover,
		"logins-through-crash": loginsThroughCrash,
	}[os.Args[1]]()
}
