package scores

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func (m *machine) firstStatement() crdt.RecordID {
	return testkit.Must(storedSteps.Where(m.node, func(r engine.Placed) bool { return IsStatement(r.Values) }))[0].ID
}

// erase does to a statement what a citizen's erasure does.
func (m *machine) erase(id crdt.RecordID) {
	testkit.Check(m.t, ReplaceStatement(m.t.Context(), m.node.Engine, "minh", id))
	m.order(id)
}

func (m *machine) order(id crdt.RecordID) {
	eraser := erasures.New(erasures.Config{Env: part.Env{Unfiltered: m.node.Engine, Now: m.Now}, LoadedPack: m.Pack()})
	testkit.Must(eraser.Order(m.t.Context(), erasures.Request{Officer: "minh", Targets: []erasures.Target{
		{Collection: StepsCollection, Record: id, Fields: []string{ContentField}},
	}}))
}

func TestErasingAStatementKeepsAConfirmedSheetAsItIs(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(20)
	m.take("lan", "lan", stating("DC.05", 2))
	line := m.sheet("lan").Lines[0].Key
	m.take("head", "lan", ScoreRequest{Kind: mark, Line: line, Mark: &ScoreMark{Errors: 1}, Reason: "x"})
	m.settle(december, "lan")
	want, id := m.sheet("lan"), m.firstStatement()
	want.Lines[0].Title = erasedText
	m.goTo(25)
	m.erase(id)
	m.erase(id)
	got := m.sheet("lan")
	testkit.Equal(t, "its lines, steps and version", []any{got.Lines, got.Later, got.Events, got.Version, got.Status},
		[]any{want.Lines, want.Later, want.Events, want.Version, confirmed})
	for _, step := range []crdt.RecordID{id, m.firstStatement()} {
		testkit.Equal(t, "words", len(testkit.Must(StatementText(t.Context(), m.node, step))), 0)
	}
}

func TestAStatementThatTwoMachinesEraseCountsOnce(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(20)
	m.take("lan", "lan", stating("DC.05", 2))
	id := m.firstStatement()
	erase := func(on *machine) { on.erase(id) }
	for _, on := range m.apart(erase, erase) {
		testkit.Equal(t, "the lines", describe(on.sheet("lan").Lines), "[DC.05 24 finished]")
	}
}

func TestAnEncryptedStatementIsReadAndErasedOnlyOnAMarkedMachine(t *testing.T) {
	m, laptop := newEncryptingOffice(t)
	m.push(laptop)
	id := m.firstStatement()
	testkit.Equal(t, "its words", testkit.Must(StatementText(t.Context(), m.node, id))[0], "Đi thôn")
	testkit.Equal(t, "on the other", ReplaceStatement(t.Context(), laptop.node.Engine, "minh", id), engine.ErrLocked)
	m.erase(id)
	m.wantResult("afterwards", "hoa", 70)
	testkit.Equal(t, "its title", m.sheet("hoa").Lines[0].Title, erasedText)
	written := testkit.Must(m.node.EverWritten(StepsCollection, id))
	testkit.Equal(t, "ciphertexts", len(written[7])+len(written[engine.FieldPast]), 0)
}

// Two machines' logs arrive in any order, so one's order may come before another's deletion.
func TestAnErasedStatementThatIsNotDeletedYetLeavesTheSheetsReadable(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(20)
	m.take("lan", "lan", stating("DC.05", 2))
	m.take("son", "son", stating("DC.05", 2))
	m.order(m.firstStatement())
	testkit.Equal(t, "the lines", len(m.sheet("lan").Lines)+len(m.sheet("son").Lines), 1)
}
