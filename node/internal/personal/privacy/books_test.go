package privacy

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/base/closing"
	"github.com/vungxa/vungxa/node/internal/personal/erasures"
	"github.com/vungxa/vungxa/node/internal/testkit"
)

// decide saves a leader's decision about the book of a record, and returns its reference.
func (o *office) decide(action closing.Action, ref, reason string) string {
	r := o.record(ref)
	event := closing.Event{Key: closing.Key{Register: r.c.ID, Year: 2026}, Action: action, Reason: reason}
	event.Leader = "Páo"
	if event.Seq = testkit.Must(o.box.Books())[event.Key].NextSeq(); action == closing.Unlock {
		event.Entry = r.ID
	}
	ids := testkit.Must(o.box.Save(o.t.Context(), engine.Save{
		Officer: "Páo", Class: crdt.ClassRecords, Keeper: closing.Keeper,
		Changes: []engine.Change{{Collection: closing.Collection, Values: testkit.Must(event.Values())}},
	}))
	return closing.Collection + "/" + ids[0].String()
}

func (o *office) decisions(register string) (all []string) {
	for _, event := range testkit.Must(o.box.Books())[closing.Key{Register: register, Year: 2026}].Events {
		all = append(all, string(event.Action)+":"+event.Reason)
	}
	return all
}

func TestAnErasureReachesTheLeadersReasonsAndLeavesHerDecisions(t *testing.T) {
	o := newOffice(t)
	hers, other := o.dossier(name), o.dossier("Vàng A Sử")
	o.decide(closing.Unlock, hers, "Bà ấy đổi địa chỉ")
	o.decide(closing.Unlock, other, "Nhầm")
	o.decide(closing.Reopen, hers, "Ghi sót "+name)
	o.decide(closing.Reopen, hers, "Sót")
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
	reason := laptop.decide(closing.Unlock, hers, "Sửa tên "+name)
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
	reason := o.decide(closing.Unlock, book, "Nhầm với "+name)
	o.decide(closing.Unlock, letter, "Người gửi là "+name)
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
	event := o.record(o.decide(closing.Unlock, o.dossier(name), "Nhầm"))
	target := erasures.Target{Collection: closing.Collection, Record: event.ID, Fields: []string{"LyDo", "Viec"}}
	_, err := o.cfg.Erasures.Order(t.Context(), erasures.Request{Officer: admin.ID, Targets: []erasures.Target{target}})
	equal(t, "it is refused", err != nil, true)
	equal(t, "decisions", o.decisions("dossiers"), "[unlock:Nhầm]")
}
