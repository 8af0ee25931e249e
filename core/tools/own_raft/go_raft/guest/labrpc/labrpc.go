//go:build wasip1

// Package labrpc replaces the course's RPC package. A call is a pair of Orrery messages.
package labrpc

import (
	"fmt"
	"reflect"
	"strings"
	"sync"

	"orrery/goraft/guest/labgob"
	"orrery/goraft/guest/sim"
	"orrery/goraft/guest/wire"
)

type ClientEnd struct{ peer int }

var (
	tables   sync.Mutex // guards these maps
	open     = map[int]chan []byte{}
	handlers = map[string]reflect.Value{}
)

// Peers returns the end of each member.
func Peers(count int) []*ClientEnd {
	peers := make([]*ClientEnd, count)
	for i := range peers {
		peers[i] = &ClientEnd{i}
	}
	return peers
}

// Call sends a request such as "Raft.AppendEntries" and waits. It returns false if the host gives up on the reply.
// Some students add arguments to the course's Call, to label requests in their logs.
func (e *ClientEnd) Call(name string, args, reply any, _ ...any) bool {
	// The pause comes before the encoding, so it exposes arguments that share memory with the log.
	sim.Point(wire.BeforeCall)
	data, err := labgob.Marshal(args)
	if err != nil {
		panic(fmt.Sprintf("cannot encode the arguments of %s: %v", name, err))
	}
	done := make(chan []byte, 1)
	tables.Lock()
	open[sim.Send(wire.Call, e.peer, 0, []byte(name[strings.LastIndexByte(name, '.')+1:]), data)] = done
	tables.Unlock()
	data = <-done
	if data != nil {
		if err := labgob.Unmarshal(data, reply); err != nil {
			panic(fmt.Sprintf("cannot decode the reply to %s: %v", name, err))
		}
	}
	sim.Point(wire.AfterCall)
	return data != nil
}

// Finish ends a call with a reply, or with nil if it failed.
func Finish(number int, reply []byte) {
	tables.Lock()
	defer tables.Unlock()
	open[number] <- reply
	delete(open, number)
}

// Serve runs the handler of a request and sends its reply.
func Serve(server any, number int, method string, data []byte) {
	handler := handlerOf(server, method)
	args, reply := reflect.New(handler.Type().In(0)), reflect.New(handler.Type().In(1).Elem())
	// As in the course, a handler whose arguments do not match the caller's still runs.
	if err := labgob.Unmarshal(data, args.Interface()); err != nil {
		println("cannot decode the arguments of", method+":", err.Error())
	}
	handler.Call([]reflect.Value{args.Elem(), reply})
	data, err := labgob.Marshal(reply.Interface())
	if err != nil {
		panic(fmt.Sprintf("cannot encode the reply of %s: %v", method, err))
	}
	sim.Send(wire.Reply, number, 0, data, nil)
}

func handlerOf(server any, method string) reflect.Value {
	tables.Lock()
	defer tables.Unlock()
	handler, known := handlers[method]
	if known {
		return handler
	}
	handler = reflect.ValueOf(server).MethodByName(method)
	if !handler.IsValid() || handler.Type().NumIn() != 2 || handler.Type().In(1).Kind() != reflect.Pointer {
		panic(fmt.Sprintf("a peer called Raft.%s, but %T has no exported method %[1]s(args, *reply)", method, server))
	}
	handlers[method] = handler
	return handler
}
