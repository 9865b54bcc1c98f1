package outline

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// Breaks returns one line for each promise of released that current does not keep.
func Breaks(released, current *Item) []string {
	c := comparison{released: released, current: current, seen: map[[2]*Item]bool{}}
	c.children("", released, current)
	return c.breaks
}

type comparison struct {
	released, current *Item             // the roots
	seen              map[[2]*Item]bool // types may be recursive, and a shared one is reported once
	breaks            []string
}

func (c *comparison) report(path, format string, args ...any) {
	c.breaks = append(c.breaks, strings.TrimSpace(path)+": "+fmt.Sprintf(format, args...))
}

func (c *comparison) children(path string, was, is *Item) {
	was, is = follow(c.released, was), follow(c.current, is)
	if c.seen[[2]*Item{was, is}] {
		return
	}
	c.seen[[2]*Item{was, is}] = true
	for _, name := range slices.Sorted(maps.Keys(was.Children)) {
		switch {
		case was == c.released && strings.HasPrefix(name, "#"): // compared where it is used
		case is.Children[name] == nil:
			c.report(path+" "+name, "removed")
		default:
			c.attributes(path+" "+name, was.Children[name].Attributes, is.Children[name].Attributes)
			c.children(path+" "+name, was.Children[name], is.Children[name])
		}
	}
	for _, name := range slices.Sorted(maps.Keys(is.Children)) {
		if _, required := is.Children[name].Attributes["required"]; required && was.Children[name] == nil {
			c.report(path+" "+name, "new and required")
		}
	}
}

// follow returns the item that holds an item's children.
func follow(root, it *Item) *Item {
	if target := root.Children["#"+it.Attributes["see"]]; target != nil {
		return target
	}
	return it
}

func (c *comparison) attributes(path string, was, is map[string]string) {
	for _, key := range slices.Sorted(maps.Keys(was)) {
		value, kept := is[key]
		switch {
		case key == "see":
		case !kept && !restricts(key):
			c.report(path, "no longer %s", attribute(key, was[key]))
		case kept && !covers(key, value, was[key]):
			c.report(path, "%s changed from %s to %s", key, was[key], value)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(is)) {
		if _, released := was[key]; !released && restricts(key) {
			c.report(path, "now %s", attribute(key, is[key]))
		}
	}
}

// restricts reports whether an attribute is a demand on the user rather than a promise to the user.
func restricts(key string) bool {
	return slices.Contains([]string{"required", "nullable", "one-of", "pattern"}, key) ||
		strings.HasPrefix(key, "max") || strings.HasPrefix(key, "min")
}

// covers reports whether an attribute's current value allows all that its released value did.
func covers(key, is, was string) bool {
	isNumber, isErr := strconv.ParseFloat(is, 64)
	wasNumber, wasErr := strconv.ParseFloat(was, 64)
	switch numbers := isErr == nil && wasErr == nil; {
	case numbers && strings.HasPrefix(key, "max"):
		return isNumber >= wasNumber
	case numbers && strings.HasPrefix(key, "min"):
		return isNumber <= wasNumber
	case key == "one-of":
		values := strings.Split(is, "|")
		return !slices.ContainsFunc(strings.Split(was, "|"), func(v string) bool { return !slices.Contains(values, v) })
	}
	return is == was
}
