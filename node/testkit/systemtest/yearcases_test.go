//go:build linux && integration

package systemtest

import (
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/office/registers/books"
)

// yearCases happen once, each on a random day, and must outlast the events that follow. A book is closed at the turn of
// the year.
var yearCases = []func(*year){(*year).collide, (*year).loseFiles, (*year).passOnDirective}

// caseRecord is a record that the officers' random work leaves alone.
type caseRecord struct {
	office   *yearOffice
	register yearRegister
	id, word string
}

func (y *year) createCase(m *yearMachine, id string) caseRecord {
	register := yearRegisters[slices.IndexFunc(yearRegisters, func(r yearRegister) bool { return r.id == id })]
	r := y.create(m, register)
	word := fmt.Sprint(r.Values[register.name])
	y.reserved = append(y.reserved, word)
	return caseRecord{m.office, register, r.ID, word}
}

func (c caseRecord) path() string { return "collections/" + c.register.id + "/records/" + c.id }

func (c caseRecord) read(m *yearMachine) (r record) {
	m.do("GET", c.path(), nil, &r)
	return r
}

type yearFinding struct {
	ID, Kind string
	Choices  []struct {
		ID     string
		Values values
	}
}

func (c caseRecord) findings(m *yearMachine) []yearFinding {
	var open struct{ Items []yearFinding }
	m.do("GET", c.path()+"/findings", nil, &open)
	return open.Items
}

// isolate cuts all of a machine's links, and waits until their sessions have ended.
func (m *yearMachine) isolate() {
	m.cutLinks(true)
	eventually(m.t, "the end of the sessions of "+m.name, func() error {
		if peers := m.status().Peers; slices.ContainsFunc(peers, func(p peer) bool { return p.Connected }) {
			return fmt.Errorf("its links are %+v", peers)
		}
		return nil
	})
}

// collision is a petition that one machine has resolved while another refused it.
type collision struct {
	caseRecord
	answers values // by status
	chosen  string // the status, once a person has decided
}

// collide makes two collisions. One is decided at once, and the other stays open until the year is over.
func (y *year) collide() {
	o := oneOf(y.casePlan, y.communes[:2])
	y.say("the machines of %s decide differently on two petitions", o.code)
	for i := range y.collisions {
		y.collisions[i] = &collision{caseRecord: y.createCase(o.main(), "petitions"), answers: values{}}
	}
	y.settle(o)
	o.main().isolate()
	for _, c := range y.collisions {
		for i, move := range []string{"resolve", "refuse"} {
			m, answer := o.machines[i], y.newWord()
			r := y.save(m, c.register, c.read(m), "TraLoi", "POST", "/moves/"+move, values{"TraLoi": answer})
			c.answers[fmt.Sprint(r.Values["TrangThai"])] = answer
		}
	}
	y.settle(o)
	y.decide(y.collisions[0])
}

// decide wants a collision shown on all machines, and chooses a side. checkSaves finds the other in the history.
func (y *year) decide(c *collision) {
	for _, m := range append([]*yearMachine{y.province}, c.office.machines...) {
		if open := c.findings(m); len(open) != 1 || len(open[0].Choices) != 2 {
			y.Fatalf("%s doesn't show the collision in %s: %+v", m.name, c.word, open)
		}
	}
	m := oneOf(y.casePlan, c.office.machines)
	finding := c.findings(m)[0]
	choice := oneOf(y.casePlan, finding.Choices)
	m.do("POST", c.path()+"/settle", values{"finding": finding.ID, "choice": choice.ID}, nil)
	c.chosen = fmt.Sprint(choice.Values["TrangThai"])
	y.say("%s decides that %s is %s", m.name, c.word, c.chosen)
	for _, save := range c.office.saves {
		if save.record == c.word && save.field == "TraLoi" {
			save.replaced = save.value != c.answers[c.chosen]
		}
	}
}

func (y *year) checkCollisions() {
	for _, c := range y.collisions {
		for _, m := range append([]*yearMachine{y.province}, c.office.machines...) {
			r, open := c.read(m), c.findings(m)
			if len(open)+len(r.Conflicts) > 0 || r.Values["TrangThai"] != c.chosen ||
				r.Values["TraLoi"] != c.answers[c.chosen] {
				y.Errorf("%s was decided as %s, but %s has %+v, and asks %+v", c.word, c.chosen, m.name, r, open)
			}
		}
	}
}

// closedBook is one office's book of attested signatures.
type closedBook struct {
	path         string
	total        int
	inTime, late caseRecord
}

// enterLate has a laptop make an entry on the year's last evening, of which the main machine doesn't hear.
func (y *year) enterLate() *closedBook {
	o := oneOf(y.casePlan, y.communes[:2])
	for _, m := range o.machines {
		y.endFault(m)
	}
	book := &closedBook{path: fmt.Sprint("collections/signatures/books/", y.today.Year())}
	book.inTime = y.createCase(o.machines[1], "signatures")
	y.settle(o)
	o.main().isolate()
	book.late = y.createCase(o.machines[1], "signatures")
	return book
}

func (y *year) closeBook(book *closedBook) {
	m := book.late.office.main()
	y.answerIfNeeded(m)
	var shown books.YearBook
	m.do("GET", book.path, nil, &shown)
	y.say("%s closes a book of %d entries", m.name, shown.Total)
	m.do("POST", book.path, values{"action": "close", "total": shown.Total}, nil)
	y.book, book.total = book, shown.Total
}

// refusedByBook reports whether the closed book has refused a save. A clock that is behind makes even new entries fall
// into it.
func (y *year) refusedByBook(m *yearMachine, register yearRegister, err error) bool {
	return y.book != nil && m.office == y.book.late.office && register == y.book.late.register &&
		err != nil && strings.Contains(err.Error(), "is closed")
}

// checkBook wants the closing to stand on the office's machines, and the late entry kept and pointed out.
func (y *year) checkBook() {
	late, inTime := y.book.late, y.book.inTime
	for _, m := range late.office.machines {
		var shown books.YearBook
		m.do("GET", y.book.path, nil, &shown)
		if len(shown.Closings) != 1 || shown.Closings[0].Total != y.book.total || shown.Total <= y.book.total {
			y.Errorf("a book of %d entries was closed and got more, but %s shows %+v", y.book.total, m.name, shown)
		}
		if open := late.findings(m); len(open) != 1 || open[0].Kind != "closed_book" {
			y.Errorf("%s doesn't point out the late entry: %+v", m.name, open)
		}
		if open := inTime.findings(m); len(open) > 0 {
			y.Errorf("%s points out an entry that came in time: %+v", m.name, open)
		}
		change := values{"version": inTime.read(m).Version, "values": values{inTime.register.note: "sửa"}}
		if err := m.try("PATCH", inTime.path(), change, nil); !y.refusedByBook(m, inTime.register, err) {
			y.Errorf("changing an entry of the closed book at %s: %v", m.name, err)
		}
	}
}
