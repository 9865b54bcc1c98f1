package privacy

import (
	"cmp"
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// MachineFacts is what a node knows of another machine.
type MachineFacts struct {
	Name   string
	Scopes []crdt.Scope
	// LostMS is when it was revoked or blocked, and HeardMS when it last sent a heartbeat. Either may be 0.
	LostMS, HeardMS int64
	// Protection and Unsent are from that heartbeat.
	Protection string
	Unsent     int
}

// How a machine's store was protected.
const (
	Protected   = "protected"
	Unprotected = "unprotected"
	Unknown     = "unknown"
)

// LostMachineReport has the facts for a breach notice. It names nobody.
type LostMachineReport struct {
	Machine    string         `json:"machine"`
	AsOfMS     int64          `json:"as_of_ms" doc:"Records up to then are counted: its revocation or block, or now."`
	HeardMS    int64          `json:"heard_ms" doc:"Its last heartbeat; 0 if none has arrived here."`
	Protection string         `json:"protection" enum:"protected,unprotected,unknown" doc:"By that heartbeat."`
	Unsent     int            `json:"unsent" doc:"Saves that the province lacked then. They may be missing here."`
	People     int            `json:"people" doc:"Distinct people, by identity number or else by name and telephone."`
	Unnamed    int            `json:"unnamed" doc:"Records whose people aren't counted: restricted, or erased since."`
	Registers  []HeldRegister `json:"registers" nullable:"false"`
}

// HeldRegister is what a machine held of one register.
type HeldRegister struct {
	Register   node.Text   `json:"register"`
	Records    int         `json:"records"`
	Restricted int         `json:"restricted"`
	Files      int         `json:"files"`
	Kinds      []node.Text `json:"kinds" nullable:"false" doc:"The personal fields that have a value in some record."`
}

// Report returns what a machine held. Every machine holds all of its office's records, so this counts the records
// that are held here and existed before it was cut off.
func (s *Service) Report(ctx context.Context, device string) (LostMachineReport, error) {
	id, err := crdt.ParseDevice(device)
	m, known := s.cfg.Machine(id)
	if err != nil || !known {
		return LostMachineReport{}, node.Errorf(node.NotFound, "Không có máy này.", "there is no such machine")
	}
	statuses, err := s.cfg.Erasures.Statuses()
	if err != nil {
		return LostMachineReport{}, err
	}
	t := tally{unobeyed: unobeyedBy(id, statuses), people: map[person]bool{}, report: LostMachineReport{
		Machine: m.Name, AsOfMS: cmp.Or(m.LostMS, s.cfg.Now().UnixMilli()), HeardMS: m.HeardMS,
		Protection: cmp.Or(m.Protection, Unknown), Unsent: m.Unsent, Registers: []HeldRegister{},
	}}
	for _, c := range s.registers() {
		if err := t.addRegister(ctx, s, c, m.Scopes); err != nil {
			return LostMachineReport{}, err
		}
	}
	t.report.People = countPeople(t.people)
	return t.report, nil
}

// unobeyedBy returns the records that a machine isn't known to have erased.
func unobeyedBy(device crdt.Device, statuses []erasures.Status) map[crdt.RecordID]bool {
	records := map[crdt.RecordID]bool{}
	for _, status := range statuses {
		if slices.ContainsFunc(status.Waiting, func(m erasures.Machine) bool { return m.Device == device }) {
			for _, rule := range status.Rules {
				records[rule.Record] = true
			}
		}
	}
	return records
}

type tally struct {
	unobeyed map[crdt.RecordID]bool
	people   map[person]bool
	report   LostMachineReport
}

func (t *tally) addRegister(ctx context.Context, s *Service, c *schema.Collection, scopes []crdt.Scope) error {
	held, filled := HeldRegister{Register: c.Label, Kinds: []node.Text{}}, map[string]bool{}
	personal := c.PersonalFields()
	err := s.each(ctx, "", func(other *schema.Collection) bool { return other.ID == c.ID }, func(r record) {
		later := r.MadeMS > t.report.AsOfMS && !r.Deleted // A deleted record's time is that of its deletion.
		if later || !slices.Contains(scopes, r.Scope) || r.whollyErased() && !t.unobeyed[r.ID] {
			return
		}
		held.Records++
		if r.restricted() {
			held.Restricted++
		}
		t.addPeople(r)
		for _, f := range personal {
			filled[f.Name] = filled[f.Name] || r.Values[f.Name] != nil || r.isEncrypted(f)
			if files := fields.List(f.Name).Get(r.Values); f.Type == schema.Files {
				held.Files += len(files)
			}
		}
	})
	for _, f := range personal {
		if filled[f.Name] && f.KeptBy == "" {
			held.Kinds = append(held.Kinds, f.Label)
		}
	}
	if held.Records > 0 {
		t.report.Registers = append(t.report.Registers, held)
	}
	return err
}

// addPeople leaves out those of restricted records, since a count that stayed the same would betray a complainant.
func (t *tally) addPeople(r record) {
	if r.c.ID == households.Households {
		return // Its head is counted as a resident.
	}
	if len(r.c.People()) > 0 && (r.restricted() || r.erased()) {
		t.report.Unnamed++
		return
	}
	for _, fields := range r.c.People() {
		if p := r.person(fields); p.name != "" || p.number != "" {
			t.people[person{name: p.name, number: p.number, phone: p.phone}] = true
		}
	}
}

// countPeople counts identity numbers, and each further pair of a name and a telephone.
func countPeople(people map[person]bool) int {
	distinct, numbered := map[person]bool{}, map[person]bool{}
	for p := range people {
		if p.number != "" {
			distinct[person{number: p.number}] = true
			numbered[person{name: p.name, phone: p.phone}] = p.phone != ""
		}
	}
	for p := range people {
		if p.number == "" && !numbered[p] {
			distinct[p] = true
		}
	}
	return len(distinct)
}
