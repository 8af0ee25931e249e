package wire

import (
	"strconv"
	"unicode/utf16"
	"unicode/utf8"
)

// This file reads and writes JSON. encoding/json would take most of the time of a step.

// AppendString appends valid UTF-8 as a JSON string.
func AppendString(out []byte, text string) []byte {
	out = append(out, '"')
	from := 0
	for i := 0; i < len(text); i++ {
		if c := text[i]; c < ' ' || c == '"' || c == '\\' {
			out, from = appendEscape(append(out, text[from:i]...), c), i+1
		}
	}
	return append(append(out, text[from:]...), '"')
}

// AppendBytes appends arbitrary bytes as a JSON string with one character for each byte, so ASCII stays readable.
func AppendBytes(out, data []byte) []byte {
	out = append(out, '"')
	from := 0
	for i, c := range data {
		if c < ' ' || c == '"' || c == '\\' || c >= utf8.RuneSelf {
			out, from = appendEscape(append(out, data[from:i]...), c), i+1
		}
	}
	return append(append(out, data[from:]...), '"')
}

func appendEscape(out []byte, c byte) []byte {
	const digits = "0123456789abcdef"
	switch c {
	case '"', '\\':
		return append(out, '\\', c)
	case '\n':
		return append(out, '\\', 'n')
	}
	return append(out, '\\', 'u', '0', '0', digits[c>>4], digits[c&15])
}

// A Scanner reads JSON values in order. After the first error it sets Failed and returns zero values.
type Scanner struct {
	Data   []byte
	At     int
	Failed bool
}

// Peek returns the first byte of the next token, or 0 at the end. Commas and colons count as space.
func (s *Scanner) Peek() byte {
	for ; s.At < len(s.Data); s.At++ {
		if c := s.Data[s.At]; c > ' ' && c != ',' && c != ':' {
			return c
		}
	}
	return 0
}

func (s *Scanner) Fail() { s.Failed, s.At = true, len(s.Data) }

// Open consumes the bracket that opens an array or an object.
func (s *Scanner) Open(bracket byte) {
	if s.Peek() != bracket {
		s.Fail()
		return
	}
	s.At++
}

// More reports whether the current array or object has another element. If not, it consumes the closing bracket.
func (s *Scanner) More() bool {
	switch s.Peek() {
	case ']', '}':
		s.At++
		return false
	case 0:
		s.Fail()
		return false
	}
	return true
}

// Word returns the text of a number, true, false or null.
func (s *Scanner) Word() []byte {
	s.Peek()
	from := s.At
	for ; s.At < len(s.Data); s.At++ {
		if c := s.Data[s.At]; c != '-' && c != '+' && c != '.' && (c < '0' || c > '9') && (c|32 < 'a' || c|32 > 'z') {
			break
		}
	}
	if s.At == from {
		s.Fail()
		return nil
	}
	return s.Data[from:s.At]
}

func (s *Scanner) Int() int64 {
	n, err := strconv.ParseInt(string(s.Word()), 10, 64)
	if err != nil {
		s.Fail()
	}
	return n
}

// Text returns the contents of a string. The result may alias Data.
func (s *Scanner) Text() []byte {
	raw, escaped := s.rawString()
	if !escaped {
		return raw
	}
	out := make([]byte, 0, len(raw))
	for i := 0; i < len(raw); i++ {
		if raw[i] != '\\' {
			out = append(out, raw[i])
			continue
		}
		i++
		if raw[i] != 'u' {
			out = append(out, unescape(raw[i]))
			continue
		}
		r := hexRune(raw[i+1:])
		if i += 4; utf16.IsSurrogate(r) && i+6 < len(raw) {
			r, i = utf16.DecodeRune(r, hexRune(raw[i+3:])), i+6
		}
		out = utf8.AppendRune(out, r)
	}
	return out
}

// Bytes is the inverse of AppendBytes. The result may alias Data.
func (s *Scanner) Bytes() []byte {
	text := s.Text()
	for _, c := range text {
		if c >= utf8.RuneSelf {
			var out []byte
			for _, r := range string(text) {
				out = append(out, byte(r))
			}
			return out
		}
	}
	return text
}

// Skip passes over one value and returns its text.
func (s *Scanner) Skip() []byte {
	first := s.Peek()
	from := s.At
	switch first {
	case '"':
		s.rawString()
	case '[', '{':
		for s.At++; s.More(); {
			s.Skip()
		}
	default:
		s.Word()
	}
	return s.Data[from:s.At]
}

func (s *Scanner) rawString() (raw []byte, escaped bool) {
	s.Open('"')
	data := s.Data
	for i := s.At; i < len(data); i++ {
		if c := data[i]; c == '\\' {
			escaped = true
			i++
		} else if c == '"' {
			raw, s.At = data[s.At:i], i+1
			return raw, escaped
		}
	}
	s.Fail()
	return nil, false
}

func unescape(c byte) byte {
	switch c {
	case 'n':
		return '\n'
	case 't':
		return '\t'
	case 'r':
		return '\r'
	case 'b':
		return '\b'
	case 'f':
		return '\f'
	}
	return c
}

func hexRune(digits []byte) rune {
	n, err := strconv.ParseUint(string(digits[:min(4, len(digits))]), 16, 16)
	if err != nil {
		return utf8.RuneError
	}
	return rune(n)
}
