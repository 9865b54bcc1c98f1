package lists

import (
	"bytes"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

const scope crdt.Scope = "c/00001"

var today = time.Date(2026, time.December, 26, 3, 0, 0, 0, time.UTC)

// office is a machine that imports lists.
type office struct {
	*testkit.Node
	*Service
	t *testing.T
}

func newOffice(t *testing.T, hamlets ...string) *office {
	return officeOn(t, testkit.NewWorld(t).Box("00001"), hamlets...)
}

func officeOn(t *testing.T, n *testkit.Node, hamlets ...string) *office {
	var items []schema.ListItem
	for _, name := range append([]string{"Thôn Đông", "Thôn Nà Ca"}, hamlets...) {
		item := schema.Item{Code: name, Label: node.Textf("%s", "%s", name)}
		items = append(items, schema.ListItem{List: schema.HamletList, Item: item})
	}
	withHamlets := testkit.Pack(t).WithItems(items)
	pack := func() *schema.Pack { return withHamlets }
	return &office{t: t, Node: n, Service: &Service{
		Env:        part.Env{Unfiltered: n.Engine, Pack: pack, Scope: scope, Now: func() time.Time { return today }},
		Duplicates: duplicates.New(n.Engine, pack),
	}}
}

// list returns the upload of a text in which bars divide the cells.
func list(date, text string) ListUpload {
	content := strings.ReplaceAll(strings.TrimSpace(text), "|", ";") + "\n"
	return ListUpload{Content: []byte(content), Source: "Công an xã", Choices: ListChoices{Date: date}}
}

func workbook(t *testing.T, write func(io.Writer) error) ListUpload {
	var content bytes.Buffer
	testkit.Check(t, write(&content))
	return ListUpload{Content: content.Bytes(), Source: "Công an xã", Choices: ListChoices{Date: "2026-12-01"}}
}

func (o *office) look(upload ListUpload) ListPreview {
	o.t.Helper()
	preview, err := o.Preview(o.t.Context(), upload)
	testkit.Check(o.t, err)
	return preview
}

// take imports a list to its end, as the page does, and returns its preview.
func (o *office) take(upload ListUpload) ListPreview {
	o.t.Helper()
	preview := o.look(upload)
	for upload.Expect = preview.Plan; ; upload.Expect = "" {
		progress, err := o.Import(o.t.Context(), "an", upload)
		testkit.Check(o.t, err)
		if progress.Remaining == 0 {
			return preview
		}
	}
}

// expect checks a preview's lines, each given as its outcome and the person's name.
func (o *office) expect(preview ListPreview, want ...string) {
	o.t.Helper()
	var got []string
	for _, line := range preview.Lines {
		got = append(got, strings.TrimSpace(line.Outcome+" "+line.Name))
	}
	if slices.Sort(got); !slices.Equal(got, slices.Sorted(slices.Values(want))) {
		o.t.Errorf("got %q, want %q; problem %v", got, want, preview.Problem)
	}
}

func (o *office) residents() (all []households.Resident) {
	testkit.Check(o.t, households.EachResident(o.Node, func(r households.Resident) { all = append(all, r) }))
	return all
}

func (o *office) resident(name string) households.Resident {
	o.t.Helper()
	found := slices.DeleteFunc(o.residents(), func(r households.Resident) bool { return r.Name != name })
	if len(found) != 1 {
		o.t.Fatalf("%d residents are named %s", len(found), name)
	}
	return found[0]
}

func (o *office) payments() (all []households.Payment) {
	err := o.Node.EachRecord(households.Payments, func(id households.ID, _ int64, v map[string]any) error {
		if p := households.PaymentOf(id, v); p.Name != "" {
			all = append(all, p)
		}
		return nil
	})
	testkit.Check(o.t, err)
	return all
}

// describe returns a sorted line for each resident, with her household's head.
func (o *office) describe() (lines []string) {
	heads := map[households.ID]string{}
	testkit.Check(o.t, households.EachHousehold(o.Node, func(h households.Household) { heads[h.ID] = h.Head }))
	for _, r := range o.residents() {
		lines = append(lines, describeResident(r, heads[r.Household]))
	}
	slices.Sort(lines)
	return lines
}

func describeResident(r households.Resident, head string) string {
	return fmt.Sprintf("%s|%s|%s|%s|%s|%s|%s", r.Name, r.Born, r.Sex, r.Number, r.Relation, head, r.Hamlet)
}
