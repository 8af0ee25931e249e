package labgob

import (
	"encoding"
	"reflect"
	"sync"
)

// A plan caches what reflection says about a type.
type plan struct {
	of        reflect.Type
	kind      reflect.Kind
	isBytes   bool
	marshals  bool         // it has GobEncode or MarshalBinary, as time.Time does
	private   reflect.Type // a struct without exported fields in this type, which makes gob refuse the type
	key, elem *plan
	fields    []field
}

type field struct {
	name  string
	index int
	*plan
}

var (
	tables     sync.Mutex // guards these maps
	plans      = map[reflect.Type]*plan{}
	typeNamed  = map[string]reflect.Type{}
	nameOfType = map[reflect.Type]string{}
)

func planOf(t reflect.Type) *plan {
	tables.Lock()
	defer tables.Unlock()
	return makePlan(t)
}

func makePlan(t reflect.Type) *plan {
	if known := plans[t]; known != nil {
		return known
	}
	p := &plan{of: t, kind: t.Kind()}
	plans[t] = p
	if p.kind == reflect.Struct {
		switch reflect.New(t).Interface().(type) {
		case GobEncoder, encoding.BinaryMarshaler:
			p.marshals = true
			return p
		}
	}
	switch p.kind {
	case reflect.Map:
		p.key, p.elem = makePlan(t.Key()), makePlan(t.Elem())
		p.private = p.elem.private
	case reflect.Pointer, reflect.Array, reflect.Slice:
		p.elem = makePlan(t.Elem())
		p.private = p.elem.private
		p.isBytes = p.kind == reflect.Slice && p.elem.kind == reflect.Uint8
	case reflect.Struct:
		for i := range t.NumField() {
			f := t.Field(i)
			if kind := baseOf(f.Type).Kind(); !f.IsExported() {
				println("warning: the field", t.String()+"."+f.Name, "is not exported, so it is not sent or saved")
			} else if kind != reflect.Chan && kind != reflect.Func {
				p.fields = append(p.fields, field{f.Name, i, makePlan(f.Type)})
				if private := p.fields[len(p.fields)-1].private; private != nil {
					p.private = private
				}
			}
		}
		if len(p.fields) == 0 && t.NumField() > 0 {
			p.private = t
		}
	}
	return p
}

func baseOf(t reflect.Type) reflect.Type {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return t
}

// predeclared lists the types that gob registers by itself, except string and int, which are written without a name.
var predeclared = []any{
	false, int8(0), int16(0), int32(0), int64(0), uint(0), uint8(0), uint16(0), uint32(0), uint64(0), uintptr(0),
	float32(0), float64(0), []bool{}, []int{}, []int8{}, []int16{}, []int32{}, []int64{}, []uint{}, []uint8{},
	[]uint16{}, []uint32{}, []uint64{}, []float32{}, []float64{}, []string{}, "", 0,
}

func register(name string, t reflect.Type) { typeNamed[name], nameOfType[baseOf(t)] = t, name }

// lookUp returns the registered type of a name, and the registered name of a type. It registers the predeclared types
// on first use, which keeps them out of the cost of a restart.
func lookUp(name string, t reflect.Type) (reflect.Type, string) {
	tables.Lock()
	defer tables.Unlock()
	for _, value := range predeclared {
		register(reflect.TypeOf(value).String(), reflect.TypeOf(value))
	}
	predeclared = nil
	return typeNamed[name], nameOfType[t]
}
