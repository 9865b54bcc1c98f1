package schema

import (
	"fmt"
	"regexp"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
)

// Severities of a check.
const (
	SeverityFlag   = "flag"   // marks the record and lets it in
	SeverityRefuse = "refuse" // refuses the save
)

// Check is a declared rule about one record. It has one of three forms:
//
//	order: [A, B]     the date or hour A is not after B, where both are there
//	when: …, then: …  where the first condition holds, the second does too
//	each: [A, B, …]   each of these fields that is filled matches a pattern, or is not after a date
type Check struct {
	ID       string     `yaml:"id"`
	Order    []string   `yaml:"order"`
	When     *Condition `yaml:"when"`
	Then     *Condition `yaml:"then"`
	Severity string     `yaml:"severity"`
	Message  node.Text  `yaml:"message"` // what is odd and what to look at; never a value

	// These are left out of JSON while empty, because views take their digests from it.
	Years    int      `yaml:"years" json:",omitempty"` // with Order: at least so many years lie between the dates
	Each     []string `yaml:"each" json:",omitempty"`
	Matches  string   `yaml:"matches" json:",omitempty"` // a regular expression for the whole value
	NotAfter string   `yaml:"not_after" json:",omitempty"`
	Advisory bool     `yaml:"advisory" json:",omitempty"` // see [Flag.Advisory]
	// Unless exempts a record that meets all of these conditions.
	Unless []Condition `yaml:"unless" json:",omitempty"`

	pattern *regexp.Regexp
}

// Condition tests one field: whether it has a value (Set), has one of some codes (In), or has a value that is none of
// them (NotIn).
type Condition struct {
	Field string   `yaml:"field"`
	Set   *bool    `yaml:"set"`
	In    []string `yaml:"in"`
	NotIn []string `yaml:"not_in"`
}

// Flag is a warning on a record: the check that it fails, and the fields concerned.
type Flag struct {
	Check   string
	Message node.Text
	Fields  []string
	// Advisory marks a warning about what the citizen said. It may be true all the same, so it holds nothing up.
	Advisory bool
}

// Flags returns a record's warnings: its failed checks of severity flag, and any change since it was signed. values is
// the whole record as it is shown.
func (c *Collection) Flags(values map[string]any) []Flag {
	return append(c.failing(SeverityFlag, values), c.SignatureFlags(values)...)
}

// Violations returns what no single save leaves behind: the failed checks of severity refuse and, from among a record's
// flags, a change that should have sent it back for signature.
func (c *Collection) Violations(values map[string]any, flags []Flag) []Flag {
	found := c.failing(SeverityRefuse, values)
	if i := slices.IndexFunc(flags, func(f Flag) bool { return f.Check == checkChangedAfterSigning }); i >= 0 {
		found = append(found, flags[i])
	}
	return found
}

// Validate returns the errors that prevent a save. When creating, values is the whole record, and required fields must
// be present unless they are generated. When editing, an absent key means an unchanged field, so pass the merged values
// if checks of severity refuse are to see the whole record.
func (c *Collection) Validate(values map[string]any, creating bool) []node.FieldError {
	var out []node.FieldError
	for _, f := range c.Fields {
		if !f.Required || f.Generated != "" {
			continue
		}
		if v, given := values[f.Name]; v == nil && (given || creating) {
			out = append(out, *f.fault("bắt buộc; hãy điền vào", "required; fill it in"))
		}
	}
	for _, flag := range c.failing(SeverityRefuse, values) {
		for _, name := range flag.Fields {
			out = append(out, node.FieldError{Field: name, Message: flag.Message})
		}
	}
	return out
}

func (c *Collection) failing(severity string, values map[string]any) []Flag {
	var out []Flag
	for i := range c.Checks {
		k := &c.Checks[i]
		switch {
		case k.Severity != severity || k.exempts(values):
		case len(k.Each) > 0:
			out = append(out, c.failingEach(k, values)...)
		case !c.holds(k, values):
			out = append(out, Flag{Check: k.ID, Message: k.Message, Fields: k.Fields(), Advisory: k.Advisory})
		}
	}
	return out
}

func (k *Check) exempts(values map[string]any) bool {
	return len(k.Unless) > 0 && !slices.ContainsFunc(k.Unless, func(q Condition) bool { return !q.met(values) })
}

// failingEach returns a flag for each field in k.Each that fails check k. Its message begins with the field's label.
func (c *Collection) failingEach(k *Check, values map[string]any) (flags []Flag) {
	for _, name := range k.Each {
		if k.NotAfter != "" && c.inOrder(name, k.NotAfter, 0, values) || k.NotAfter == "" && k.matches(values[name]) {
			continue
		}
		label := c.byName[name].Label
		message := node.Text{VI: label.VI + " " + k.Message.VI, EN: label.EN + " " + k.Message.EN}
		flags = append(flags, Flag{Check: k.ID, Message: message, Fields: []string{name}, Advisory: k.Advisory})
	}
	return flags
}

func (k *Check) matches(value any) bool {
	if value == nil {
		return true
	}
	text := fmt.Sprint(value)
	return k.pattern.MatchString(text) || IsNone(text)
}

func (c *Collection) resolveChecks() {
	for i := range c.Checks {
		if k := &c.Checks[i]; k.Matches != "" {
			k.pattern, _ = regexp.Compile("^(?:" + k.Matches + ")$") // verifying reports a bad one
		}
	}
}

// Fields are the fields that the check looks at.
func (k *Check) Fields() []string {
	switch {
	case k.NotAfter != "":
		return append(slices.Clone(k.Each), k.NotAfter)
	case len(k.Each) > 0:
		return slices.Clone(k.Each)
	case len(k.Order) > 0:
		return slices.Clone(k.Order)
	}
	return slices.Compact([]string{k.When.Field, k.Then.Field})
}

func (c *Collection) holds(k *Check, values map[string]any) bool {
	if len(k.Order) > 0 {
		return k.When != nil && !k.When.met(values) || c.inOrder(k.Order[0], k.Order[1], k.Years, values)
	}
	return !k.When.met(values) || k.Then.met(values)
}

// inOrder reports whether field a plus some years is not after field b. It compares by the office's days: a date
// without an hour is after a moment only if all of its day is. A year alone stands for its first day.
func (c *Collection) inOrder(a, b string, years int, values map[string]any) bool {
	if from, clock := values[a].(string); clock && c.isClock(a) {
		to, given := values[b].(string)
		return !given || from <= to // both are hh:mm
	}
	first, _ := c.span(a, values)
	if year, ok := values[c.yearOf(a)].(int64); ok && first == nil {
		first = new(time.Date(int(year), time.January, 1, 0, 0, 0, 0, c.office).UnixMilli())
	}
	if first == nil {
		return true
	}
	_, last := c.span(b, values)
	return last == nil || time.UnixMilli(*first).In(c.office).AddDate(years, 0, 0).UnixMilli() <= *last
}

func (c *Collection) isClock(name string) bool {
	return slices.ContainsFunc(c.Fields, func(f *Field) bool { return f.Name == name && f.Form == FormTime })
}

func (q *Condition) met(values map[string]any) bool {
	v := values[q.Field]
	switch {
	case q.Set != nil:
		return (v != nil) == *q.Set
	case len(q.In) > 0:
		return v != nil && q.names(q.In, v)
	}
	return v != nil && !q.names(q.NotIn, v)
}

// names reports whether the value, or an item of a list, is one of the codes.
func (q *Condition) names(codes []string, v any) bool {
	switch v := v.(type) {
	case string:
		return slices.Contains(codes, v)
	case []string:
		return slices.ContainsFunc(v, func(s string) bool { return slices.Contains(codes, s) })
	}
	return false
}
