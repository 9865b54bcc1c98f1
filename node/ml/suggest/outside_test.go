//go:build outside

package suggest_test

import (
	"bytes"
	"encoding/json"
	"os"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/ml/petition"
	"github.com/vungxa/vungxa/node/ml/suggest"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/packs/procedures"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// realText is a real question or petition. These are only for measuring, so the tests print counts and never a text.
type realText struct {
	Question, Text string
	Codes, Topics  []string // any of them is right
}

func realTexts(t *testing.T, name string) (all []realText) {
	for line := range bytes.Lines(testkit.Must(os.ReadFile("../../../../shared/data/real-words/" + name + ".jsonl"))) {
		var one realText
		testkit.Check(t, json.Unmarshal(line, &one))
		all = append(all, one)
	}
	if len(all) == 0 {
		t.Fatalf("%s is empty", name)
	}
	return all
}

func TestRealQuestionsFindTheirProcedures(t *testing.T) {
	o, list := newOffice(t), testkit.Must(procedures.All())
	desk := &reception.Desk{Engine: o.box, Pack: func() *schema.Pack { return o.pack }, Now: o.Now}
	for name, leastPercent := range map[string]int{"portal": 80, "readers": 80, "portal-elsewhere": 0} {
		all := realTexts(t, name)
		var first, offered, preselected, wrong int
		for _, q := range all {
			found := testkit.Must(desk.Procedures(q.Question, 3))
			at := slices.IndexFunc(found, func(a reception.Asked) bool {
				return slices.ContainsFunc(q.Codes, func(code string) bool { return list.Current(code) == a.Code })
			})
			sure := len(found) > 0 && !found[0].Unsure
			first, offered = first+count(at == 0), offered+count(at >= 0)
			preselected, wrong = preselected+count(sure), wrong+count(sure && at != 0)
		}
		t.Logf("%s: of %d, %d come first and %d among three; %d are preselected, %d of them wrongly",
			name, len(all), first, offered, preselected, wrong)
		if 100*offered < leastPercent*len(all) || 20*wrong > len(all) {
			t.Errorf("%s: want %d %% among three, and at most 5 %% wrongly preselected", name, leastPercent)
		}
	}
}

// The labels have only the first twelve topics, so a later topic agrees with those that it was split from.
func TestRealPetitionsGetTheSameTopicsWhateverTheOfficeHolds(t *testing.T) {
	o, all := newOffice(t), realTexts(t, "petitions")
	former := map[string][]string{
		"irrigation": {"water", "other"}, "land": {"building", "other"}, "benefits": {"health", "other"},
		"farming": {"other"},
	}
	topicOf := func(p realText, self crdt.RecordID) string {
		values := map[string]any{"NoiDung": p.Text}
		return testkit.Must(suggest.Sort(t.Context(), o.box, o.pack, o.petitions, self, values, o.Now())).Topic.Value
	}
	var alone []string
	var agreeing, later, other, labelledOther int
	for _, p := range all {
		got := topicOf(p, crdt.RecordID{})
		alone = append(alone, got)
		agreeing += count(slices.ContainsFunc(p.Topics, func(label string) bool {
			return petition.Code(label) == got || slices.Contains(former[got], petition.Code(label))
		}))
		later, other = later+count(former[got] != nil), other+count(got == "other")
		labelledOther += count(p.Topics[0] == "other")
	}
	t.Logf("of %d, %d agree with their labels; %d get a later topic; %d get \"other\", and %d are labelled so",
		len(all), agreeing, later, other, labelledOther)
	if 100*agreeing < 60*len(all) {
		t.Error("want at least 60 % to agree")
	}
	var ids []crdt.RecordID
	for _, p := range all {
		ids = append(ids, o.report(nil, map[string]any{"NoiDung": p.Text, "LinhVuc": petition.Code(p.Topics[0])}))
	}
	for i, p := range all {
		testkit.Equal(t, "the topic beside the other petitions", topicOf(p, ids[i]), alone[i])
	}
}

func count(is bool) int {
	if is {
		return 1
	}
	return 0
}
