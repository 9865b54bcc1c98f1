// Package outline describes an interface of the program (its commands, routes, configuration keys or packs) as
// indented text, and reports what a later description breaks of an earlier one.
//
// Each line is an item: a name, then attributes, separated by spaces. Children are indented by one more tab.
//
//	backup
//		--keep type=int default=7
//		--to type=path required
//
// A released item must stay, and so must its attributes, except for these:
//
//	required, nullable    may be dropped, not added; a released item gains no required child
//	max...=N, min...=N    a limit may be widened or dropped, not narrowed or added
//	one-of=A|B            may gain values or be dropped, not lose values or be added
//	pattern=P             may be dropped, not changed or added
//	see=NAME              the children are those of the top-level item "#NAME", which may be renamed
package outline

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Item is one line of an outline, with the lines below it. The root has only children.
type Item struct {
	Attributes map[string]string // the value of an attribute that has none is ""
	Children   map[string]*Item
}

// New returns an empty outline.
func New() *Item {
	return &Item{Attributes: map[string]string{}, Children: map[string]*Item{}}
}

// escape keeps a name or a value within one word.
var escape = strings.NewReplacer("%", "%25", " ", "%20", "\t", "%09", "\n", "%0A").Replace

// Child returns the child of that name, and adds it if there is none.
func (it *Item) Child(name string) *Item {
	name = escape(name)
	if it.Children[name] == nil {
		it.Children[name] = New()
	}
	return it.Children[name]
}

// Set adds an attribute, unless its value is empty.
func (it *Item) Set(key, value string) *Item {
	if value != "" {
		it.Attributes[key] = escape(value)
	}
	return it
}

// Mark adds an attribute without a value if on is true.
func (it *Item) Mark(key string, on bool) *Item {
	if on {
		it.Attributes[key] = ""
	}
	return it
}

// Part returns an outline of the named top-level items, and of the items "#NAME" that they refer to.
func (it *Item) Part(names []string) *Item {
	part := New()
	var addTypes func(*Item)
	addTypes = func(from *Item) {
		if name := "#" + from.Attributes["see"]; it.Children[name] != nil && part.Children[name] == nil {
			part.Children[name] = it.Children[name]
			addTypes(it.Children[name])
		}
		for _, child := range from.Children {
			addTypes(child)
		}
	}
	for name, child := range it.Children {
		if !strings.HasPrefix(name, "#") && slices.Contains(names, name) {
			part.Children[name] = child
			addTypes(child)
		}
	}
	return part
}

// String returns the item's descendants as text, sorted by name.
func (it *Item) String() string {
	var text strings.Builder
	it.write(&text, "")
	return text.String()
}

func (it *Item) write(text *strings.Builder, indent string) {
	for _, name := range slices.Sorted(maps.Keys(it.Children)) {
		child := it.Children[name]
		text.WriteString(indent + name)
		for _, key := range slices.Sorted(maps.Keys(child.Attributes)) {
			text.WriteString(" " + attribute(key, child.Attributes[key]))
		}
		text.WriteString("\n")
		child.write(text, indent+"\t")
	}
}

func attribute(key, value string) string {
	if value == "" {
		return key
	}
	return key + "=" + value
}

// Parse reads what [Item.String] returned.
func Parse(text string) (*Item, error) {
	parents := []*Item{New()}
	for i, line := range strings.Split(text, "\n") {
		words := strings.Fields(line)
		if len(words) == 0 {
			continue
		}
		depth := len(line) - len(strings.TrimLeft(line, "\t"))
		if depth >= len(parents) {
			return nil, fmt.Errorf("line %d is indented too far", i+1)
		}
		item := New()
		for _, word := range words[1:] {
			key, value, _ := strings.Cut(word, "=")
			item.Attributes[key] = value
		}
		parents[depth].Children[words[0]] = item
		parents = append(parents[:depth+1], item)
	}
	return parents[0], nil
}
