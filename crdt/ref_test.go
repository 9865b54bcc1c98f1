package crdt

import "testing"

func TestRandomRefsDifferIfAnythingOfTheirSavesDoes(t *testing.T) {
	log := LogID{Scope: "c/1", Class: ClassRecords}
	seen := map[RecordID]string{}
	for name, ref := range map[string]Ref{
		"the first":           (&Entry{Log: log, Seq: 2}).RandomRef([8]byte{}),
		"other random bytes":  (&Entry{Log: log, Seq: 2}).RandomRef([8]byte{1}),
		"another time":        (&Entry{Log: log, Seq: 2, Stamp: 1}).RandomRef([8]byte{}),
		"another predecessor": (&Entry{Log: log, Seq: 2, Prev: Hash{1}}).RandomRef([8]byte{}),
		"the save's second":   (&Entry{Log: log, Seq: 2, Ops: make([]Op, 1)}).RandomRef([8]byte{}),
	} {
		if other, taken := seen[ref.ID()]; taken || !ref.IsRandom() {
			t.Errorf("%s has the name %+v, like %q", name, ref, other)
		}
		seen[ref.ID()] = name
	}
	for _, old := range []Ref{
		{Dot: Dot{Log: log, Seq: 2}}, {Dot: Dot{Log: BranchName(log, Hash{1}), Seq: 2}}, RefByKey("c/1", "cases", "key"),
	} {
		if old.IsRandom() {
			t.Errorf("%+v is taken for a random name", old)
		}
	}
}

func TestCompactionKeepsADeletedRecordWithARandomName(t *testing.T) {
	log := LogID{Scope: "c/1", Class: ClassRecords}
	creation := &Entry{Log: log, Seq: 1}
	for ref, wantKept := range map[Ref]bool{creation.RandomRef([8]byte{1}): true, {Dot: creation.Dot(0)}: false} {
		r := NewRecord(log.Scope, "cases", ref)
		r.Apply(&Entry{Log: log, Seq: 1, Ops: []Op{r.Create(nil)}}, 0, nil)
		r.Apply(&Entry{Log: log, Seq: 2, Ops: []Op{r.Delete(nil)}}, 0, nil)
		floor := []Pos{{Log: log, Seq: 2}}
		if closed, kept := r.Closed(floor), r.Compact(floor); closed == wantKept || kept != wantKept || r.Exists() {
			t.Errorf("%+v is closed: %v, kept: %v, and exists: %v", ref, closed, kept, r.Exists())
		}
	}
}
