package directives_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/directives"
	"github.com/vungxa/vungxa/node/internal/testkit/enginetest"
	"github.com/vungxa/vungxa/node/overview"
)

var threeCommunes = []string{"00001", "00002", "00003"}

// bookAt opens a province's directives as a new request does.
func bookAt(t *testing.T, province *enginetest.Node, officer string) *directives.Book {
	desk := enginetest.Must(overview.Open(province, enginetest.Pack(t), nil))
	return &directives.Book{Desk: desk, Records: province, Officer: officer, SaveIn: province.SaveIn}
}

func draftFor(communes []string) directives.Draft {
	return directives.Draft{
		Text: "Trả lời đúng hạn", Owner: "Chủ tịch", Deadline: "2026-12-31", Units: communes,
		Aims: []directives.Aim{{Figure: "petitions.on_time", Target: 90}},
	}
}

func TestAnInterruptedDirectiveIsCompletedByARetry(t *testing.T) {
	for name, between := range map[string]func(*enginetest.World, *enginetest.Node){
		"at once":         func(*enginetest.World, *enginetest.Node) {},
		"after a restart": func(w *enginetest.World, n *enginetest.Node) { w.Advance(time.Minute); n.Restart() },
		"on the next day": func(w *enginetest.World, n *enginetest.Node) { w.Advance(24 * time.Hour); n.Restart() },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := enginetest.New(t)
			province := w.Province(threeCommunes...)
			province.FailAfter(1)
			_, err := bookAt(t, province, "Lan").Issue(t.Context(), draftFor(threeCommunes))
			enginetest.Refused(t, "the first attempt", err, node.Unavailable)

			between(w, province)
			book := bookAt(t, province, "Minh")
			id := enginetest.Must(book.Issue(t.Context(), draftFor(threeCommunes)))
			enginetest.Equal(t, "directives", len(enginetest.Must(book.List(t.Context(), 10))), 1)
			enginetest.Equal(t, "copies", len(enginetest.Must(book.Get(t.Context(), id)).Copies), 3)
			records := province.All(directives.OfProvince)
			for _, record := range records {
				enginetest.Equal(t, "a copy", record.Values, records[0].Values)
			}
			enginetest.Equal(t, "issued by", enginetest.Must(book.Get(t.Context(), id)).IssuedBy, "Lan")
		})
	}
}

func TestRepeatingACompleteDirectiveChangesNothingUntilItIsWithdrawn(t *testing.T) {
	w := enginetest.New(t)
	province := w.Province(threeCommunes...)
	issue := func() string {
		w.Advance(time.Minute)
		return enginetest.Must(bookAt(t, province, "Lan").Issue(t.Context(), draftFor(threeCommunes)))
	}
	first := issue()
	province.Restart() // as if the server had died before it answered
	enginetest.Equal(t, "the repeat's ID", issue(), first)

	book := bookAt(t, province, "Lan")
	enginetest.Check(t, book.Withdraw(t.Context(), enginetest.Must(book.Get(t.Context(), first))))
	enginetest.Equal(t, "it is new after a withdrawal", issue() != first, true)
	enginetest.Equal(t, "records", len(province.All(directives.OfProvince)), 6)
}

func TestAHalfWithdrawnDirectiveStandsUntilTheWithdrawalIsRepeated(t *testing.T) {
	w := enginetest.New(t)
	province := w.Province(threeCommunes...)
	id := enginetest.Must(bookAt(t, province, "Lan").Issue(t.Context(), draftFor(threeCommunes)))
	get := func() directives.Directive { return enginetest.Must(bookAt(t, province, "Lan").Get(t.Context(), id)) }
	province.FailAfter(1)
	enginetest.Equal(t, "the first attempt", bookAt(t, province, "Lan").Withdraw(t.Context(), get()),
		enginetest.ErrInterrupted)
	enginetest.Equal(t, "withdrawn half way", get().Withdrawn, "")

	w.Advance(24 * time.Hour)
	province.Restart()
	enginetest.Check(t, bookAt(t, province, "Lan").Withdraw(t.Context(), get()))
	enginetest.Equal(t, "withdrawn on", get().Withdrawn, "2026-11-23")
	for _, record := range province.All(directives.OfProvince) {
		enginetest.Equal(t, "a copy's day", record.Values["NgayRut"], "2026-11-23")
	}
}
