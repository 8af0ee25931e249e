package host

import (
	"fmt"
	"strconv"
	"strings"

	"orrery/goraft/reads"
)

// Settings are the arguments of the run command.
type Settings struct {
	Part  byte // 'A' to 'D'
	Guess bool // report the log, commit index and vote, which are guessed

	// Each start draws the ones that are negative from its seed.
	Pauses        int // of 1,000 visits to a pause point that has seldom been visited
	LongestPause  int // in milliseconds
	SnapshotEvery int // in entries; 0 for never

	Argv0  string
	Source reads.Source
}

func ParseSettings(words []string) (Settings, error) {
	s := Settings{Part: 'D', Guess: true, Pauses: -1, LongestPause: -1, SnapshotEvery: -1, Argv0: "raft"}
	for _, word := range words {
		name, value, _ := strings.Cut(word, "=")
		var err error
		number := func(least, most int) int {
			n, wrong := strconv.Atoi(value)
			if wrong != nil || n < least || n > most {
				err = fmt.Errorf("%s: expected a number from %d to %d", word, least, most)
			}
			return n
		}
		switch name {
		case "part":
			part := strings.ToUpper(value)
			if len(part) != 2 || part[0] != '2' && part[0] != '3' || part[1] < 'A' || part[1] > 'D' {
				return s, fmt.Errorf("%s: expected 3A, 3B, 3C or 3D", word)
			}
			s.Part = part[1]
		case "guess":
			s.Guess = number(0, 1) == 1
		case "pauses":
			s.Pauses = number(0, 1000)
		case "longest-pause":
			s.LongestPause = number(1, 500)
		case "snapshot-every":
			s.SnapshotEvery = number(0, 1_000_000)
		case "argv0":
			s.Argv0 = value
		case "package":
			s.Source.Package = value
		case "root":
			s.Source.Root = value
		case "copies":
			s.Source.Copies = value
		default:
			err = fmt.Errorf("%s: unknown setting; expected part, guess, pauses, longest-pause, snapshot-every, "+
				"argv0, package, root or copies", word)
		}
		if err != nil {
			return s, err
		}
	}
	return s, nil
}
