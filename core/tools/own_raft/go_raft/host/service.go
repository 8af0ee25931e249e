package host

import (
	"bytes"
	"slices"
	"strconv"
	"strings"

	"orrery/goraft/guest/wire"
)

// service is a key-value store on top of Start and applyCh, with the checks that the course's tester makes.
type service struct {
	state, snapshot []byte   // as saved
	compacted       []string // the commands in that snapshot
	takesSnapshots  bool     // in this part of the lab, though perhaps not in this life
	nextSnapshot    []byte   // for the guest to pass to Snapshot
	snapshotEvery   int

	known         []string // the commands of entries 1 and up, as JSON
	lastApplied   int      // It is less than len(known) after an old snapshot, which the course's tester accepts.
	afterSnapshot string   // the end of a sentence, if the last message was a snapshot
	store         map[string]optional
	results       map[string]string // by request ID, so that a retry takes effect once

	waiting  map[string]bool // requests that have no answer yet
	starting map[int]string  // the request of each Start that is its first attempt here and has not returned
}

type optional struct {
	text  string
	isSet bool
}

type operation struct {
	id, op, key   string
	value, expect optional
}

func quoted(text string) string {
	return string(wire.AppendString(nil, strings.ToValidUTF8(text, "?")))
}

func (o optional) json() string {
	if !o.isSet {
		return "null"
	}
	return quoted(o.text)
}

// command returns the argument of Start, such as `c1.17 put k 5`. A swap ends with the expected value, if any.
func (o operation) command() string {
	words := []string{o.id, o.op}
	for _, word := range []optional{{o.key, true}, o.value, o.expect} {
		isPlain := word.text != "" && !strings.ContainsFunc(word.text, needsQuotes)
		if word.isSet && isPlain {
			words = append(words, word.text)
		} else if word.isSet {
			words = append(words, strconv.Quote(word.text))
		}
	}
	return strings.Join(words, " ")
}

func needsQuotes(r rune) bool { return r <= ' ' || r == '"' }

func parseCommand(command string) (o operation, ok bool) {
	var words [5]optional
	for i := 0; i < len(words) && command != ""; i++ {
		word, rest, _ := strings.Cut(command, " ")
		if literal, err := strconv.QuotedPrefix(command); err == nil && command[0] == '"' {
			word, _ = strconv.Unquote(literal)
			rest = strings.TrimPrefix(command[len(literal):], " ")
		}
		words[i], command = optional{word, true}, rest
	}
	o = operation{words[0].text, words[1].text, words[2].text, words[3], words[4]}
	return o, words[2].isSet && strings.HasPrefix(o.id, "c") && strings.Contains(o.id, ".")
}

func (l *life) startService(state, snapshot []byte) {
	l.service = service{state: state, snapshot: snapshot, store: map[string]optional{}, results: map[string]string{},
		waiting: map[string]bool{}, starting: map[int]string{}}
	// Frequent snapshots make InstallSnapshot likely, and rare ones leave logs long enough to diverge.
	// As in the course, all members take them at the same indexes. Many Rafts rely on that to catch up a follower.
	shared := newDice(l.event.clusterSeed, 0)
	if l.isLegacy {
		shared = l.dice
	}
	l.snapshotEvery = shared.drawn("snapshots", l.settings.SnapshotEvery, 0, 2, 3, 5, 10, 10)
	if l.takesSnapshots = true; l.settings.Part < 'D' {
		l.withoutSnapshots()
	}
	l.compacted, _ = l.savedCommands()
	for _, command := range l.compacted {
		l.execute(command)
	}
	l.known, l.lastApplied = slices.Clone(l.compacted), len(l.compacted)
	if l.lastApplied > 0 {
		l.afterSnapshot = " after a restart with a snapshot up to index " + strconv.Itoa(l.lastApplied)
	}
}

// checkRestart runs when Make has returned.
func (l *life) checkRestart() {
	if _, ok := l.savedCommands(); !ok && l.takesSnapshots {
		l.stop(0, "restart: the persister's snapshot is not one that was passed to Snapshot; save it unchanged")
	}
}

// withoutSnapshots plays the tester of the parts before 3D, and that of 2020, whose lab had no such part.
func (l *life) withoutSnapshots() { l.snapshotEvery, l.takesSnapshots = 0, false }

func (l *life) save(state, snapshot []byte) {
	out := append(l.effects, `{"save":{`...)
	empty := len(out)
	if !bytes.Equal(state, l.state) {
		l.state = bytes.Clone(state)
		out = append(wire.AppendBytes(append(out, `"raft":`...), state), ',')
	}
	if !bytes.Equal(snapshot, l.snapshot) {
		l.snapshot = bytes.Clone(snapshot)
		l.compacted, _ = l.savedCommands()
		out = append(wire.AppendBytes(append(out, `"snapshot":`...), snapshot), ',')
	}
	if len(out) > empty {
		l.effects = append(out[:len(out)-1], "}},"...)
		l.unchecked, l.streak = true, 0
		l.act()
	}
}

func (l *life) ask(o operation) {
	if l.settings.Part == 'A' {
		l.emit(`{"refuse":`, quoted(o.id), `,"why":"part 3A has no log","ask":null}`)
		return
	}
	l.numbered++
	if !l.waiting[o.id] { // An earlier attempt may still commit, so a retry must not be refused.
		l.starting[l.numbered] = o.id
	}
	l.waiting[o.id], l.unchecked = true, true
	l.give(wire.Start, l.numbered, []byte(o.command()), nil)
	l.begin("Start", l.numbered)
}

func (l *life) started(number int, isLeader bool) {
	l.end("Start", number)
	id, isFirst := l.starting[number]
	if delete(l.starting, number); isFirst && !isLeader && l.waiting[id] {
		delete(l.waiting, id)
		l.emit(`{"refuse":`, quoted(id), `,"why":"not the leader","ask":`, l.leader.in(l.term), `}`)
	}
}

// applied checks a command from applyCh. It returns the size of the snapshot that the guest should take, or 0.
func (l *life) applied(index int, command string) int {
	if l.settings.Part == 'A' {
		return 0
	}
	// The course's tester accepts a repeated entry, unless it takes snapshots.
	if index >= 0 && index <= l.lastApplied && (!l.takesSnapshots || l.manifest.IgnoresOldApplies) {
		if index > 0 { // The course's tester takes no notice of a placeholder at index 0.
			l.learn(index, command)
		}
		return 0
	}
	if index != l.lastApplied+1 {
		l.stop(l.sendSite, "applyCh: entries must be applied in order; expected index %d, but got %d%s%s",
			l.lastApplied+1, index, l.afterSnapshot, l.overtakenSend())
	}
	l.afterSnapshot = ""
	l.learn(index, command)
	if l.lastApplied = index; l.snapshotEvery == 0 || (index+1)%l.snapshotEvery != 0 {
		return 0
	}
	l.nextSnapshot = encodeSnapshot(l.known[:index])
	l.begin("Snapshot", 0)
	return len(l.nextSnapshot)
}

// overtakenSend ends a sentence with another goroutine's message that has not arrived yet, if there is one.
func (l *life) overtakenSend() string {
	for _, g := range l.liveGoroutines() {
		site, state := g.site, " is also sending at "
		if g.resume != 0 {
			state = " is paused before its send at "
			if g.place == wire.AfterUnlock && site+1 < len(l.sites) {
				site++
			}
		}
		isOwn := l.manifest.Sites[site].Function == l.manifest.Sites[g.site].Function
		if l.sites[site].sends && isOwn && site != l.sendSite {
			return "; " + l.nameOf(g) + state + l.position(site)
		}
	}
	return ""
}

func (l *life) install(index int, snapshot []byte) {
	commands, ok := decodeSnapshot(snapshot)
	switch {
	case len(snapshot) == 0 && l.manifest.IgnoresOldApplies && index <= 0:
		return
	case len(snapshot) == 0:
		l.stop(l.sendSite, "applyCh: SnapshotValid is set, but the snapshot for index %d is empty", index)
	case !ok:
		l.stop(l.sendSite, "applyCh: the snapshot for index %d is not one that was passed to Snapshot", index)
	case len(commands) != index:
		l.stop(l.sendSite, "applyCh: SnapshotIndex is %d, but the snapshot ends at index %d", index, len(commands))
	}
	for i, command := range commands {
		l.learn(i+1, command)
	}
	l.lastApplied, l.afterSnapshot = index, " after a snapshot up to index "+strconv.Itoa(index)
	if l.sendSite != 0 { // The snapshot may be the message that came at the wrong time.
		l.afterSnapshot += ", which was sent at " + l.position(l.sendSite)
	}
}

// learn reports a new entry to Orrery, which compares the members' entries, or compares an old one with itself.
func (l *life) learn(index int, command string) {
	if index <= len(l.known) {
		if l.known[index-1] != command {
			l.stop(l.sendSite, "applyCh: entry %d is applied as %s, but was applied as %s before", index, command,
				l.known[index-1])
		}
		return
	}
	l.act()
	l.known, l.unchecked, l.streak = append(l.known, command), true, 0
	l.emit(`{"apply":`, strconv.Itoa(index), `,"value":`, command, `}`)
	if id := l.execute(command); l.waiting[id] {
		delete(l.waiting, id)
		l.emit(`{"answer":`, quoted(id), `,"value":`, l.results[id], `}`)
	}
}

// execute returns the ID of the request, or "" for a command of the student's own, such as a no-op.
func (l *life) execute(command string) string {
	o, ok := parseCommand(string((&wire.Scanner{Data: []byte(command)}).Text()))
	if !ok {
		return ""
	} else if l.results[o.id] != "" {
		return o.id
	}
	result := "null"
	switch o.op {
	case "get":
		result = l.store[o.key].json()
	case "swap":
		if result = strconv.FormatBool(l.store[o.key] == o.expect); result == "true" {
			l.store[o.key] = o.value
		}
	case "delete":
		result = strconv.FormatBool(l.store[o.key].isSet)
		fallthrough
	default:
		l.store[o.key] = o.value
	}
	l.results[o.id] = result
	return o.id
}
