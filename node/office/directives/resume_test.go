package directives_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/directives"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/testkit"
)

var threeCommunes = []string{"00001", "00002", "00003"}

// bookAt opens a province's directives as a new request does.
func bookAt(t *testing.T, province *testkit.Node, officer string) *directives.Book {
	desk := testkit.Must(overview.Open(province, testkit.Pack(t), nil))
	return &directives.Book{Desk: desk, Records: province, Officer: officer, SaveIn: province.SaveIn}
}

func draftFor(communes []string) directives.Draft {
	return directives.Draft{
		Text: "Trả lời đúng hạn", Owner: "Chủ tịch", Deadline: "2026-12-31", Units: communes,
		Aims: []directives.Aim{{Figure: "petitions.on_time", Target: 90}},
	}
}

func TestAnInterruptedDirectiveIsCompletedByARetry(t *testing.T) {
	for name, between := range map[string]func(*testkit.World, *testkit.Node){
		"at once":         func(*testkit.World, *testkit.Node) {},
		"after a restart": func(w *testkit.World, n *testkit.Node) { w.Advance(time.Minute); n.Restart() },
		"on the next day": func(w *testkit.World, n *testkit.Node) { w.Advance(24 * time.Hour); n.Restart() },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := testkit.NewWorld(t)
			province := w.Province(threeCommunes...)
			province.FailAfter(1)
			_, err := bookAt(t, province, "Lan").Issue(t.Context(), draftFor(threeCommunes))
			testkit.Refused(t, "the first attempt", err, node.Unavailable)

			between(w, province)
			book := bookAt(t, province, "Minh")
			id := testkit.Must(book.Issue(t.Context(), draftFor(threeCommunes)))
			testkit.Equal(t, "directives", len(testkit.Must(book.List(t.Context(), 10))), 1)
			testkit.Equal(t, "copies", len(testkit.Must(book.Get(t.Context(), id)).Copies), 3)
			records := province.All(directives.OfProvince)
			for _, record := range records {
				testkit.Equal(t, "a copy", record.Values, records[0].Values)
			}
			testkit.Equal(t, "issued by", testkit.Must(book.Get(t.Context(), id)).IssuedBy, "Lan")
		})
	}
}

func TestRepeatingACompleteDirectiveChangesNothingUntilItIsWithdrawn(t *testing.T) {
	w := testkit.NewWorld(t)
	province := w.Province(threeCommunes...)
	issue := func() string {
		w.Advance(time.Minute)
		return testkit.Must(bookAt(t, province, "Lan").Issue(t.Context(), draftFor(threeCommunes)))
	}
	first := issue()
	province.Restart() // as if the server had died before it answered
	testkit.Equal(t, "the repeat's ID", issue(), first)

	book := bookAt(t, province, "Lan")
	testkit.Check(t, book.Withdraw(t.Context(), testkit.Must(book.Get(t.Context(), first))))
	testkit.Equal(t, "it is new after a withdrawal", issue() != first, true)
	testkit.Equal(t, "records", len(province.All(directives.OfProvince)), 6)
}

func TestAHalfWithdrawnDirectiveStandsUntilTheWithdrawalIsRepeated(t *testing.T) {
	w := testkit.NewWorld(t)
	province := w.Province(threeCommunes...)
	id := testkit.Must(bookAt(t, province, "Lan").Issue(t.Context(), draftFor(threeCommunes)))
	get := func() directives.Directive { return testkit.Must(bookAt(t, province, "Lan").Get(t.Context(), id)) }
	province.FailAfter(1)
	testkit.Equal(t, "the first attempt", bookAt(t, province, "Lan").Withdraw(t.Context(), get()),
		testkit.ErrInterrupted)
	testkit.Equal(t, "withdrawn half way", get().Withdrawn, "")

	w.Advance(24 * time.Hour)
	province.Restart()
	testkit.Check(t, bookAt(t, province, "Lan").Withdraw(t.Context(), get()))
	testkit.Equal(t, "withdrawn on", get().Withdrawn, "2026-11-23")
	for _, record := range province.All(directives.OfProvince) {
		testkit.Equal(t, "a copy's day", record.Values["NgayRut"], "2026-11-23")
	}
}
