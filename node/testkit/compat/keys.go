package compat

import (
	"cmp"
	"go/types"
	"reflect"
	"strings"

	"github.com/vungxa/vungxa/node/testkit/compat/outline"
)

// keyWriter describes the keys of a file from the Go type into which it is decoded.
type keyWriter struct {
	root *outline.Item
	tag  string // "json" or "yaml"
}

func (w keyWriter) write(it *outline.Item, t types.Type) {
	switch u := t.Underlying().(type) {
	case *types.Pointer:
		w.write(it, u.Elem())
	case *types.Slice:
		w.write(it.Child("[]"), u.Elem())
	case *types.Map:
		w.write(it.Child("*"), u.Elem())
	case *types.Basic:
		it.Set("type", u.Name())
	case *types.Struct:
		named, ok := types.Unalias(t).(*types.Named)
		if !ok {
			w.fields(it, u)
			return
		}
		name := w.tag + ":" + named.Obj().Pkg().Name() + "." + named.Obj().Name()
		it.Set("see", name)
		if w.root.Children["#"+name] == nil {
			w.fields(w.root.Child("#"+name), u)
		}
	}
}

func (w keyWriter) fields(it *outline.Item, s *types.Struct) {
	for i := range s.NumFields() {
		field := s.Field(i)
		key, options, _ := strings.Cut(reflect.StructTag(s.Tag(i)).Get(w.tag), ",")
		embedded, isStruct := field.Type().Underlying().(*types.Struct)
		switch {
		case isStruct && (options == "inline" || w.tag == "json" && field.Embedded() && key == ""):
			w.fields(it, embedded)
		case field.Exported() && key != "-":
			w.write(it.Child(cmp.Or(key, strings.ToLower(field.Name()))), field.Type())
		}
	}
}
