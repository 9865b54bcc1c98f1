package fields_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/testkit"
)

var notices = fields.Declare[struct {
	fields.Collection
	Batch     fields.Text   `field:"Dot"`
	Kind      fields.Text   `field:"Loai"`
	Title     fields.Text   `field:"Ten"`
	Withdrawn fields.Flag   `field:"DaRut"`
	TakenMS   fields.Number `field:"NhanLuc"`
}]("rollout_news", "roadmap")

func TestCheckFindsEveryDisagreementWithThePack(t *testing.T) {
	pack := testkit.Pack(t)
	testkit.Check(t, notices.Check(pack))
	type wrong struct {
		fields.Collection
		Misspelt  fields.Text `field:"Dott"`
		Untagged  fields.Text
		WrongType fields.Number `field:"DaRut"`
		First     fields.Text   `field:"Ten"`
		Second    fields.Text   `field:"Ten"`
	}
	got := fmt.Sprint(fields.Declare[wrong]("rollout_news", "asks").Check(pack))
	for _, want := range []string{`no field "Dott"`, `no field ""`, "DaRut has the type bool", "twice", "kept by"} {
		if !strings.Contains(got, want) {
			t.Errorf("%q is missing from:\n%s", want, got)
		}
	}
	if fields.Declare[wrong]("no_such", "").Check(pack) == nil {
		t.Error("an unknown collection passed the check")
	}
}

func TestEmptyTextsAndListsClearAFieldButZeroAndFalseAreValues(t *testing.T) {
	list := fields.List("items")
	values := fields.Values(
		notices.Title.Set(""), list.Set([]string{}), notices.TakenMS.Set(0), notices.Withdrawn.Set(false))
	has := []bool{notices.Title.Has(values), list.Has(values), notices.TakenMS.Has(values),
		notices.Withdrawn.Has(values)}
	testkit.Equal(t, "fields with a value", has, "[false false true true]")
	testkit.Equal(t, "fields written", len(values), 4)
}

func TestParseCleansTextAndNamesABadFieldByItsLabel(t *testing.T) {
	pack := testkit.Pack(t)
	parsed := testkit.Must(notices.Parse(pack, notices.Title.Set(" Ho\u0300a "), notices.TakenMS.Set(5)))
	testkit.Equal(t, "parsed", fields.Values(parsed...), "map[NhanLuc:5 Ten:Hòa]")

	_, err := notices.Parse(pack, notices.Title.Set(strings.Repeat("a", 301)))
	testkit.Refused(t, "a long title", err, node.Invalid)
	c, _ := pack.Collection("rollout_news")
	if f, _ := c.Field("Ten"); !strings.HasPrefix(node.Reason(err).VI, f.Label.VI+": ") {
		t.Errorf("the error doesn't begin with the field's label: %v", err)
	}
}

func TestLookupTellsZeroFromAMissingValueOrOneOfAnotherType(t *testing.T) {
	values := map[string]any{"zero": int64(0), "text": "7"}
	for name, want := range map[fields.Number]bool{"zero": true, "text": false, "missing": false} {
		n, found := name.Lookup(values)
		testkit.Equal(t, name.Name(), []any{n, name.Get(values), found}, []any{0, 0, want})
	}
}
