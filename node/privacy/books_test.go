package privacy

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// decide saves a leader's decision about the book of a record, and returns its reference.
func (o *office) decide(action closedbooks.Action, ref, reason string) string {
	r := o.record(ref)
	event := closedbooks.Event{Key: closedbooks.Key{Register: r.c.ID, Year: 2026}, Action: action, Reason: reason}
	event.Leader = "Páo"
	if event.Seq = testkit.Must(o.box.Books())[event.Key].NextSeq(); action == closedbooks.Unlock {
		event.Entry = r.ID
	}
	ids := testkit.Must(o.box.Save(o.t.Context(), engine.Save{
		Officer: "Páo", Class: crdt.ClassRecords, Keeper: closedbooks.Keeper,
		Changes: []engine.Change{{Collection: closedbooks.Collection, Values: testkit.Must(event.Values())}},
	}))
	return closedbooks.Collection + "/" + ids[0].String()
}

func (o *office) decisions(register string) (all []string) {
	for _, event := range testkit.Must(o.box.Books())[closedbooks.Key{Register: register, Year: 2026}].Events {
		all = append(all, string(event.Action)+":"+event.Reason)
	}
	return all
}

func TestAnErasureReachesTheLeadersReasonsAndLeavesHerDecisions(t *testing.T) {
	o := newOffice(t)
	hers, other := o.dossier(name), o.dossier("Vàng A Sử")
	o.decide(closedbooks.Unlock, hers, "Bà ấy đổi địa chỉ")
	o.decide(closedbooks.Unlock, other, "Nhầm")
	o.decide(closedbooks.Reopen, hers, "Ghi sót "+name)
	o.decide(closedbooks.Reopen, hers, "Sót")
	laptop := o.on(o.Laptop("00001"))
	equal(t, "before", laptop.decisions("dossiers")[0], "unlock:Bà ấy đổi địa chỉ")
	check(t, o.erase("theo đơn", hers))
	o.meet(laptop)
	for _, machine := range []*office{o, laptop} {
		equal(t, "after", machine.decisions("dossiers"), "[unlock: unlock:Nhầm reopen: reopen:Sót]")
		machine.wantMissed(0)
	}
	for _, order := range testkit.Must(o.cfg.Erasures.Orders()) {
		for _, rule := range order.Rules { // An older program would refuse a mixed order as a whole.
			equal(t, "the order's collection", rule.Collection, order.Rules[0].Collection)
		}
	}
}

func TestAReasonThatArrivesAfterTheErasureReopensIt(t *testing.T) {
	o := newOffice(t)
	hers := o.dossier(name)
	laptop := o.on(o.Laptop("00001"))
	reason := laptop.decide(closedbooks.Unlock, hers, "Sửa tên "+name)
	check(t, o.erase("theo đơn", hers))
	o.meet(laptop)
	o.wantMissed(1, reason)
	equal(t, "it is asked at the entry", o.questions()[0].Records[0].ID, o.record(hers).ID)
	equal(t, "the command finds it", testkit.Must(o.Find(t.Context(), reason))[0].Sure, true)
	check(t, o.erase("theo đơn", reason))
	o.wantMissed(0)
	equal(t, "decisions", o.decisions("dossiers"), "[unlock:]")
}

func TestACitizensRequestFindsReasonsExceptThoseOfRestrictedEntries(t *testing.T) {
	o := newOffice(t)
	hers := o.dossier(name)
	book := o.add("copies", map[string]any{"NguoiYeuCau": "Vàng A Sử", "GiayTo": "Bằng", "SoBan": int64(1)})
	letter := o.add("letters", map[string]any{"NoiDung": "Tố cáo", "Loai": "denunciation"})
	reason := o.decide(closedbooks.Unlock, book, "Nhầm với "+name)
	o.decide(closedbooks.Unlock, letter, "Người gửi là "+name)
	var refs []string
	for _, candidate := range testkit.Must(o.Holdings(t.Context(), hers, seesAll)) {
		refs = append(refs, candidate.Ref)
	}
	equal(t, "found", refs, []string{hers, reason})
	equal(t, "her extract",
		testkit.Must(o.Extract(t.Context(), hers, refs, seesAll))[1].Facts[0].Value, "Nhầm với "+name)
}

func TestNoOrderErasesADecisionAboutABook(t *testing.T) {
	o := newOffice(t)
	event := o.record(o.decide(closedbooks.Unlock, o.dossier(name), "Nhầm"))
	target := erasures.Target{Collection: closedbooks.Collection, Record: event.ID, Fields: []string{"LyDo", "Viec"}}
	_, err := o.cfg.Erasures.Order(t.Context(), erasures.Request{Officer: admin.ID, Targets: []erasures.Target{target}})
	equal(t, "it is refused", err != nil, true)
	equal(t, "decisions", o.decisions("dossiers"), "[unlock:Nhầm]")
}
