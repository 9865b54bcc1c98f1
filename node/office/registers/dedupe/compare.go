package dedupe

import (
	"reflect"

	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// differences returns the values of the form that one copy has and the other hasn't.
func (r *register) differences(own, other twin) map[string]any {
	values := map[string]any{}
	for _, f := range r.Fields {
		value := own.Values[f.Name]
		isShown := f.KeptBy == "" && f.Link == nil && (r.Clock == nil || f.Name != r.Clock.Steps)
		if isShown && value != nil && !reflect.DeepEqual(value, other.Values[f.Name]) {
			values[f.Name] = f.Present(value)
		}
	}
	return values
}

// isWorkedOn reports whether a copy was assigned, extended or moved on. One that was given up has no work to lose.
func (r *register) isWorkedOn(t twin) bool {
	if _, dropped := r.Dropped(t.Values); dropped || len(r.Moves) == 0 {
		return false
	}
	status := fields.Text(r.StatusField).Get(t.Values)
	hasMoved := status != "" && status != r.Starts && !r.IsPrepared(t.Values)
	return hasMoved || r.isAssignedOrExtended(t)
}

func (r *register) isAssignedOrExtended(t twin) bool {
	return t.Values[r.AssignedField] != nil || r.ExtendedAt(t.Values) != nil
}

// sharesPortalCode reports whether both records exist and have one portal code.
func (r *register) sharesPortalCode(p pair) bool {
	key, _ := r.sharedKey(p)
	return key.Kind == naturalkey.Official && !p[0].deleted && !p[1].deleted
}

// personsDiffer compares the identity numbers if both records have one, and otherwise the names and dates of birth.
func (r *register) personsDiffer(p pair) bool {
	if r.Person == nil {
		return false
	}
	for _, name := range []string{r.Person.Number, r.Person.Name, r.Person.Born} {
		key := naturalkey.Key{Same: schema.Same{Fields: []string{name}}}
		a, b := key.Value(r.Collection, p[0].Values), key.Value(r.Collection, p[1].Values)
		if a != "" && b != "" && (a != b || name == r.Person.Number && schema.Number(a) != "") {
			return a != b
		}
	}
	return false
}
