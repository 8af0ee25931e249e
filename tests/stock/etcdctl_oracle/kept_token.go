// A clientv3 program that stays logged in, for kept_token.py. It reads lines "USER:PASSWORD put KEY VALUE" and
// "USER:PASSWORD get KEY", and prints what the console prints for --keep-token, followed by a line with a dot.
package main

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"
	"google.golang.org/grpc/status"
)

// retryLog prints the errors that clientv3 hides from its caller, which it only logs.
type retryLog struct{ zapcore.Core }

func (l retryLog) Check(entry zapcore.Entry, checked *zapcore.CheckedEntry) *zapcore.CheckedEntry {
	return checked.AddCore(entry, l)
}

func (retryLog) Enabled(zapcore.Level) bool { return true }

func (retryLog) Write(entry zapcore.Entry, fields []zapcore.Field) error {
	if entry.Message != "retrying of unary invoker failed" {
		return nil
	}
	for _, field := range fields {
		if strings.HasSuffix(field.String, "/Authenticate") {
			return nil
		}
		if err, ok := field.Interface.(error); ok {
			fmt.Printf("warning: retrying with a new token (%s)\n", status.Convert(err).Message())
		}
	}
	return nil
}

func send(client *clientv3.Client, words []string) error {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	if words[0] == "put" {
		_, err := client.Put(ctx, words[1], words[2])
		if err == nil {
			fmt.Println("OK")
		}
		return err
	}
	response, err := client.Get(ctx, words[1])
	if err != nil {
		return err
	}
	for _, pair := range response.Kvs {
		fmt.Printf("%s\n%s\n", pair.Key, pair.Value)
	}
	return nil
}

func main() {
	clients := map[string]*clientv3.Client{}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); fmt.Println(".") {
		words := strings.Fields(lines.Text())
		user, password, _ := strings.Cut(words[0], ":")
		var err error
		if clients[user] == nil {
			clients[user], err = clientv3.New(clientv3.Config{
				Endpoints: os.Args[1:],
				Username:  user,
				Password:  password,
				Logger:    zap.New(retryLog{zapcore.NewNopCore()}),
			})
		}
		if err == nil {
			err = send(clients[user], words[1:])
		}
		if err != nil {
			fmt.Println("Error:", err)
		}
	}
}
