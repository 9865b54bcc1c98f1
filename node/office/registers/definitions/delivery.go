package definitions

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
)

// State says how a commune or a machine stands with the newest version that it was sent.
type State string

// The states.
const (
	Using   State = "using"
	Waiting State = "waiting" // the version hasn't reached it, or its answer hasn't come back
	TooOld  State = "too_old" // its program needs an update
	Failed  State = "failed"  // it can't use the version, and goes on with the one before
)

// Delivery says which version of a register a commune has.
type Delivery struct {
	Code     string                 `json:"code"`
	Name     string                 `json:"name"`
	Joined   bool                   `json:"joined"`
	HeardMS  int64                  `json:"heard_ms,omitempty" doc:"Its last contact."`
	Sent     int                    `json:"sent" doc:"The newest version that it was sent; 0: none."`
	Using    int                    `json:"using" doc:"The newest version that one of its machines uses; 0: none."`
	State    State                  `json:"state" enum:",using,waiting,too_old,failed" doc:"Empty if nothing was sent."`
	Machines jsontype.List[Machine] `json:"machines"`
}

// Machine says which version of a register a machine of an office has.
type Machine struct {
	Name    string `json:"name"`
	Program string `json:"program" doc:"The version of its program, if it has told it."`
	Using   int    `json:"using"`
	State   State  `json:"state" enum:"using,waiting,too_old,failed"`
	Reason  string `json:"reason,omitempty" doc:"Why it failed, in English, for support."`
}

// survey is what the province knows of all registers in its communes.
type survey struct {
	*Book
	communes []downlink.Commune
	newest   map[place]version
	reports  map[place]map[string]engine.Placed // by device
	able     map[string]bool                    // the devices that have ever reported, and our own program
}

type place struct{ register, commune string }

func (b *Book) survey() (*survey, error) {
	s, err := b.surveyRecords()
	if err != nil {
		return nil, err
	}
	s.communes, err = b.Communes()
	return s, err
}

// surveyRecords returns a survey that has no communes yet.
func (b *Book) surveyRecords() (*survey, error) {
	s := &survey{
		Book: b, newest: map[place]version{}, reports: map[place]map[string]engine.Placed{},
		able: map[string]bool{b.Program: true},
	}
	copies, err := copyRecords.list(b.Unfiltered)
	if err != nil {
		return nil, err
	}
	for _, v := range slices.Backward(copies) {
		s.newest[place{v.Register, downlink.CommuneOf(v.record.Scope)}] = v
	}
	reports, err := reportRecords.List(b.Unfiltered)
	if err != nil {
		return nil, err
	}
	for _, r := range reports {
		at := place{reportRecords.Register.Get(r.Values), downlink.CommuneOf(r.Scope)}
		if s.reports[at] == nil {
			s.reports[at] = map[string]engine.Placed{}
		}
		device := reportRecords.Device.Get(r.Values)
		s.reports[at][device], s.able[device] = r, true
	}
	return s, nil
}

// TooOld counts, for each machine of some communes, the registers whose newest version needs a later program. It needs
// only the Book's Engine and Program.
func (b *Book) TooOld(communes []downlink.Commune) (map[crdt.Device]int, error) {
	s, err := b.surveyRecords()
	if err != nil {
		return nil, err
	}
	byCode, counts := map[string]downlink.Commune{}, map[crdt.Device]int{}
	for _, c := range communes {
		byCode[c.Code] = c
	}
	for at, sent := range s.newest {
		holders, err := b.Unfiltered.HeldBy(Copies, sent.record.ID)
		if err != nil {
			return nil, err
		}
		for device := range byCode[at.commune].Machines {
			if s.machine(device, byCode[at.commune], sent, slices.Contains(holders, device)).State == TooOld {
				counts[device]++
			}
		}
	}
	return counts, nil
}

// deliveries returns a row for every commune.
func (s *survey) deliveries(register string) (all []Delivery, err error) {
	for _, c := range s.communes {
		row := Delivery{Code: c.Code, Name: c.Name, Joined: c.Joined, HeardMS: c.HeardMS}
		if sent, ok := s.newest[place{register, c.Code}]; ok {
			if err := s.fill(&row, c, sent); err != nil {
				return nil, err
			}
		}
		all = append(all, row)
	}
	return all, nil
}

// fill works out a commune's state. Trouble at one machine counts for the commune, but a machine that is merely
// switched off doesn't.
func (s *survey) fill(row *Delivery, c downlink.Commune, sent version) error {
	holders, err := s.Unfiltered.HeldBy(Copies, sent.record.ID)
	if err != nil {
		return err
	}
	row.Sent, row.State = sent.Number, Waiting
	byGravity := []State{Waiting, Using, TooOld, Failed}
	for device := range c.Machines {
		m := s.machine(device, c, sent, slices.Contains(holders, device))
		m.Name = cmp.Or(s.MachineName(device), device.String())
		row.Machines, row.Using = append(row.Machines, m), max(row.Using, m.Using)
		if slices.Index(byGravity, m.State) > slices.Index(byGravity, row.State) {
			row.State = m.State
		}
	}
	slices.SortFunc(row.Machines, func(a, b Machine) int { return strings.Compare(a.Name, b.Name) })
	return nil
}

// machine works out a machine's state. A program from before this feature signs for a version like for any other
// record, but never reports.
func (s *survey) machine(device crdt.Device, c downlink.Commune, sent version, holds bool) Machine {
	f, report := reportRecords, s.reports[place{sent.Register, c.Code}][device.String()].Values
	m := Machine{Program: c.Machines[device].Last.Version, Using: int(f.Using.Get(report)), State: Waiting}
	refused := int(f.Refused.Get(report)) >= sent.Number
	switch {
	case refused && !f.TooOld.Get(report): // It may use another version with that number, from before a restore.
		m.State, m.Reason = Failed, f.Reason.Get(report)
	case m.Using >= sent.Number:
		m.State = Using
	case refused, holds && !s.able[device.String()] && !s.able[m.Program]:
		m.State = TooOld
	}
	return m
}

// Outcomes tells a rollout what the communes have made of its version. It implements roadmap.Registers.
func (b *Book) Outcomes(subject string) (map[string]downlink.Outcome, error) {
	register, number, _ := strings.Cut(subject, "/")
	wanted, _ := strconv.Atoi(number)
	s, err := b.survey()
	if err != nil {
		return nil, err
	}
	rows, err := s.deliveries(register)
	outcomes := map[string]downlink.Outcome{}
	for _, row := range rows {
		outcome := downlink.Outcome{InUse: row.Using >= wanted}
		if row.State == Failed && row.Sent == wanted {
			outcome.Fault = "Máy của xã không dùng được bản này của sổ."
		}
		outcomes[row.Code] = outcome
	}
	return outcomes, err
}
