package schema

import (
	"reflect"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
)

// KeeperNumbering is the KeptBy value of the series of consecutive numbers, and of the fields that tie a record to its
// series.
const KeeperNumbering = "numbering"

// KeeperDispatch is the KeptBy value of what the program writes about documents that travel between offices.
const KeeperDispatch = "dispatch"

// LayoutParty is the Layout of a pack whose documents have the Party's letterhead, and numbers such as 47-KH/ĐU.
const LayoutParty = "party"

// Numbering names the fields of a register whose records get consecutive numbers, counted by the year.
type Numbering struct {
	Number string `yaml:"number"` // the number as it is printed, with the symbol if there is one
	Date   string `yaml:"date"`   // the day that the number belongs to
	Asked  string `yaml:"asked"`  // since when the record has waited for its number
	Series string `yaml:"series"` // the series and year that gave the number; empty for one that was typed

	Kind   string `yaml:"kind"`   // the code by which the register may have several series; optional
	Symbol string `yaml:"symbol"` // what follows the number; optional
	// Waits is the status in which a record waits for its number and its date, and Then the one that it gets with them.
	// Without them, a record asks for its number when it is created.
	Waits string `yaml:"waits"`
	Then  string `yaml:"then"`
	// Sender is filled in a record that the province has delivered. Such a record gets its numbers only when an officer
	// registers it, which Entered notes. Both are optional.
	Sender  string `yaml:"sender"`
	Entered string `yaml:"entered"`
}

// Frozen says when the records of a register can't be changed any more.
type Frozen struct {
	Statuses []string `yaml:"statuses"`
	Except   []string `yaml:"except"` // the fields that can still be changed
}

// IsFrozen reports whether a record has a frozen status, or a consecutive number in a register that has such statuses.
func (c *Collection) IsFrozen(values map[string]any) bool {
	if c.Frozen == nil {
		return false
	}
	status, _ := values[c.StatusField].(string)
	return slices.Contains(c.Frozen.Statuses, status) || c.ConsecutiveNumber(values) != ""
}

// RefuseFrozen returns an error if the values change what is frozen in a stored record. Files may be added but not
// removed, the fields in conflicts may be settled, and a record without a number may get one. The status is left to the
// moves.
func (c *Collection) RefuseFrozen(stored, values map[string]any, conflicts []string) error {
	if !c.IsFrozen(stored) {
		return nil
	}
	open := slices.Concat(c.Frozen.Except, conflicts, []string{c.StatusField})
	if c.Numbering != nil && c.ConsecutiveNumber(stored) == "" {
		open = append(open, c.Numbering.Number, c.Numbering.Date)
	}
	for _, f := range c.Fields {
		value, given := values[f.Name]
		changed := given && f.KeptBy == "" && !reflect.DeepEqual(value, stored[f.Name])
		if f.Type == Files && given {
			had, _ := stored[f.Name].([]string)
			has, _ := value.([]string)
			changed = slices.ContainsFunc(had, func(file string) bool { return !slices.Contains(has, file) })
		}
		if changed && !slices.Contains(open, f.Name) {
			return node.Errorf(node.Conflict,
				"Văn bản đã ký nên không sửa được “%[1]s”. Hãy trả lại để sửa; "+
					"nếu đã ban hành thì soạn văn bản thay thế.",
				"the document is signed, so “%[2]s” can't be changed; send it back, or replace it if it was issued",
				f.Label.VI, f.Label.EN)
		}
	}
	return nil
}

// ConsecutiveNumber returns a record's consecutive number as it is printed, or "".
func (c *Collection) ConsecutiveNumber(values map[string]any) string {
	if c.Numbering == nil {
		return ""
	}
	number, _ := values[c.Numbering.Number].(string)
	return number
}

// BeginsWithNumber reports whether a typed document number begins with a number above zero, as "05a/QĐ-UBND" does.
func BeginsWithNumber(typed string) bool {
	rest := strings.TrimLeft(typed, "0")
	return rest != "" && '1' <= rest[0] && rest[0] <= '9'
}

func (v *verifier) numbering(key string, c *Collection, fields map[string]*Field) {
	n := c.Numbering
	if n == nil {
		return
	}
	v.named(fields, n.Number, key+".number", Text)
	v.named(fields, n.Date, key+".date", Date, Datetime)
	v.optional(fields, n.Kind, key+".kind", Code)
	v.optional(fields, n.Symbol, key+".symbol", Text)
	asked, series := fields[n.Asked], fields[n.Series]
	v.want(asked != nil && asked.Type == Datetime && asked.KeptBy == KeeperNumbering, key+".asked",
		"want a datetime field with kept_by: %s", KeeperNumbering)
	v.want(series != nil && series.Type == Text && series.KeptBy == KeeperNumbering, key+".series",
		"want a text field with kept_by: %s", KeeperNumbering)
	if n.Sender != "" || n.Entered != "" {
		v.named(fields, n.Sender, key+".sender", Text)
		v.named(fields, n.Entered, key+".entered", Datetime)
		v.named(fields, n.Date, key+".date", Datetime)
		v.want(c.KPI != nil, key+".sender", "only kpi says which status returns a record; add it")
	}
	if n.Waits != "" || n.Then != "" {
		v.statuses(key+".waits", c, fields, []string{n.Waits, n.Then})
		v.named(fields, n.Date, key+".date", Date)
	}
}

func (v *verifier) frozen(key string, c *Collection, fields map[string]*Field) {
	if c.Frozen == nil {
		return
	}
	v.want(len(c.Frozen.Statuses) > 0, key+".statuses", "name the statuses in which a record is frozen")
	v.statuses(key+".statuses", c, fields, c.Frozen.Statuses)
	for _, name := range c.Frozen.Except {
		v.named(fields, name, key+".except")
	}
}
