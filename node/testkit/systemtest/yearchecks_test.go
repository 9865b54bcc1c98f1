//go:build linux && integration

package systemtest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/maintenance"
	"github.com/vungxa/vungxa/node/testkit/remains"
)

// check puts all clocks and links right, waits until all machines agree, and checks what they hold.
func (y *year) check() {
	y.say("the year is over")
	for _, m := range y.machines() {
		y.endFault(m)
	}
	y.skipTo(y.today.AddDate(0, 0, 1))
	y.settle(y.communes...)
	y.checkFiles()
	y.decide(y.collisions[1])
	for _, o := range y.communes {
		y.awaitNumbers(o.main())
		y.create(o.main(), yearRegisters[0]) // Whatever came last, the thin link and the uplink have to carry this.
	}
	y.settle(y.communes...)
	y.awaitPurges()
	y.checkClocks(y.machines()...)
	y.checkThinLink()
	y.checkCollisions()
	y.checkBook()

	bySuccessor := map[string]recount{}
	for _, o := range y.communes {
		y.checkSaves(o)
		y.must(o.main().page.enter(values{"officer": yearHandle, "password": o.main().password}))
		own, successor := recount{}, o
		own.add(o.main())
		for _, m := range o.machines {
			y.checkNumbers(m)
			y.checkFigures(m, "", own)
		}
		for successor.mergedInto != nil {
			successor = successor.mergedInto
		}
		if bySuccessor[successor.code] == nil {
			bySuccessor[successor.code] = recount{}
		}
		bySuccessor[successor.code].add(o.main())
	}
	for code, want := range bySuccessor {
		y.checkFigures(y.province, code, want)
	}
	y.checkCentre()
	for _, o := range y.communes {
		y.checkDates(o)
	}
	for _, m := range y.machines() {
		y.verify(m)
		y.checkProtection(m)
		m.shutDown()
		y.checkErased(m)
	}
}

// settle mends some offices' links, and waits until their machines and the province hold the same records.
func (y *year) settle(offices ...*yearOffice) {
	y.Helper()
	for _, o := range offices {
		eventually(y.T, "all machines of "+o.code+" agree", func() error {
			for _, m := range o.machines {
				m.mendLinks()
			}
			<-time.After(200 * time.Millisecond) // Comparing without a pause would take the processor from the nodes.
			for _, m := range o.machines {
				if s := m.status(); s.Unsent.Count > 0 {
					return fmt.Errorf("%s has %d unsent saves; its links: %+v", m.name, s.Unsent.Count, s.Peers)
				}
			}
			return y.agree(o)
		})
		o.needsProvince = false
		for _, m := range o.machines {
			y.awaitRegister(m)
		}
	}
}

func (y *year) agree(o *yearOffice) error {
	want, err := o.main().stored(o)
	if err != nil {
		return err
	}
	for _, m := range append([]*yearMachine{y.province}, o.machines[1:]...) {
		got, err := m.stored(o)
		if err != nil {
			return err
		}
		for _, id := range slices.AppendSeq(slices.Collect(maps.Keys(got)), maps.Keys(want)) {
			if m == y.province && (yearRegister{id: filepath.Dir(id)}).collection().Confidential {
				continue // A province shows nobody these records. checkErased finds them in its files.
			}
			if got[id] != want[id] {
				return fmt.Errorf("%s is at %s\n%s\nand at the main machine\n%s", id, m.name, got[id], want[id])
			}
		}
	}
	return nil
}

// stored returns an office's records in all collections, with the author and the entry of every value. It leaves out
// the audit events of exports, since it causes one itself.
func (m *yearMachine) stored(o *yearOffice) (map[string]string, error) {
	all := map[string]string{}
	return all, m.job("dump", daemon.DumpOrder{}, func(line json.RawMessage) error {
		var r struct{ Collection, ID, Scope string }
		err := json.Unmarshal(line, &r)
		if r.Scope == "c/"+o.code && (r.Collection != "acts" || !bytes.Contains(line, []byte(`"export"`))) {
			all[r.Collection+"/"+r.ID] = string(line)
		}
		return err
	}, &daemon.Dumped{})
}

func (y *year) awaitRegister(m *yearMachine) {
	eventually(y.T, "the newest register at "+m.name, func() error {
		if notes := m.noteFields(); len(notes) != len(y.register.Fields)-len(housesAtRisk().Fields) {
			return fmt.Errorf("it has the fields %v", notes)
		}
		return nil
	})
}

// awaitNumbers waits until every document has its number. Only one that arrived in another year may wait for a person.
func (y *year) awaitNumbers(holder *yearMachine) {
	holder.confirmSeries()
	mayWait := map[string]bool{}
	for _, r := range holder.records("documents") {
		mayWait[r.ID] = !strings.HasPrefix(monthOf(r.Values["NgayDen"]), y.today.Format("2006"))
	}
	eventually(y.T, "a number for every document at "+holder.name, func() error {
		for _, series := range holder.numbering().Series {
			if slices.ContainsFunc(series.Waiting, func(id string) bool { return !mayWait[id] }) {
				return fmt.Errorf("%+v", series)
			}
		}
		return nil
	})
}

// awaitPurges lets two days go by, which ends the rest between two purges, and waits for each machine's next pass.
func (y *year) awaitPurges() {
	y.skipTo(y.today.AddDate(0, 0, 2))
	for _, m := range y.machines() {
		eventually(y.T, "the purge at "+m.name, func() error {
			var answer struct{ Loops []maintenance.LoopStatus }
			m.do("GET", "node/loops", nil, &answer)
			for _, l := range answer.Loops {
				if l.Name == "erasures.purge" && !l.Running && l.Failures == 0 && l.LastRunMS >= y.today.UnixMilli() {
					return nil
				}
			}
			return fmt.Errorf("its loops are %+v", answer.Loops)
		})
	}
}

// checkSaves wants every acknowledged save in its record, unless that was erased. A text that nobody has replaced must
// still be in its field. The others, and the statuses and numbers, which the program changes too, are in the history.
func (y *year) checkSaves(o *yearOffice) {
	ids := map[string]string{} // by word
	for _, register := range yearRegisters {
		for _, r := range o.main().records(register.id) {
			word := yearWord.FindString(fmt.Sprint(r.Values[register.name]))
			if word != "" && ids[word] != "" {
				y.Errorf("%s has %s twice in %s", o.code, word, register.id)
			}
			if slices.Contains(o.revoked, word) {
				y.Errorf("%s shows %s, which a revoked laptop has saved", o.code, word)
			}
			ids[word] = r.ID
		}
	}
	for _, save := range o.saves {
		path := "collections/" + save.register + "/records/" + save.id
		if !o.erased[save.record] && (ids[save.record] != save.id || !o.main().hasSave(path, save)) {
			y.Errorf("an acknowledged save is lost: %+v (its word is in the record %q)", *save, ids[save.record])
		}
	}
	y.say("%s has %d acknowledged values and %d erased records", o.code, len(o.saves), len(o.erased))
}

func (m *yearMachine) hasSave(path string, save *acknowledgedSave) bool {
	if !save.replaced && yearWord.MatchString(fmt.Sprint(save.value)) {
		var r record
		m.do("GET", path, nil, &r)
		return r.holds(save.field, save.value)
	}
	var history struct{ Saves []struct{ Wrote []values } }
	m.do("GET", path+"/history?limit=100", nil, &history)
	for _, entry := range history.Saves {
		for _, write := range entry.Wrote {
			if write["field"] == save.field && write["value"] == save.value && write["hidden"] == nil {
				return true
			}
		}
	}
	m.t.Logf("the history of %s is %v", save.record, history.Saves)
	return false
}

// checkNumbers wants every record that shares its number in the inbox, or among the reported documents.
func (y *year) checkNumbers(m *yearMachine) {
	reported := map[string]bool{}
	var inbox struct{ Items []struct{ Record string } }
	m.do("GET", "inbox?kind=number&limit=100", nil, &inbox)
	for _, item := range inbox.Items {
		reported[item.Record] = true
	}
	for _, duplicate := range m.numbering().Duplicates {
		for _, document := range duplicate.Documents {
			reported[document.ID] = true
		}
	}
	holders := map[string][]string{}
	for _, register := range yearRegisters {
		c := register.collection()
		for _, r := range m.records(register.id) {
			if n := c.Numbering; n != nil && r.Values[n.Number] != nil {
				number := fmt.Sprintf("%v of %.4s in %s", r.Values[n.Number], monthOf(r.Values[n.Date]), c.ID)
				holders[number] = append(holders[number], r.ID)
			}
			if r.Values[c.CodeField] != nil && (c.Numbering == nil || c.Numbering.Number != c.CodeField) {
				number := fmt.Sprintf("%v in %s", r.Values[c.CodeField], c.ID)
				holders[number] = append(holders[number], r.ID)
			}
		}
	}
	for number, ids := range holders {
		if len(ids) > 1 && slices.ContainsFunc(ids, func(id string) bool { return !reported[id] }) {
			y.Errorf("%s doesn't report that %v share the number %s", m.name, ids, number)
		}
	}
	y.say("%s has %d numbers, and reports %d records that share one", m.name, len(holders), len(reported))
}

// monthOf returns the month of a date or a moment in Vietnam, or "" if there is none.
func monthOf(value any) string { return fmt.Sprintf("%.7s", dayOf(value)) }

func dayOf(value any) string {
	text, _ := value.(string)
	if moment, err := time.Parse(time.RFC3339, text); err == nil {
		text = moment.In(vietnam).Format(time.DateOnly)
	}
	return text
}

// recount has figures by month and id, counted from the lists of records.
type recount map[string]map[string]float64

func (all recount) add(m *yearMachine) {
	// A wrong clock may have dated a record in the future. Figures count it only from then on, even in this month.
	today := m.now().Format(time.DateOnly)
	count := func(figure string, at, amount any) {
		if month := monthOf(at); month != "" && amount != nil && dayOf(at) <= today {
			if all[month] == nil {
				all[month] = map[string]float64{}
			}
			all[month][figure] += amount.(float64)
		}
	}
	for _, id := range []string{"dossiers", "petitions", "tasks", "letters", "documents"} {
		c := yearRegister{id: id}.collection()
		for _, r := range m.records(id) {
			count(id+".received", r.Values[c.KPI.Received], 1.0)
			for _, ended := range r.EarlierEndings {
				count(id+".resolved", ended, 1.0)
			}
			// Figures go by the date. If one machine has finished a record while another went on with it, the status
			// that is shown may be an open one until a person decides.
			isClosed := slices.Contains(c.KPI.Closed, fmt.Sprint(r.Values[c.StatusField]))
			if isClosed || slices.Contains(r.Conflicts, c.StatusField) {
				count(id+".resolved", r.Values[c.KPI.Resolved], 1.0)
			} else if r.Values[c.KPI.Resolved] != nil {
				m.t.Logf("%s has a resolved date in an open, undisputed record of %s: %+v", m.name, id, r)
			}
		}
	}
	for _, r := range m.records("copies") {
		count("copies.made", r.Values["NgayChungThuc"], r.Values["SoBan"])
		count("copies.fees", r.Values["NgayChungThuc"], r.Values["Phi"])
	}
}

func (y *year) checkFigures(m *yearMachine, commune string, want recount) {
	// After a clock was set back, the first request for a figure has the records counted again.
	eventually(y.T, "the figures at "+m.name, func() error {
		return m.try("GET", "figures/dossiers.received", nil, nil)
	})
	if err := m.compareFigures(commune, want); err != nil {
		y.Error(err)
	}
}

func (m *yearMachine) compareFigures(commune string, want recount) error {
	figures := map[string]float64{}
	for _, ofMonth := range want {
		maps.Copy(figures, ofMonth)
	}
	for month := range want {
		for id := range figures {
			var figure struct {
				Card struct{ Now struct{ Value float64 } }
			}
			if err := m.try("GET", "figures/"+id+"?period="+month+"&commune="+commune, nil, &figure); err != nil {
				return err
			}
			if got := figure.Card.Now.Value; got != want[month][id] {
				return fmt.Errorf("%s of %s is %v at %s %s; recounted: %v",
					id, month, got, m.name, commune, want[month][id])
			}
		}
	}
	return nil
}

// checkErased searches all that a stopped machine's key opens. It must find the other words, or it would prove nothing.
func (y *year) checkErased(m *yearMachine) {
	foundIn := map[string]string{}
	search := func(place string, content []byte) {
		for _, word := range yearWord.FindAll(content, -1) {
			foundIn[string(word)] = place
		}
	}
	remains.Walk(y.T, m.dir, search, m.secrets()...)
	offices := []*yearOffice{m.office}
	if m == y.province {
		search("Raft's files", remains.Raft(y.T, m.dir, m.secrets()...))
		offices = y.communes
	}
	for _, o := range offices {
		for _, save := range o.saves {
			switch place := foundIn[fmt.Sprint(save.value)]; {
			case save.afterErasure:
			case o.erased[save.record] && place != "":
				y.Errorf("%s still has an erased word in %s: %+v", m.name, place, *save)
			case !o.erased[save.record] && place == "" && yearWord.MatchString(fmt.Sprint(save.value)):
				y.Errorf("the files of %s lack %+v", m.name, *save)
			}
		}
	}
}
