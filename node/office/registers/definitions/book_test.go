package definitions

import (
	"bytes"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func house(owner string, people int64, moved bool) map[string]any {
	return map[string]any{
		"tinh_chu_ho": owner, "tinh_so_nguoi": people, "tinh_nguy_co": "tinh_rat_cao", "tinh_da_di_doi": moved,
	}
}

func TestTheRecordsAgreeWithThePack(t *testing.T) {
	pack := testkit.Pack(t)
	testkit.Check(t, errors.Join(versionRecords.Check(pack), copyRecords.Check(pack), reportRecords.Check(pack)))
}

func TestADraftIsSavedWithMistakesButNotSent(t *testing.T) {
	t.Parallel()
	p, d := newProvince(t), landslides()
	d.Fields[4].Choices = nil
	err := p.trySend(d)
	testkit.Refused(t, "sending", err, node.Invalid)
	equal(t, "it names the field", strings.Contains(err.Error(), "Nguy cơ: Add at least one choice"), true)
	equal(t, "a draft reopens the node", p.adopt(), false)

	d = p.draft(houses)
	d.Label = "Tên khác"
	_, err = p.SaveDraft(t.Context(), "hoa", d, "what she saw yesterday")
	testkit.Refused(t, "a stale save", err, node.Conflict)
	testkit.Refused(t, "a stale send", p.Send(t.Context(), "hoa", houses, Sending{}), node.Conflict)
	testkit.Refused(t, "another province's commune", p.trySend(d, "99999"), node.Invalid)

	testkit.Check(t, p.DiscardDraft(t.Context(), "long", houses))
	_, err = p.Detail(houses)
	testkit.Refused(t, "after discarding", err, node.NotFound)
}

func TestTheProvinceSeesWhoHasWhichVersion(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	a, b := p.box(codes[0]), p.box(codes[1])
	p.FailAfter(3) // the draft, the version, and one of two communes
	equal(t, "an interrupted sending", p.trySend(landslides(), codes[0], codes[1]), testkit.ErrInterrupted)
	p.publishTo(p.draft(houses), codes[0], codes[1])
	equal(t, "sent", p.standing(houses), [][2]any{{Waiting, 0}, {Waiting, 0}, {"", 0}})

	p.contact(a)
	p.world.Sync(p.Node, b.Node) // An older program signs for the version, and doesn't report.
	equal(t, "after a contact", p.standing(houses), [][2]any{{Using, 1}, {TooOld, 0}, {"", 0}})
	equal(t, "for the waves", value(p.Outcomes(houses+"/1")),
		map[string]downlink.Outcome{codes[0]: {InUse: true}, codes[1]: {}, codes[2]: {}})
	tooOld := func() int { return len(value(p.TooOld(value(p.Communes())))) }
	equal(t, "machines that are too old", tooOld(), 1)
	p.contact(b)
	equal(t, "machines that are too old, after the update", tooOld(), 0)
	equal(t, "nothing new reopens the node", b.adopt(), false)

	id := a.Create(houses, house("Giàng A Mẫu", 5, false))
	testkit.Check(t, p.Retire(t.Context(), "long", houses, true))
	p.contact(a)
	equal(t, "retired", p.standing(houses), [][2]any{{Using, 2}, {Waiting, 1}, {"", 0}})
	equal(t, "versions in the audit log", len(p.All(audit.Collection)), 2)
	a.Edit(houses, id, map[string]any{"tinh_da_di_doi": true})
	another := engine.Change{Collection: houses, Values: house("Lý A Mẫu", 1, false)}
	_, err := a.Save(t.Context(), engine.Save{Officer: "lan", Class: crdt.ClassRecords, Changes: []engine.Change{another}})
	testkit.Refused(t, "a new record in a retired register", err, node.Forbidden)
}

func TestRecordsWaitForTheirDefinitionAndAreThenCounted(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	box, laptop := p.box(codes[0]), p.box(codes[0])
	p.publishTo(landslides())
	p.contact(box)
	box.Create(houses, house("Giàng A Mẫu", 5, false))
	box.Create(houses, house("Lý A Mẫu", 3, true))
	p.world.Push(box.Node, laptop.Node)
	equal(t, "waiting", value(laptop.loader.Pending()).Waiting, []Unknown{{houses, true, 2}})

	laptop.adopt()
	equal(t, "waiting afterwards", value(laptop.loader.Pending()).Waiting, []Unknown{})
	laptop.verify()
	equal(t, "found", laptop.found(engine.Query{Text: "giang"}), 1)
	for label, want := range map[string]float64{
		"Số hộ": 2, "Số hộ: Rất cao": 2, "Số hộ: Cao": 0, "Người chưa di dời": 5, "Đã di dời": 50,
	} {
		equal(t, label, laptop.figure(houses, label), want)
	}
}

func TestAnUnusableVersionLeavesTheLastGoodOne(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	box := p.box(codes[0])
	p.publishTo(landslides())
	good := canonical(p.draft(houses))
	for i, bad := range []struct {
		old, replacement string
		state            State
		reason           string
	}{
		{`"label":`, `"colour":"red","label":`, TooOld, ""},
		{`"type":"multiline"`, `"type":"photo"`, TooOld, ""},
		{`"type":"integer"`, `"type":"money"`, Failed, "contradicts version 1"},
		{`"fields":[`, `"fields":[{"id":9,"name":"tinh_chu_ho","label":"x","type":"name","personal":true},`, Failed,
			"two fields are called"},
		{`{`, `[`, Failed, "read version"},
	} {
		content := value(compress(bytes.Replace(good, []byte(bad.old), []byte(bad.replacement), 1)))
		testkit.Check(t, p.post(t.Context(), "long", version{Register: houses, Number: 2 + i, Content: content}, codes[:1]))
		p.contact(box)
		row := value(value(p.survey()).deliveries(houses))[0]
		equal(t, bad.replacement, []any{row.State, row.Using}, []any{bad.state, 1})
		if got := row.Machines[0].Reason; !strings.Contains(got, bad.reason) {
			t.Errorf("%s: the province hears %q", bad.replacement, got)
		}
		equal(t, "the office's notice", value(box.loader.Pending()).Unusable,
			[]Unusable{{houses, "", 2 + i, 1, bad.state == TooOld}})
		box.Create(houses, house("Giàng A Mẫu", 5, false))
	}
}

func TestAVersionThatAnOfficeSignedIsIgnored(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	box, impostor := p.box(codes[0]), &machine{Node: p.world.Impostor(codes[0])}
	forged := value(encode(completed(landslides()), 1))
	testkit.Check(t, p.bookOf(impostor).post(t.Context(), "long", forged, codes[:1]))
	p.world.Push(impostor.Node, box.Node)
	p.world.Push(box.Node, p.Node)
	equal(t, "it has arrived", len(p.All(Copies)), 1)
	equal(t, "the office or the province adopts it", box.adopt() || p.adopt(), false)
}

func TestARestoredProvinceGetsItsVersionsBackFromACommune(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	box := p.box(codes[0])
	p.publishTo(landslides())
	p.contact(box)
	restored := &machine{Node: p.world.Province(codes...), t: t}
	p.world.Push(box.Node, restored.Node)
	detail := value(p.bookOf(restored).Detail(houses))
	equal(t, "the version", []any{detail.Version, detail.Changed}, []any{1, false})
}

// grown returns a register with one more field and one more choice, whose numbers are the same for any label.
func grown(d Definition, label string) Definition {
	d.Fields[4].Choices = append(d.Fields[4].Choices, Choice{ID: len(d.Fields[4].Choices) + 1, Label: label})
	d.Fields = append(d.Fields, Field{ID: len(d.Fields) + 1, Label: label, Type: Integer})
	return d
}

func TestARestoredProvinceThatGivesANumberAgainReinterpretsNothing(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	box := p.box(codes[0])
	p.publishTo(landslides(), codes[0])
	restore := p.Backup()
	p.open()
	p.publishTo(grown(p.draft(houses), "Trâu"), codes[0])
	p.contact(box)
	id := box.Create(houses, map[string]any{"tinh_chu_ho": "Lý A Mẫu", "tinh_trau": int64(3), "tinh_nguy_co": "tinh_trau"})

	p.world.Advance(time.Hour)
	p.machine.Node = restore()
	p.open()
	p.publishTo(grown(p.draft(houses), "Bò"), codes[0])
	p.contact(box)
	shown := func(m *machine) []any {
		v := value(m.Get(t.Context(), houses, id)).Values
		return []any{v["tinh_trau"], v["tinh_bo"], v["tinh_nguy_co"]}
	}
	equal(t, "at the office", shown(box), []any{3, nil, "tinh_trau"})
	equal(t, "at the province", shown(p.machine), []any{nil, nil, "tinh_trau"})
	told := value(p.Detail(houses)).Communes[0].Machines[0]
	equal(t, "the province hears of it", []any{told.State, strings.Contains(told.Reason, "“Trâu”")}, []any{Failed, true})

	p.publishTo(grown(p.draft(houses), "Trâu"), codes[0])
	p.contact(box)
	equal(t, "after adding them again", p.standing(houses)[0], [2]any{Using, 3})
	equal(t, "at the province", shown(p.machine), []any{3, nil, "tinh_trau"})
}

func TestADraftOrAFileDoesNotTakeOverTheNumberOfAFieldThatWasSent(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.publishTo(landslides(), codes[0])
	other := grown(p.draft(houses), "Bò")
	other.Counts[1].Field, other.Counts[1].Where = 8, []Condition{{5, IsOneOf, []int{3}}}
	other = completed(other)
	testkit.Check(t, p.trySend(grown(p.draft(houses), "Trâu"), codes[0]))

	testkit.Check(t, p.store(t.Context(), "long", value(encode(other, draftNumber)))) // as a backup has it
	file := &struct{ Body File }{File{YAML: string(Overlay(other, value(smallPack())))}}
	for _, d := range []Definition{p.draft(houses), value(p.readYAML(t.Context(), route.Caller{}, file)).Definition} {
		field, choice, count := d.Fields[7], d.Fields[4].Choices[2], d.Counts[1]
		equal(t, "the new ones", []any{field.ID, field.Name, choice.ID, choice.Code}, []any{9, "tinh_bo", 4, "tinh_bo"})
		equal(t, "what is counted", []any{count.Field, count.Where[0].Choices}, []any{9, []int{4}})
		testkit.Refused(t, "sending it without what was sent", p.trySend(d), node.Invalid)
	}
}

func TestWhoeverSeesFiguresLearnsWhichCommunesAreBehind(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	a, b := p.box(codes[0]), p.box(codes[1]) // The third commune hasn't joined.
	behind := func() (Laggards, error) { return p.behind(t.Context(), route.Caller{}, &byID{houses}) }
	p.saveDraft(landslides())
	_, err := behind()
	testkit.Refused(t, "a draft", err, node.NotFound)

	p.publishTo(p.draft(houses))
	p.contact(a)
	equal(t, "without the register", value(behind()).Communes, []Laggard{{Code: codes[1]}})
	p.publishTo(grown(p.draft(houses), "Trâu"))
	p.contact(b)
	equal(t, "with an old version", value(behind()).Communes, []Laggard{{Code: codes[0], Using: 1}})
	for _, r := range new(Book).Routes() {
		equal(t, r.Path+" needs only the right to figures", r.Right == schema.Figures, r.ID == "communes-behind")
	}
}

func TestAClerkSeesWhatSheImportsIntoARestrictedRegister(t *testing.T) {
	t.Parallel()
	p, d := newProvince(t), landslides()
	d.Restricted = true
	p.publishTo(d)
	box := p.box(codes[0])
	p.contact(box)
	c, _ := box.loader.Pack.Collection(houses)
	importAs := func(officer string, people int64) {
		sink := imports.EngineSink{Engine: box.Engine, Officer: officer, Collection: houses}
		sink.Complete = func(_ string, rows []engine.Row) error {
			imports.Job{Collection: c}.NameAuthor(officer, rows)
			return nil
		}
		value(sink.Upsert(t.Context(), []imports.Row{{Key: "1", Values: house("Giàng A Mẫu", people, false)}}))
	}
	importAs("lan", 5)
	importAs("hoa", 6) // Changing a record doesn't make somebody its author.
	stored := box.All(houses)[0].Values
	sees := func(name string) bool { return (&schema.Viewer{Names: []string{name}}).Sees(c, stored) }
	equal(t, "the people, and who sees them", []any{stored["tinh_so_nguoi"], sees("lan"), sees("hoa")},
		[]any{6, true, false})
}
