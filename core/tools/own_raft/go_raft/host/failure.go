package host

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/tetratelabs/wazero/sys"
)

func (l *life) sentence(effect, text, at string) {
	if at == "" {
		l.emit(`{"`, effect, `":`, quoted(text), `}`)
	} else {
		l.emit(`{"`, effect, `":`, quoted(text), `,"at":`, quoted(at), `}`)
	}
}

func (l *life) note(site int, format string, args ...any) {
	l.sentence("note", fmt.Sprintf(format, args...), l.position(site))
}

// stop fails the member and unwinds the guest. It does not return.
func (l *life) stop(site int, format string, args ...any) {
	l.failed = true
	l.sentence("fail", fmt.Sprintf(format, args...), l.position(site))
	panic(sys.NewExitError(stopped))
}

// reportExit explains why the guest ended by itself: a panic, a fatal error of the runtime, or log.Fatal.
func (l *life) reportExit(err error, status uint32) {
	l.drain()
	lines := strings.Split(strings.TrimSpace(string(l.output)), "\n")
	text, at := "", ""
	for _, line := range lines {
		if cause, ok := causeIn(line); ok && (text == "" || at != "") {
			text, at = "panic: "+cause, ""
		} else if text != "" && at == "" {
			at = l.frameIn(line)
		}
	}
	switch {
	case status == 0 && err != nil && !strings.Contains(err.Error(), "exit_code"):
		cause, _, _ := strings.Cut(err.Error(), "\n")
		text = "panic: " + cause
	case status != 2 || text == "":
		text, at = fmt.Sprintf("exit: the Raft ended the process with status %d", status), ""
		if last := lines[len(lines)-1]; last != "" {
			text += ", after it printed: " + last
		}
	}
	if at == "" {
		at = l.position(l.running.site)
	}
	if runes := []rune(text); len(runes) > 400 {
		text = string(runes[:400]) + "..."
	}
	l.sentence("fail", text, at)
}

// causeIn allows text before the cause, because the student's last output may lack a newline.
func causeIn(line string) (string, bool) {
	if _, cause, ok := strings.Cut(line, "panic: "); ok {
		return cause, true
	}
	_, cause, ok := strings.Cut(line, "fatal error: ")
	return cause, ok
}

// frameIn returns "raft.go:52" if the line is a frame of a stack trace in one of the student's files.
func (l *life) frameIn(line string) string {
	for _, file := range l.manifest.Files {
		if rest, ok := strings.CutPrefix(line, "\t"+file.InStack+":"); ok {
			digits, _, _ := strings.Cut(rest, " ")
			if _, err := strconv.Atoi(digits); err == nil {
				return file.Name + ":" + digits
			}
		}
	}
	return ""
}
