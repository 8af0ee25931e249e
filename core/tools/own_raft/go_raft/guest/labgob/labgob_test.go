package labgob

import (
	"bytes"
	"encoding/gob"
	"encoding/json"
	"io"
	"math"
	"math/rand"
	"reflect"
	"testing"
	"testing/quick"
	"time"
)

// Go's own gob is the oracle: a difference would hide a student's bug, or invent one.

type (
	noOp    struct{ Term int }
	unknown struct{ Term int }
	private struct{ term int }
	role    uint8
	entry   struct {
		Term    int
		Command any
		index   int
	}
	inner struct {
		A int8
		B string
	}
	Embedded struct{ E int }
	message  struct {
		Embedded
		Int     int
		Role    role
		Flag    bool
		Ratio   float64
		Text    string
		Data    []byte
		Array   [2]int
		Fixed   [2]byte
		List    []inner
		Lists   [][]int
		Map     map[int]string
		Pointer *int
		Inner   *inner
	}
)

func init() {
	Register(noOp{})
	gob.Register(noOp{})
}

// expectLikeGob sends a value into two equal targets.
func expectLikeGob(t *testing.T, value any, target func() any) {
	t.Helper()
	var theirs, ours bytes.Buffer
	expectedErr, err := gob.NewEncoder(&theirs).Encode(value), NewEncoder(&ours).Encode(value)
	if (expectedErr == nil) != (err == nil) {
		t.Errorf("encoding %#v: gob says %v, and we say %v", value, expectedErr, err)
	} else if err != nil {
		return
	} else if !json.Valid(ours.Bytes()) {
		t.Errorf("%q is not JSON", &ours)
	}
	expected, got := target(), target()
	expectedErr, err = gob.NewDecoder(&theirs).Decode(expected), NewDecoder(&ours).Decode(got)
	if (expectedErr == nil) != (err == nil) || err == nil && !reflect.DeepEqual(expected, got) {
		t.Errorf("decoding %#v:\ngob gives %#v, %v\n  we give %#v, %v", value, expected, expectedErr, got, err)
	}
}

// randomMessage leaves about half of its fields zero.
func randomMessage(seed int64) *message {
	random := rand.New(rand.NewSource(seed))
	m := new(message)
	for v, i := reflect.ValueOf(m).Elem(), 0; i < v.NumField(); i++ {
		if value, _ := quick.Value(v.Field(i).Type(), random); random.Intn(2) == 0 {
			v.Field(i).Set(value)
		}
	}
	return m
}

func TestRandomValuesOverwriteWhatGobOverwrites(t *testing.T) {
	for seed := range int64(100) {
		expectLikeGob(t, randomMessage(seed), func() any { return new(message) })
		expectLikeGob(t, randomMessage(seed), func() any { return randomMessage(seed + 1000) })
	}
}

func into[T any](value T) func() any { return func() any { copied := value; return &copied } }

func TestEdgeCasesAreTreatedAsByGob(t *testing.T) {
	zero := 0
	for _, c := range []struct {
		value  any
		target func() any
	}{
		{entry{1, "x", 2}, into(entry{})},
		{entry{}, into(entry{1, "x", 2})},
		{entry{Command: 0}, into(entry{Command: 5})},
		{entry{Command: ""}, into(entry{Command: 5})},
		{entry{Command: false}, into(entry{})},
		{entry{Command: int64(math.MinInt64)}, into(entry{})},
		{entry{Command: []byte{0, 200}}, into(entry{})},
		{entry{Command: "\xff\n\""}, into(entry{})},
		{entry{Command: noOp{}}, into(entry{})},
		{entry{Command: &noOp{3}}, into(entry{})},
		{entry{Command: unknown{}}, into(entry{})},
		{entry{Command: struct{}{}}, into(entry{})},
		{[]entry{{}, {Term: 2}}, func() any { return &[]entry{{5, "old", 1}, {6, "old", 2}, {}} }},
		{[]entry{}, into([]entry(nil))},
		{[]entry(nil), func() any { return &[]entry{{Term: 1}} }},
		{[]*entry{nil}, into([]*entry{})},
		{[]*entry{{}}, into([]*entry{})},
		{[]any{nil, 1, "a"}, into([]any{})},
		{[]byte{}, into([]byte(nil))},
		{message{List: []inner{}, Data: []byte{}, Map: map[int]string{}, Pointer: &zero, Inner: &inner{}}, into(message{})},
		{message{Ratio: math.Inf(-1)}, into(message{})},
		{private{1}, into(private{})},
		{[]private{}, into([]private{})},
		{struct{ Log []private }{}, into(struct{ Log []private }{})},
		{struct{}{}, into(struct{}{})},
		{struct{}{}, into(entry{})},
		{struct{ Other int }{1}, into(entry{})},
		{noOp{1}, into(entry{})},
		{struct{ Term string }{"1"}, into(entry{})},
		{struct{ At time.Time }{time.Unix(5, 6).UTC()}, into(struct{ At time.Time }{})},
		{struct{ At time.Time }{}, into(struct{ At time.Time }{time.Unix(5, 6)})},
		{struct {
			Term int
			Done chan bool
		}{Term: 1}, into(entry{})},
		{0, into(5)},
		{-1, into(uint(0))},
		{300, into(int8(0))},
		{int32(7), into(0)},
		{1, into("")},
		{1, into([]entry{})},
		{[]entry{{}}, into(0)},
		{1, func() any { return 0 }},
		{nil, into(0)},
	} {
		expectLikeGob(t, c.value, c.target)
	}
}

func TestAStreamEndsWithEOFAndATruncatedOneWithAnError(t *testing.T) {
	var stream bytes.Buffer
	NewEncoder(&stream).Encode("two\nlines")
	var text string
	if err := NewDecoder(bytes.NewReader(stream.Bytes()[:5])).Decode(&text); err != io.ErrUnexpectedEOF {
		t.Error(err)
	}
	decoder := NewDecoder(&stream)
	if first, second := decoder.Decode(&text), decoder.Decode(&text); first != nil || second != io.EOF {
		t.Error(first, second, text)
	}
}
