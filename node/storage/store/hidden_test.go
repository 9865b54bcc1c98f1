package store

import (
	"reflect"
	"strings"
	"testing"
)

// It can't see private methods, which reflection doesn't list.
func TestNoFieldLeadsToBadgersCache(t *testing.T) {
	seen := map[reflect.Type]bool{}
	var follow func(typ reflect.Type, path string)
	follow = func(typ reflect.Type, path string) {
		if seen[typ] {
			return
		}
		seen[typ] = true
		if strings.HasSuffix(typ.PkgPath(), "/ristretto/v2") {
			t.Errorf("%s is a %v", path, typ)
			return
		}
		switch typ.Kind() {
		case reflect.Struct:
			for field := range typ.Fields() {
				follow(field.Type, path+"."+field.Name)
			}
		case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map, reflect.Chan:
			follow(typ.Elem(), path)
		}
	}
	for _, typ := range []reflect.Type{reflect.TypeFor[Store](), reflect.TypeFor[Tx](), reflect.TypeFor[Salvaged]()} {
		follow(typ, typ.Name())
	}
}
