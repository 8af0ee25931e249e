package host

import (
	"regexp"
	"strconv"
	"strings"

	"orrery/goraft/guest/wire"
)

// encodeSnapshot writes the last index and all commands, after a nil for index 0. The course's snapshots have this
// form in labgob, and some Rafts read the index from it.
func encodeSnapshot(commands []string) []byte {
	return []byte(strconv.Itoa(len(commands)) + "\n[null," + strings.Join(commands, ",") + "]\n")
}

func decodeSnapshot(snapshot []byte) (commands []string, ok bool) {
	s := wire.Scanner{Data: snapshot}
	count := s.Int()
	s.Open('[')
	for s.Skip(); s.More(); {
		commands = append(commands, string(s.Skip()))
	}
	if s.Failed || int64(len(commands)) != count {
		return nil, false
	}
	return commands, true
}

// savedCommands decodes the snapshot in the persister. The tester of 2021 never reads that, so a Raft of that year may
// have wrapped it in a record of its own.
func (l *life) savedCommands() (commands []string, ok bool) {
	if commands, ok = decodeSnapshot(l.snapshot); ok || len(l.snapshot) == 0 {
		return commands, true
	} else if l.manifest.IgnoresOldApplies {
		return findSnapshot(l.snapshot)
	}
	return nil, false
}

var snapshotOrString = regexp.MustCompile(`(?s)[0-9]+\n\[null,.*|"(?:[^"\\]|\\.)*"`)

func findSnapshot(record []byte) (commands []string, ok bool) {
	for _, found := range snapshotOrString.FindAll(record, -1) {
		if found[0] == '"' {
			commands, ok = findSnapshot((&wire.Scanner{Data: found}).Bytes())
		} else {
			commands, ok = decodeSnapshot(found)
		}
		if ok {
			break
		}
	}
	return commands, ok
}
