package passwords

import (
	"context"
	"encoding/hex"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/records/engine"
)

// Each protected machine reports which passwords it takes. That is its own word, and serves only the page.

const (
	reportCollection         = "credentials_taken"
	fieldMachine, fieldTaken = "May", "DaNhan"
)

// mark stands for the officer's present passwords in a report.
func (a account) mark() string {
	var sum [4]byte
	for _, c := range a.passwords {
		for i := range sum {
			sum[i] ^= c.id[i]
		}
	}
	return " " + hex.EncodeToString(sum[:])
}

// reports returns what each machine has reported, and the record that says so.
func (s *Service) reports() (map[string]engine.Placed, error) {
	byMachine := map[string]engine.Placed{}
	return byMachine, s.cfg.Unfiltered.EachPlaced(reportCollection, func(record engine.Placed) error {
		machine, _ := record.Values[fieldMachine].(string)
		if other, twice := byMachine[machine]; !twice || record.Stamp > other.Stamp {
			byMachine[machine] = record
		}
		return nil
	})
}

// report lists the officers for whom this machine takes the present shared password, and no older one. On an ordinary
// PC, a password of that machine alone counts as an older one.
func (s *Service) report(ctx context.Context) error {
	if s.kind() != kindOrdinary && s.kind() != kindMain {
		return nil
	}
	taken, own := "1", s.cfg.Auth().PasswordStamps() // The number is the format, and keeps the field from being empty.
	for _, o := range s.cfg.Auth().Officers() {
		if a := s.account(o.ID); len(a.passwords) > 0 && (own[o.ID] == "" || s.kind() == kindMain) {
			taken += a.mark()
		}
	}
	reports, err := s.reports()
	self := s.cfg.Self.Claims.Device.String()
	before, reported := reports[self]
	if err != nil || before.Values[fieldTaken] == taken {
		return err
	}
	change := engine.Change{Collection: reportCollection, Values: map[string]any{fieldMachine: self, fieldTaken: taken}}
	if reported {
		change.Record = &before.ID
	}
	_, err = s.cfg.Unfiltered.Save(ctx, engine.Save{
		Officer: program, Class: crdt.ClassRecords, Keeper: keeper, Changes: []engine.Change{change},
	})
	return err
}

// behind returns the names of the other machines that aren't known to take only the officer's present password.
func (s *Service) behind(o auth.Officer) ([]string, error) {
	reports, err := s.reports()
	names, a := []string{}, s.account(o.ID)
	for _, machine := range s.machines() {
		taken, _ := reports[machine.Device.String()].Values[fieldTaken].(string)
		if machine.Device != s.cfg.Self.Claims.Device && len(a.passwords) > 0 &&
			s.takesShared(s.kindOf(machine), o) && !strings.Contains(taken, a.mark()) {
			names = append(names, machine.Name)
		}
	}
	return names, err
}
