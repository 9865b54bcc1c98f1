package privacy

import (
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// These tests are about fields that become personal after a pack has been released.

const packFolder = "../packs/commune"

// packOfTheRecipe returns the commune's pack after the steps by which the manual gives letters an e-mail address.
func packOfTheRecipe(t *testing.T) *schema.Pack {
	manual := string(testkit.Must(os.ReadFile("../../docs/extending.md")))
	blocks := regexp.MustCompile("```yaml\n *(.*)\n").FindAllStringSubmatch(manual, -1)
	if len(blocks) != 2 {
		t.Fatalf("the manual has %d blocks of YAML, want the field and its classification", len(blocks))
	}
	shipped, _ := testkit.Pack(t).Collection("letters")
	if _, followed := shipped.Field("Email"); followed {
		return testkit.Pack(t)
	}
	dir := t.TempDir()
	check(t, os.CopyFS(dir, os.DirFS(packFolder)))
	file := filepath.Join(dir, "34-letters.yaml")
	letters := string(testkit.Must(os.ReadFile(file)))
	letters = strings.Replace(letters, "\n    fields:\n", "\n    fields:\n      "+blocks[0][1]+"\n", 1)
	letters = strings.Replace(letters, "fields: [NguoiGui, ", "fields: [Email, NguoiGui, ", 1)
	letters = regexp.MustCompile(`(?m)^    person: .*$`).ReplaceAllLiteralString(letters, "    "+blocks[1][1])
	check(t, os.WriteFile(file, []byte(letters), 0o600))
	pack, err := schema.Load(os.DirFS(dir))
	if err != nil {
		t.Fatalf("change the example of a field in docs/extending.md, which no longer fits the letters: %v", err)
	}
	return pack
}

func TestTheManualsEmailAddressIsErasedAndNoLongerFound(t *testing.T) {
	o, pack := newOffice(t), packOfTheRecipe(t)
	o.reopen(pack)
	letters, _ := pack.Collection("letters")
	if left := letters.UnclassifiedTexts(); len(left) > 0 {
		t.Errorf("the recipe doesn't classify %s", left[0].Name)
	}
	const address = "lothimau@example.org"
	ref := o.add(letters.ID, withRequired(pack, letters, map[string]any{
		"NguoiGui": name, "Email": address, letters.StatusField: letters.KPI.Closed[0],
	}))
	found := func() int {
		query := engine.Query{Collection: letters.ID, Text: address, Limit: 10}
		return testkit.Must(o.box.Search(t.Context(), query)).Total
	}
	if got := found(); got != 1 {
		t.Fatalf("before the erasure the address finds %d letters, want 1", got)
	}
	check(t, o.erase("theo đơn", ref))
	if got := o.record(ref).Values["Email"]; got != nil {
		t.Errorf("the letter still has the address %v", got)
	}
	if got := found(); got != 0 {
		t.Errorf("after the erasure the address finds %d letters", got)
	}
}

// personalAfter120 are the fields that 1.2.0 has, but doesn't count as personal.
var personalAfter120 = map[string]string{"dossiers": "ThanhPhanHoSo", "tasks": "CoQuan", "meetings": "DiaDiem"}

func packOf120() *schema.Pack {
	pack := testkit.Must(schema.Load(os.DirFS(packFolder)))
	for id, field := range personalAfter120 {
		c, _ := pack.Collection(id)
		c.Privacy.Personal = slices.DeleteFunc(c.Privacy.Personal, func(name string) bool { return name == field })
	}
	return pack
}

func TestAnOlderReleasesOrderKeepsItsMeaningAndTheRestCanBeErased(t *testing.T) {
	for id, field := range personalAfter120 {
		t.Run(id, func(t *testing.T) {
			o, older, newer := newOffice(t), packOf120(), testkit.Pack(t)
			behind := o.Laptop("00001")
			behind.RestartWith(older)
			o.reopen(older)
			c, _ := older.Collection(id)
			var text any = "Nhà bà " + name
			if f, _ := c.Field(field); f.Type == schema.List {
				text = []string{"Giấy khai sinh của bà " + name}
			}
			filled := o.add(id, withRequired(older, c, map[string]any{field: text}))
			empty := o.add(id, withRequired(older, c, nil))
			want := func(when string, value any, requests int) {
				t.Helper()
				o.Sync(o.box, behind)
				check(t, o.cfg.Erasures.Apply(t.Context()))
				check(t, o.eraserOf(behind, older).Apply(t.Context()))
				here, there := o.record(filled), testkit.Must(behind.GetHeld(c, o.record(filled).ID))
				if !reflect.DeepEqual(here.Values[field], value) || !here.erased() {
					t.Errorf("%s: %s is %v, want %v in an erased record", when, field, here.Values[field], value)
				}
				if !reflect.DeepEqual(here.Values, there.Values) || !slices.Equal(here.Erased, there.Erased) {
					t.Errorf("%s: the older release has %v, and this one %v", when, there.Values, here.Values)
				}
				if got := len(testkit.Must(o.Requests())); got != requests {
					t.Errorf("%s: %d requests wait, want %d", when, got, requests)
				}
			}
			check(t, o.request(t.Context(), admin, []string{filled, empty}))
			check(t, o.erase("theo đơn", filled, empty))
			o.reopen(newer)
			want("after the update", text, 0)
			refused(t, "erasing a record again that has nothing left", o.erase("theo đơn", empty), node.Conflict)

			o.Advance(time.Hour)
			check(t, o.request(t.Context(), admin, []string{filled}))
			want("after a new request", text, 1)
			check(t, o.erase("theo đơn", filled))
			want("after a new order", nil, 0)
		})
	}
}

func TestWhatAnOlderOrderHasLeftInTheHistoryCanBeErased(t *testing.T) {
	o, older := newOffice(t), packOf120()
	o.reopen(older)
	c, _ := older.Collection("meetings")
	place, _ := c.Field(personalAfter120[c.ID])
	ref := o.add(c.ID, withRequired(older, c, map[string]any{place.Name: "Nhà bà " + name}))
	id := o.record(ref).ID
	emptied := engine.Change{Collection: c.ID, Record: &id, Values: map[string]any{place.Name: nil}}
	testkit.Must(o.box.Save(t.Context(), engine.Save{Officer: admin.ID, Changes: []engine.Change{emptied}}))
	check(t, o.erase("theo đơn", ref))

	o.reopen(testkit.Pack(t))
	check(t, o.erase("theo đơn", ref))
	if left := testkit.Must(o.box.EverWritten(c.ID, id))[place.ID]; len(left) > 0 {
		t.Errorf("the history still has the place %q", left)
	}
	refused(t, "a third order", o.erase("theo đơn", ref), node.Conflict)
}
