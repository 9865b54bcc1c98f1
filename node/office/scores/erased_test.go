package scores

import (
	"reflect"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestErasingWorkChangesNoScore(t *testing.T) {
	m, task := withOpenTask(t, 3)
	m.choose(map[string]string{"outgoing" + issuing: "DC.01"})
	m.handOver("head", task, "lan", "hoa", "")
	m.step("head", "tasks", task, values{"NguoiLam": "lan"}, steps.Step{Move: "assign", Back: true, Of: 1})
	m.goTo(8)
	m.handOver("head", task, "lan", "son", steps.Away)
	m.goTo(12)
	m.finish(task)
	outgoing, _ := m.Pack().Collection("outgoing")
	document := m.node.Create(outgoing.ID, values{"Loai": "TB", "TrichYeu": "Lịch trực", "NguoiSoan": "lan"})
	for _, move := range outgoing.Moves {
		if move.To == outgoing.Numbering.Then {
			issued := values{"TrangThai": move.To, "SoDi": "05/TB-UBND", "NgayBanHanh": "2026-12-12"}
			m.step("hoa", outgoing.ID, document, issued, steps.Step{Move: move.ID})
			break
		}
	}
	m.goTo(20)
	sheets := func() map[string][]ScoreLine {
		all := map[string][]ScoreLine{}
		for _, officer := range []string{"lan", "hoa", "son"} {
			for _, line := range m.sheet(officer).Lines {
				line.Title, line.Subject = "", "" // These are what the erasure takes.
				all[officer] = append(all[officer], line)
			}
		}
		return all
	}
	before := sheets()
	if len(before["hoa"]) != 1 {
		t.Fatalf("Hoa has %s, want only the issuing", describe(before["hoa"]))
	}

	request := erasures.Request{Officer: "minh"}
	for collection, id := range map[string]crdt.RecordID{"tasks": task, outgoing.ID: document} {
		c, _ := m.Pack().Collection(collection)
		target := erasures.Target{Collection: collection, Record: id}
		for _, f := range c.PersonalFields() {
			target.Fields = append(target.Fields, f.Name)
		}
		request.Targets = append(request.Targets, target)
	}
	eraser := erasures.New(erasures.Config{Env: part.Env{Unfiltered: m.node.Engine, Now: m.Now}, LoadedPack: m.Pack()})
	testkit.Must(eraser.Order(t.Context(), request))
	if after := sheets(); !reflect.DeepEqual(after, before) {
		t.Errorf("the sheets were\n%+v\nand are\n%+v", before, after)
	}
}
