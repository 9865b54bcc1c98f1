package portal

import (
	"reflect"
	"testing"

	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/records/engine"
)

func TestASharedRowKeepsOnlyTheStoredValuesThatDiffer(t *testing.T) {
	row := imports.Row{Values: map[string]any{
		"same": "a", "same list": []string{"a"}, "changed": int64(1), "only listed": "b",
	}}
	stored := map[string]any{"same": "a", "same list": []string{"a"}, "changed": int64(2), "only stored": []string{"c"}}
	s := share(row, &engine.View{Values: stored})
	if got := s.stored(); !reflect.DeepEqual(got, stored) {
		t.Errorf("got %v; want %v", got, stored)
	}
	if len(s.others) != 3 || len(row.Values) != 4 || row.Values["changed"] != int64(1) {
		t.Errorf("it keeps %v beside the row %v; want the three that differ, and the row as it was", s.others, row.Values)
	}
}
