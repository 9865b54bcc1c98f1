package schema

import (
	"fmt"
	"slices"
)

// Same says when two records that were saved on different machines may be one and the same thing.
type Same struct {
	Fields []string `yaml:"fields"` // they agree in all of these, and the first isn't empty
	Unless []string `yaml:"unless"` // they are different things if both have one of these, and it differs
}

func (v *verifier) same(key string, c *Collection, fields map[string]*Field) {
	for i, same := range c.Same {
		at := fmt.Sprintf("%s[%d]", key, i)
		v.want(len(same.Fields) > 0, at+".fields", "name the fields in which two records must agree")
		for _, name := range slices.Concat(same.Fields, same.Unless) {
			v.named(fields, name, at)
		}
	}
}
