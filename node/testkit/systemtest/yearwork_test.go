//go:build linux && integration

package systemtest

import (
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node/office/documents/numbering"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// yearRegister says where the officers write in a register. Each text is a word that occurs only once. The word in a
// record's name field shows whether the record was doubled, and whether an erasure has left anything in the files.
type yearRegister struct{ id, name, note string }

var yearRegisters = []yearRegister{
	{"dossiers", "ChuHoSo", "DiaChi"},
	{"copies", "NguoiYeuCau", "GhiChu"},
	{"signatures", "NguoiYeuCau", "GhiChu"},
	{"transactions", "BenA", "GhiChu"},
	{"petitions", "NoiDung", "DiaDiem"},
	{"tasks", "NoiDung", "SanPham"},
	{"meetings", "Ten", "BienBan"},
	{"conclusions", "NoiDung", ""},
	{"letters", "NoiDung", "DiaChi"},
	{"documents", "TrichYeu", "YKien"},
	{"outgoing", "TrichYeu", "GhiChu"},
	{"hamlets", "Ten", "TruongThon"},
	{"households", "ChuHo", "GhiChu"},
	{"residents", "HoTen", "GhiChu"},
	{"poverty_reviews", "CanCu", ""},
	{"payments", "HoTen", "GhiChu"},
	{atRisk, "tinh_chu_ho", "tinh_ghi_chu"},
}

var yearPack = sync.OnceValue(func() *schema.Pack { return testkit.Must(packs.Commune()) })

// collection returns the register's definition, which is empty for the province's own.
func (r yearRegister) collection() *schema.Collection {
	if c, ok := yearPack().Collection(r.id); ok {
		return c
	}
	return &schema.Collection{}
}

// acknowledgedSave is a value that a machine has said it has saved.
type acknowledgedSave struct {
	register, record, field string
	value                   any
	id                      string // the record's
	by                      string // the machine and its date
	replaced                bool   // an officer has seen it, and saved another
	// afterErasure marks a new value in an erased household. Its erasure covers only the values so far, and a machine
	// that has gone back in time still shows it.
	afterErasure bool
}

func (m *yearMachine) acknowledge(register, word, field string, r record) {
	m.office.saves = append(m.office.saves, &acknowledgedSave{
		register: register, record: word, field: field, value: r.Values[field], id: r.ID,
		by:           m.name + " on " + m.clock.right().In(vietnam).Format(time.DateOnly),
		afterErasure: m.office.erased[word] && (yearRegister{id: register}).collection().Privacy.Reusable,
	})
}

var yearWord = regexp.MustCompile(`zqx[a-j]{5}`)

// newWord returns only lower-case letters, which the search index stores as they are.
func (y *year) newWord() string {
	y.words++
	return "zqx" + strings.Map(func(digit rune) rune { return digit - '0' + 'a' }, fmt.Sprintf("%05d", y.words))
}

// work is a working day at some machines.
func (y *year) work(machines ...*yearMachine) {
	for _, m := range machines {
		m.confirmSeries()
		for range 2 {
			y.create(m, oneOf(y.choices, yearRegisters))
			y.edit(m, oneOf(y.choices, yearRegisters))
			register := oneOf(y.choices, yearRegisters)
			if r, word := y.pick(m, register); word != "" {
				y.takeSteps(m, register, r)
			}
		}
	}
}

// giveNumbers uses each kind of number: the day's, the year's and the consecutive ones.
func (y *year) giveNumbers(m *yearMachine) {
	m.confirmSeries()
	for _, register := range numberedRegisters() {
		y.takeSteps(m, register, y.create(m, register))
	}
}

func numberedRegisters() []yearRegister {
	return slices.DeleteFunc(slices.Clone(yearRegisters), func(r yearRegister) bool {
		return !slices.Contains([]string{"dossiers", "copies", "documents", "outgoing"}, r.id)
	})
}

func (y *year) create(m *yearMachine, register yearRegister) record {
	word, now := y.newWord(), m.now()
	v := values{register.name: word}
	c := register.collection()
	for _, f := range c.Fields {
		switch {
		case f.Name == "NguoiKy":
			v[f.Name] = yearAdministrator
		case f.Name == "Ho" || f.Name == "CuocHop":
			v[f.Name] = oneOf(y.choices, m.records(f.Link.To)).ID
		case !f.Required || f.Name == register.name:
		case f.Name == "MaTTHC":
			v[f.Name] = "2.000815"
		case f.Name == "Nam":
			v[f.Name] = now.Year()
		case f.List != "":
			v[f.Name] = yearPack().CodeLists[f.List].Items[0].Code
		case f.Type == "integer":
			v[f.Name] = 1 + y.choices.IntN(5)
		case f.Type == "date":
			v[f.Name] = now.Format(time.DateOnly)
		default:
			v[f.Name] = "Giấy ủy quyền"
		}
	}
	var r record
	err := m.try("POST", "collections/"+register.id+"/records", values{"values": v}, &r)
	if m.fault != nil && y.refusedByBook(m, register, err) {
		return r
	}
	y.must(err)
	testkit.Equal(y.T, "the saved name", r.Values[register.name], any(word))
	m.acknowledge(register.id, word, register.name, r)
	m.noteDates(register, record{}, r)
	if r.Values[c.CodeField] != nil {
		m.acknowledge(register.id, word, c.CodeField, r)
	}
	return r
}

// pick opens one of a register's records. The word is empty if that one is erased here, or is a caseRecord.
func (y *year) pick(m *yearMachine, register yearRegister) (r record, word string) {
	all := m.records(register.id)
	err := m.try("GET", "collections/"+register.id+"/records/"+oneOf(y.choices, all).ID, nil, &r)
	if !y.failed(err) {
		word, _ = r.Values[register.name].(string)
	}
	if slices.Contains(y.reserved, word) {
		return r, ""
	}
	return r, yearWord.FindString(word)
}

// failed reports whether a request has failed. It may only because a sync has just changed the record, or has
// removed it with a losing history and not yet brought it again.
func (y *year) failed(err error) bool {
	y.Helper()
	if refusedWith(err, http.StatusConflict) || refusedWith(err, http.StatusNotFound) {
		y.say("refused: %v", err)
	} else if err != nil {
		y.Error(err)
	}
	return err != nil
}

func (y *year) edit(m *yearMachine, register yearRegister) {
	field := register.note
	if register.id == atRisk {
		field = oneOf(y.choices, m.noteFields())
	}
	if before, word := y.pick(m, register); word != "" && field != "" {
		y.save(m, register, before, field, "PATCH", "", values{field: y.newWord()})
	}
}

// takeSteps presses the button for a record's next step, up to three times.
func (y *year) takeSteps(m *yearMachine, register yearRegister, r record) {
	for range 3 {
		for _, move := range r.Moves {
			if move.Next {
				answers := values{}
				for _, field := range move.Asks {
					answers[field] = m.now().Format(time.DateOnly) // It fits a text and a date.
				}
				r = y.save(m, register, r, register.collection().StatusField, "POST", "/moves/"+move.ID, answers)
				break
			}
		}
	}
}

// save changes a record's field by a request, and notes the new value and those that it has replaced.
func (y *year) save(m *yearMachine, register yearRegister, before record, field, method, path string, v values) record {
	var after record
	path = "collections/" + register.id + "/records/" + before.ID + path
	err := m.try(method, path, values{"version": before.Version, "values": v}, &after)
	if y.refusedByBook(m, register, err) || y.failed(err) {
		return after
	}
	word := fmt.Sprint(before.Values[register.name])
	for _, old := range m.office.saves {
		old.replaced = old.replaced || old.record == word && old.field == field && before.holds(field, old.value)
	}
	m.noteDates(register, before, after)
	maps.Copy(after.Values, v) // The answer may show another machine's value instead.
	m.acknowledge(register.id, word, field, after)
	return after
}

// holds reports whether a field has a value, alone or in a conflict.
func (r record) holds(field string, value any) bool {
	for _, sibling := range r.Cells[field].Siblings {
		if sibling.Value == value {
			return true
		}
	}
	return false
}

// noteFields returns the fields for notes in the machine's version of the province's register.
func (m *yearMachine) noteFields() (names []string) {
	var pack struct {
		Collections []struct{ Fields []struct{ Name string } }
	}
	m.do("GET", "schema", nil, &pack)
	for _, c := range pack.Collections {
		for _, f := range c.Fields {
			if strings.HasPrefix(f.Name, "tinh_ghi_chu") {
				names = append(names, f.Name)
			}
		}
	}
	return names
}

type numberingState struct {
	Today  string
	Series []struct {
		ID          string
		State       numbering.State
		Confirmable bool
		Doubted     bool
		Last        int
		Waiting     []string
	}
	Duplicates []struct{ Documents []struct{ ID string } }
}

func (m *yearMachine) numbering() (s numberingState) {
	m.do("GET", "numbering", nil, &s)
	return s
}

// confirmSeries confirms the last numbers when the machine asks for it. The clerk believes what the screen proposes.
func (m *yearMachine) confirmSeries() {
	state := m.numbering()
	for i, series := range state.Series {
		if !series.Confirmable || series.Doubted || series.State == numbering.Ready {
			continue
		}
		answer := values{"last": series.Last, "today": state.Today}
		err := m.try("POST", "numbering/series/"+series.ID+"/confirm", answer, nil)
		// A sync may just have brought later numbers, or a doubt about the clock.
		if now := m.numbering().Series[i]; err != nil && now.Last == series.Last && !now.Doubted {
			m.t.Fatal(err)
		}
	}
}
