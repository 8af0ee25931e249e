package host

import (
	"bytes"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"orrery/goraft/guest/wire"
)

// view is what the show effect reports. The term and leadership come from GetState. The rest is guessed from RPCs and
// from the names and shapes in the student's struct, serves pictures and warnings, and never reaches the guest.
type view struct {
	term         int
	isLeader     bool
	isStale      bool // GetState has returned since the last report
	leader, vote fact

	shown               summary
	searched            bool
	stateLocks          []uint32 // those that GetState takes
	isLogKnown          bool     // as last reported
	logName, commitName string
	votedFor            []int
	log, commit         []int // paths of fields
	baseTerm            []int // the same for the term of the snapshot's last entry
	entry               entryFields
	first               int // the first index of shownLog
	shownLog            []entry
	currentLog          []entry // reused between steps
}

type summary struct {
	term, commit       int
	role, leader, vote string
}

// A fact names a member for one term.
type fact struct{ term, member int }

func (f fact) in(term int) string {
	if f.term != term || term == 0 {
		return "null"
	}
	return `"` + memberName(f.member) + `"`
}

type entry struct {
	term    int
	command string // as JSON
}

// entryFields holds the numbers of the fields of a log entry, or -1.
type entryFields struct{ term, command, index int }

// fieldIn returns the value of the message's field with the shortest name that contains the word.
func fieldIn(message []byte, word string) (found []byte) {
	s, shortest := wire.Scanner{Data: message}, 1000
	for s.Open('{'); s.More(); {
		if name, value := s.Text(), s.Skip(); len(name) < shortest && bytes.Contains(name, []byte(word)) {
			if found, shortest = value, len(name); shortest == len(word) {
				break
			}
		}
	}
	return found
}

func termIn(message []byte) int {
	term, _ := strconv.Atoi(string(fieldIn(message, "Term")))
	return term
}

func isVote(method string) bool {
	return strings.Contains(method, "Vote") && !strings.Contains(method, "Pre")
}

func (l *life) guessFromCall(method string, args []byte) {
	// A goroutine of an old election may send the current term, in which the member has not voted for itself.
	if vote := l.follow(l.votedFor); vote.isValid() && int(vote.integer()) != l.me && !l.isLegacy {
		return
	}
	if isVote(method) && termIn(args) > l.vote.term {
		l.vote = fact{termIn(args), l.me}
	}
}

func (l *life) guessFromReply(r request, reply []byte) {
	if isVote(r.method) && r.term >= l.vote.term && l.isGranted(reply) {
		l.vote = fact{r.term, r.sender}
	} else if !strings.Contains(r.method, "Vote") && r.term >= l.leader.term && r.sender != l.me {
		l.leader = fact{r.term, r.sender}
	}
}

func (l *life) isGranted(reply []byte) bool {
	yes, no := bytes.Count(reply, []byte(":true")), bytes.Count(reply, []byte(":false"))
	if l.isLegacy {
		return yes > 0
	} else if granted := fieldIn(reply, "Grant"); granted != nil {
		return string(granted) == "true"
	}
	return yes > 0 && no == 0 && !refusal.Match(reply)
}

var refusal = regexp.MustCompile(`Reject|Refuse|Den[yi]`)

func (l *life) guessedVote() string {
	switch {
	case l.isLegacy:
	case l.manifest.HasPreVote:
		return "null"
	case l.vote.term > l.term && l.term == l.shown.term && l.shown.vote != "": // GetState lags behind the RPCs.
		return l.shown.vote
	}
	return l.vote.in(l.term)
}

var (
	usualLogName    = regexp.MustCompile(`^(raft)?_?(logs?|(log)?_?entr(y|ys|ies))$`)
	usualCommitName = regexp.MustCompile(`^(last)?_?commit(t?ed)?_?(index|idx)?$`)
)

// showCertainty tells Orrery whether the reported log and commit index are sure enough for a warning. After a snapshot
// they are not, because Rafts differ in how they number what is left.
func (l *life) showCertainty(isCurrent bool, commit int) {
	isKnown := isCurrent && l.first == 1 && !l.isOpen("Snapshot") && len(l.shownLog) >= max(len(l.known), commit) &&
		usualLogName.MatchString(l.logName) && usualCommitName.MatchString(l.commitName)
	if isKnown != l.isLogKnown && !l.isLegacy {
		l.isLogKnown = isKnown
		l.emit(`{"show":{"log_is_known":`, strconv.FormatBool(isKnown), `}}`)
	}
}

// mayBeUpdating reports whether the log may be half updated, or ahead of the snapshot. A goroutine that waits with
// a lock of its own, as a replicator for one peer does, is not updating it.
func (l *life) mayBeUpdating() bool {
	return slices.ContainsFunc(l.holds, func(h hold) bool {
		return l.isLegacy || slices.Contains(l.stateLocks, h.lock) || h.holder.resume != 0 || h.holder.lock != 0
	})
}

func (l *life) show() {
	if !l.isStale {
		return
	}
	l.isStale = false
	now := summary{term: l.term, commit: l.shown.commit, role: "follower", leader: l.leader.in(l.term)}
	if l.isLeader {
		now.role, now.leader = "leader", fact{1, l.me}.in(1)
	} else if l.term > 0 && l.vote == (fact{l.term, l.me}) && l.leader.term < l.term {
		now.role = "candidate"
	}
	guesses := ""
	if l.settings.Guess {
		isCurrent := l.showLog()
		if now.vote = l.guessedVote(); isCurrent {
			now.commit = len(l.known)
			if commit := l.follow(l.commit); commit.isValid() {
				now.commit = max(int(commit.integer()), 0)
			}
		}
		l.showCertainty(isCurrent, now.commit)
	}
	if now == l.shown {
		return
	} else if l.settings.Guess {
		guesses = fmt.Sprintf(`,"vote":%s,"commit":%d`, now.vote, now.commit)
	}
	l.shown = now
	l.emit(`{"show":{"term":`, strconv.Itoa(now.term), `,"role":"`, now.role, `","leader":`, now.leader, guesses, `}}`)
}

func (l *life) follow(path []int) value {
	if path == nil {
		return value{}
	}
	v := l.raft.target()
	for _, i := range path {
		if v.isValid() {
			v = v.field(i).target()
		}
	}
	return v
}

func (t *goType) base() *goType {
	if t.kind == reflect.Pointer {
		return t.elem
	}
	return t
}

func (p *process) isStudents(t *goType) bool {
	pkg, _, _ := strings.Cut(t.name, ".")
	return strings.HasPrefix(t.name, "struct {") || slices.Contains(p.manifest.Packages, pkg)
}

var baseTermName = regexp.MustCompile(`(include|snap).*term`)

// search finds the log by its shape, a slice of structs with a term and an interface, and commitIndex by its name.
func (l *life) search(t *goType, path []int) {
	for i, f := range t.fields {
		name, here := strings.ToLower(f.name), append(slices.Clone(path), i)
		if base := f.base(); base.kind == reflect.Slice && l.log == nil {
			if l.entry = entryFieldsOf(base.elem.base()); l.entry.term >= 0 && l.entry.command >= 0 {
				l.log, l.logName = here, name
			}
		} else if f.isInteger() && (l.commit == nil && strings.Contains(name, "commit") || name == "commitindex") {
			l.commit, l.commitName = here, name
		} else if f.isInteger() && l.baseTerm == nil && baseTermName.MatchString(strings.ToLower(t.name)+name) {
			l.baseTerm = here
		} else if f.isInteger() && l.votedFor == nil && (name == "votedfor" || name == "votefor") {
			l.votedFor = here
		}
	}
	for i, f := range t.fields {
		if base := f.base(); base.kind == reflect.Struct && l.isStudents(base) && len(path) < 2 && base != t {
			l.search(base, append(slices.Clone(path), i))
		}
	}
}

func entryFieldsOf(t *goType) entryFields {
	fields := entryFields{-1, -1, -1}
	for i := len(t.fields) - 1; i >= 0 && !strings.HasSuffix(t.name, "ApplyMsg"); i-- {
		if f, name := t.fields[i], strings.ToLower(t.fields[i].name); f.kind == reflect.Interface {
			fields.command = i
		} else if f.isInteger() && strings.Contains(name, "term") {
			fields.term = i
		} else if f.isInteger() && (strings.Contains(name, "index") || strings.Contains(name, "idx")) {
			if fields.index >= 0 { // A log with no-op entries has a second numbering, which cannot be guessed.
				return entryFields{-1, -1, -1}
			}
			fields.index = i
		}
	}
	return fields
}

// readLog returns the entries from index `first` on, and the term of the entry before them if the log still has it.
func (l *life) readLog(slice value, first int) (log []entry, termBefore int) {
	log, lastIndex := l.currentLog[:0], -1
	var text []byte
	for i := range slice.len() {
		e := entry{command: "null"}
		if item := slice.index(i).target(); item.isValid() {
			e.term = max(int(item.field(l.entry.term).integer()), 0)
			if l.entry.index >= 0 {
				lastIndex = int(item.field(l.entry.index).integer())
			}
			if command := item.field(l.entry.command).target(); command.isValid() && command.kind == reflect.String {
				text = wire.AppendString(text[:0], strings.ToValidUTF8(string(command.text()), "?"))
				e.command = string(text)
			}
		}
		log = append(log, e)
	}
	l.currentLog = log
	skip := 0
	if lastIndex >= first-1 {
		skip = min(max(first-(lastIndex-len(log)+1), 0), len(log))
	} else if first > 1 {
		skip = 1 + slices.IndexFunc(log, func(e entry) bool { return e.command == l.compacted[first-2] })
	}
	if skip == 0 && len(log) > 0 && log[0].command == "null" {
		skip = 1 // a placeholder
	}
	if skip > 0 {
		termBefore = log[skip-1].term
	}
	return log[skip:], termBefore
}

// showLog reports the entries after the saved snapshot. It returns false if it cannot find or place them.
func (l *life) showLog() bool {
	if root := l.raft.target(); !l.searched && root.isValid() {
		l.searched = true
		l.search(root.goType, nil)
	}
	slice := l.follow(l.log)
	first := 1 + len(l.compacted)
	if !slice.isValid() || first < l.first || l.mayBeUpdating() {
		return false
	}
	log, termBefore := l.readLog(slice, first)
	for i, e := range log {
		if first+i <= len(l.known) && e.command != "null" && e.command != l.known[first+i-1] {
			return false
		}
	}
	old, same := l.shownLog[min(first-l.first, len(l.shownLog)):], 0
	if first != l.first {
		// Orrery drops its whole copy if the snapshot's term differs, so all entries are sent again.
		old = nil
		if at := first - 1 - l.first; termBefore == 0 && at < len(l.shownLog) {
			termBefore = l.shownLog[at].term
		}
		if term := l.follow(l.baseTerm); term.isValid() && term.integer() > 0 {
			termBefore = int(term.integer())
		}
		l.emit(fmt.Sprintf(`{"show":{"first":%d,"snapshot_term":%d}}`, first, termBefore))
	}
	for same < len(old) && same < len(log) && old[same] == log[same] {
		same++
	}
	if first != l.first || same < len(old) || same < len(log) {
		var entries []string
		for _, e := range log[same:] {
			entries = append(entries, "["+strconv.Itoa(e.term)+","+e.command+"]")
		}
		l.emit(`{"show":{"from":`, strconv.Itoa(first+same), `,"log":[`, strings.Join(entries, ","), `]}}`)
		l.first, l.shownLog = first, slices.Clone(log)
	}
	return true
}
