// This program runs a Raft written for MIT 6.5840 as a member of an Orrery cluster. README.md describes the design.
package main

import (
	"embed"
	"encoding/json"
	"fmt"
	"os"

	"orrery/goraft/builder"
	"orrery/goraft/host"
)

//go:embed guest
var guest embed.FS

const usage = `usage: go-raft build DIR CACHE            compiles the Raft in DIR, and prints where the program is
       go-raft run PROGRAM [NAME=VALUE...]  runs it as a member, on Orrery's node protocol
       go-raft keep READ [NAME=VALUE...]    keeps a private copy of a variable or file that it has read`

func main() {
	var err error
	switch args := os.Args[1:]; {
	case len(args) == 3 && args[0] == "build":
		var result builder.Result
		if result, err = builder.Build(args[1], args[2], guest); err == nil {
			err = json.NewEncoder(os.Stdout).Encode(result)
		}
	case len(args) >= 2 && args[0] == "run":
		var settings host.Settings
		if settings, err = host.ParseSettings(args[2:]); err == nil {
			err = host.Run(args[1], settings, host.StandardStreams())
		}
	case len(args) >= 2 && args[0] == "keep":
		var settings host.Settings
		if settings, err = host.ParseSettings(args[2:]); err == nil {
			err = settings.Source.Keep(args[1])
		}
	default:
		fmt.Fprintln(os.Stderr, usage)
		os.Exit(2)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
