package doctor

import (
	"encoding/json"
	"errors"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/machine/backups"
	"github.com/vungxa/vungxa/node/peers/connections/wstransport"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAnonymousProblemsKeepNumbersAndLoseNamesPathsAndErrors(t *testing.T) {
	s, private := healthy(), node.Text{VI: `D:\Lan\sao lưu`, EN: `D:\Lan\backups`}
	s.peer.Name, s.peer.State, s.peer.Why = "Lan's server", Down, &private
	s.probes = map[string]error{"Lan.example:8710": errors.Join(wstransport.ErrUnreachable, syscall.ECONNREFUSED)}
	s.ahead, s.room.Free, s.backup = nil, 5<<30, noon.Add(-10*24*time.Hour)
	s.loops = []loop.Status{{Name: "backups.daily", Failures: 4, LastError: errors.New("open /home/Lan")}}
	s.Stored.Daily = func() (backups.DailyBackups, error) {
		return backups.DailyBackups{Destinations: []backups.BackupDestination{{Problem: &private}}}, nil
	}
	diagnosis := New(s.Config).Doctor(t.Context())
	if inside := string(testkit.Must(json.Marshal(diagnosis.Checks))); strings.Count(inside, "Lan") < 6 {
		t.Fatalf("the office's own diagnosis lacks the names: %s", inside)
	}

	problems := diagnosis.AnonymousProblems()
	outside := string(testkit.Must(json.Marshal(problems)))
	if strings.Contains(outside, "Lan") || strings.Contains(outside, "%!") {
		t.Errorf("the problems are %s", outside)
	}
	for _, want := range []string{
		"Not connected to the province's server. [withheld]", "The disk is 95 % full.", "port 8710",
		"The newest backup is old: 2026-09-25 12:00.", "The background task backups.daily has failed 4 times",
		"Hãy cắm lại ổ sao lưu.",
	} {
		if !strings.Contains(outside, want) {
			t.Errorf("%q is missing from %s", want, outside)
		}
	}
	testkit.Equal(t, "first and last", problems[0].Result+" "+problems[len(problems)-1].Result, "failed warning")
}

func TestAnonymousProblemsKeepTheAdviceAboutAWay(t *testing.T) {
	s := healthy()
	s.peer.State, s.ahead = Down, nil
	s.probes = map[string]error{"Lan.example:8710": errors.Join(wstransport.ErrName, errors.New("lookup Lan.example"))}
	diagnosis := New(s.Config).Doctor(t.Context())
	outside := string(testkit.Must(json.Marshal(diagnosis.AnonymousProblems())))
	if strings.Contains(outside, "Lan") || !strings.Contains(outside, "Check the network and the spelling") {
		t.Errorf("the problems are %s", outside)
	}
}

func TestAHealthyMachineHasNoAnonymousProblems(t *testing.T) {
	diagnosis := New(healthy().Config).Doctor(t.Context())
	testkit.Equal(t, "problems", len(diagnosis.AnonymousProblems()), 0)
}

func TestAFindingWithoutAnAnonymousWordingIsWithheld(t *testing.T) {
	name := node.Text{VI: "Lan", EN: "Lan"}
	diagnosis := Diagnosis{Checks: []HealthCheck{{ID: "store", Result: Failed, Finding: name, Advice: &name}}}
	testkit.Equal(t, "the problem", diagnosis.AnonymousProblems()[0],
		HealthCheck{ID: "store", Result: Failed, Finding: withheld})
}
