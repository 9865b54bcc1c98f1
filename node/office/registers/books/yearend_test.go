package books

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/part/parttest"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func (m *machine) expectDue(open int) {
	m.t.Helper()
	testkit.Equal(m.t, "due", testkit.Must(m.service.due(m.t.Context(), m.leader(), nil)), BooksDue{2025, open})
}

func (m *machine) closeYear(totals map[string]int) error {
	return m.service.closeAll(m.t.Context(), m.leader(), 2025, totals)
}

func TestYearEndIsDueWhileABookWithEntriesIsOpen(t *testing.T) {
	box, laptop := newOffice(t)
	box.Create("copies", copyOf(thisYear))
	box.Create("outgoing", values{"Loai": "CV", "TrichYeu": "Nháp", "NgayBanHanh": "2025-01-01", "TrangThai": "draft"})
	box.expectDue(0)
	box.certify()
	box.issue("01/UBND", nil)
	box.expectDue(2)
	parttest.WantWaiting(t, box.service.Part(), 2)

	testkit.Check(t, box.closeYear(map[string]int{"copies": 1, "outgoing": 1}))
	box.sync(laptop)
	laptop.expectDue(0)
	parttest.WantWaiting(t, laptop.service.Part(), 0)
	laptop.expectRefused("copies", engine.Change{Values: copyOf(lastYear)})

	testkit.Check(t, box.decide("copies", BookDecision{Action: closedbooks.Reopen, Reason: "Ghi sót"}))
	box.expectDue(1)
}

func TestYearEndNeedsALeaderAndATrustedClock(t *testing.T) {
	box, _ := newOffice(t)
	box.certify()
	clerk, totals := box.as("mot-cua"), map[string]int{"copies": 1}
	testkit.Equal(t, "due for a clerk", testkit.Must(box.service.due(t.Context(), clerk, nil)).Open, 0)
	testkit.Equal(t, "her closing", node.CodeOf(box.service.closeAll(t.Context(), clerk, 2025, totals)), node.Forbidden)
	box.service.Doubted = func() bool { return true }
	box.expectDue(0)
	testkit.Equal(t, "a closing in doubt", node.CodeOf(box.closeYear(totals)), node.Conflict)
}

func TestYearEndClosesNothingIfOneBookHasChanged(t *testing.T) {
	box, _ := newOffice(t)
	box.certify()
	box.issue("01/UBND", nil)
	box.issue("02/UBND", nil)
	err := box.closeYear(map[string]int{"copies": 1, "outgoing": 1})
	if err == nil || !strings.Contains(err.Error(), "Register of outgoing documents: the book has just changed") {
		t.Errorf("got %v, want a refusal that names the book", err)
	}
	testkit.Equal(t, "no book", node.CodeOf(box.closeYear(map[string]int{"copies": 1, "hamlets": 1})), node.NotFound)
	box.expectDue(2)
}

func TestYearEndOnTwoMachinesKeepsBothClosings(t *testing.T) {
	box, laptop := newOffice(t)
	box.certify()
	box.issue("01/UBND", nil)
	box.sync(laptop)
	testkit.Check(t, box.closeYear(map[string]int{"copies": 1, "outgoing": 1}))
	laptop.closeBook("copies")
	box.sync(laptop)
	for _, m := range []*machine{box, laptop} {
		m.expectDue(0)
		m.expectWaiting("copies")
		testkit.Equal(t, "closings of copies", len(m.page("copies").Closings), 2)
		testkit.Equal(t, "closings of documents", len(m.page("outgoing").Closings), 1)
	}
}

func TestYearEndCountsEntriesWithoutASigner(t *testing.T) {
	box, _ := newOffice(t)
	for range 12 {
		box.certify()
	}
	box.Create("copies", copyOf(thisYear))
	box.Create("petitions", values{"NoiDung": "Đường hỏng", "NgayTiepNhan": lastYear, "TrangThai": "received"})
	box.issue("01/UBND", values{"NguoiKy": "Hà"})
	unsigned := box.issue("02/UBND", nil)

	books := testkit.Must(box.service.yearEnd(t.Context(), box.leader(), 2025)).Books
	want := map[string][3]int{"copies": {12, 12, 10}, "petitions": {1, 0, 0}, "outgoing": {2, 1, 1}}
	testkit.Equal(t, "books", len(books), len(want))
	for _, b := range books {
		testkit.Equal(t, b.Register, [3]int{b.Total, b.Unsigned, len(b.FirstUnsigned)}, want[b.Register])
	}
	testkit.Equal(t, "the document", books[2].FirstUnsigned[0], BookEntry{unsigned.String(), "02/UBND"})
}

func TestShippedBooksHaveAnIndexOfTheirDates(t *testing.T) {
	for _, c := range testkit.Pack(t).Collections {
		if c.Book == nil {
			continue
		}
		if date, _ := c.Field(c.Book.Date); !date.Sortable {
			t.Errorf("a leader's queue would read all of %s", c.ID)
		}
	}
}

func TestYearEndCountsThePortalsRowsThatWereLeftOut(t *testing.T) {
	box, _ := newOffice(t)
	testkit.Check(t, portallists.NoteRows(t.Context(), box, "Lan", portallists.List{Rows: []portallists.Row{
		{Code: "H04.1-251231-0001", From: "2025-12-31", Until: "2026-01-02"},
		{Code: "H04.1-260102-0001", From: "2026-01-02", Until: "2026-01-02"},
	}}))
	book := testkit.Must(box.service.yearEnd(t.Context(), box.leader(), 2025)).Books[0]
	testkit.Equal(t, "the book", []any{book.Register, book.LeftOut}, "[dossiers 1]")
}
