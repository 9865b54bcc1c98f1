package portal_test

import (
	"reflect"
	"testing"

	"github.com/vungxa/vungxa/node/office/dossiers/portal"
	"github.com/vungxa/vungxa/node/records/schema"
)

func TestStatusFromAListDoesNotGetTodaysDate(t *testing.T) {
	c := &schema.Collection{StatusField: "Status", Moves: []*schema.Move{{To: "done", Sets: []string{"DoneAt"}}}}
	type values = map[string]any
	for name, test := range map[string]struct{ stored, taken, want values }{
		"nobody knows the date": {nil, values{"Status": "done"}, values{"Status": "done", "DoneAt": nil}},
		"the list has the date": {nil, values{"Status": "done", "DoneAt": 5}, values{"Status": "done", "DoneAt": 5}},
		"the record has it":     {values{"DoneAt": 3}, values{"Status": "done"}, values{"Status": "done"}},
		"another status":        {nil, values{"Status": "open"}, values{"Status": "open"}},
		"a status of no use":    {nil, values{"Status": []any{1}}, values{"Status": []any{1}}},
	} {
		if got := portal.ValuesToSave(c, test.stored, test.taken); !reflect.DeepEqual(got, test.want) {
			t.Errorf("%s: got %v, want %v", name, got, test.want)
		}
	}
}
