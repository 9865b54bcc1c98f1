package workspace

import (
	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/dossiers/slips"
	"github.com/vungxa/vungxa/node/office/dossiers/submit"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Said describes what one operation did to a record or field, for the record's history.
type Said struct {
	Field string `json:"field,omitempty" doc:"Absent: the record itself, or a field that this pack doesn't know."`
	What  string `json:"what" enum:"created,restored,deleted,written,added,removed,unread,erased,printed,attached,detached,submitted" doc:"submitted: a submission's state, which value is; unread: in a form of another pack; erased: by law; printed: a slip, whose title value is; attached, detached: a file, whose name it is."`
	Value any    `json:"value,omitempty" doc:"What was written; of a set, the item."`
}

// SaidOf returns the view model of a saved value.
func SaidOf(c *schema.Collection, v engine.Said) Said {
	out := Said{Field: v.Field}
	out.What, out.Value = whatOf(c, v)
	return out
}

// whatOf returns the kind of an operation and its value.
func whatOf(c *schema.Collection, v engine.Said) (what string, value any) {
	present, _ := v.Value.(bool)
	f, known := c.Field(v.Field)
	switch {
	case v.Erased:
		return "erased", nil
	case v.FieldID == crdt.FieldExistence && present && v.Again:
		return "restored", nil
	case v.FieldID == crdt.FieldExistence && present:
		return "created", nil
	case v.FieldID == crdt.FieldExistence:
		return "deleted", nil
	case v.Unread || !known:
		return "unread", nil
	case f.KeptBy == schema.KeeperSlips:
		return "printed", slipTitle(v.Value)
	case f.KeptBy == schema.KeeperReading:
		return "written", nil // The text is long, and the file itself shows it better.
	case f.KeptBy == submit.Keeper:
		return "submitted", submit.Step(v.Field, v.Value)
	case f.Type == schema.Files:
		item, _ := v.Elem.(string)
		file, _ := schema.ParseFile(item) // an unreadable item has no name
		return map[bool]string{true: "attached", false: "detached"}[present], file.Name
	case v.Elem != nil && present:
		return "added", v.Elem
	case v.Elem != nil:
		return "removed", v.Elem
	}
	return "written", f.Present(v.Value)
}

// slipTitle returns the Vietnamese title of the last slip in kept, the value of a record's field of slips, or nil.
func slipTitle(kept any) any {
	lines, _ := kept.([]string)
	if len(lines) == 0 {
		return nil
	}
	p, err := slips.Read(lines[len(lines)-1])
	if err != nil {
		return nil
	}
	return SlipOf(p).Title.VI
}
