package dispatch

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/testsize"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part/parttest"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestDeclaredFieldsAreInThePack(t *testing.T) {
	pack := testkit.Pack(t)
	testkit.Check(t, errors.Join(
		dispatches.Check(pack), incoming.Check(pack), outgoing.Check(pack), provinceDocuments.Check(pack)))
}

func TestDocumentArrivesFilledInWithTheChosenFile(t *testing.T) {
	n := newNetwork(t)
	n.a.sent(nil, second)
	n.call(n.a, n.b, n.c)

	v := n.b.only().Values
	for field, want := range (values{
		"SoVanBan": "12/QĐ-UBND", "NgayVanBan": "2026-11-20", "CoQuan": "UBND xã Bảo Lâm", "Loai": "Quyết định",
		"TrichYeu": "Phối hợp sửa đường", "TrangThai": "new", "TepDinhKem": []string{file(signedCopy).Item()},
		"ChoDoc": true,
	}) {
		testkit.Equal(t, field, v[field], want)
	}
	testkit.Equal(t, "the sender", *n.b.origin().Sender, "{01290 Xã Bảo Lâm}")
	testkit.Equal(t, "what another commune has", len(n.c.node.All("documents")), 0)
	for name, want := range map[string]bool{signedCopy: true, wordDraft: false} {
		may := testkit.Must(n.server.Unfiltered.PointsTo([]crdt.Scope{n.b.Scope}, file(name).Hash))
		testkit.Equal(t, "the addressee may fetch "+name, may, want)
	}
}

func TestSenderFollowsEachAddressee(t *testing.T) {
	n := newNetwork(t)
	id := n.a.sent(nil, second, third, latecomer)
	testkit.Equal(t, "at first", n.a.states(id), "01273 queued; 01279 queued; 01294 queued")
	n.call(n.a)
	n.Push(n.server.node, n.c.node) // No receipt comes back.
	n.call(n.b, n.a)
	testkit.Equal(t, "with one receipt", n.a.states(id), "01273 arrived; 01279 queued; 01294 unjoined")

	n.b.edit(values{"VaoSoLuc": n.Now().UnixMilli(), "So": "3-1/2026"})
	n.c.edit(values{"TrangThai": "returned", "LyDo": "Thiếu phụ lục"})
	n.joined = append(n.joined, latecomer)
	n.call(n.b, n.c, n.a)
	testkit.Equal(t, "after the clerks", n.a.states(id),
		"01273 registered 3-1/2026; 01279 returned Thiếu phụ lục; 01294 queued")

	n.b.edit(values{"SoDen": "41"})
	late := n.serve(n.Box(latecomer), latecomer)
	n.call(n.b, late, n.a)
	testkit.Equal(t, "in the end", n.a.states(id), "01273 registered 41; 01279 returned Thiếu phụ lục; 01294 arrived")
}

func TestArrivalsAreThoseThatWaitForTheClerk(t *testing.T) {
	n := newNetwork(t)
	for i := range 4 {
		n.a.sent(values{"SoDi": fmt.Sprint(i+1, "/UBND")}, second)
	}
	n.call(n.a, n.b)
	all := n.b.node.All("documents")
	for i, v := range []values{{"VaoSoLuc": n.Now().UnixMilli()}, {"SoDen": "01"}, {"TrangThai": "returned"}} {
		n.b.node.Edit("documents", all[i].ID, v)
	}
	typed := n.b.node.Create("documents", values{"TrichYeu": "Bản giấy", "TrangThai": "new"})

	arrivals := testkit.Must(n.b.Arrivals(t.Context(), n.b.caller))
	testkit.Equal(t, "how many wait", arrivals.Total, 1)
	testkit.Equal(t, "which", arrivals.First[0].ID, all[3].ID)
	testkit.Equal(t, "the typed one has a sender",
		testkit.Must(n.b.Origin(t.Context(), n.b.caller, typed)).Sender != nil, false)
}

func TestWithdrawnDocumentsNoLongerWaitForTheClerk(t *testing.T) {
	n := newNetwork(t)
	ofProvince := n.server.sendDecision(second)
	var ids []crdt.RecordID
	for i := range 7 {
		ids = append(ids, n.a.sent(values{"SoDi": fmt.Sprint(i+1, "/UBND")}, second))
	}
	n.call(n.a, n.b)
	waiting := func() (total int, numbers []string) {
		arrivals := testkit.Must(n.b.Arrivals(t.Context(), n.b.caller))
		parttest.WantWaiting(t, n.b.Part(), arrivals.Total)
		for _, record := range arrivals.First {
			numbers = append(numbers, record.Number)
		}
		return arrivals.Total, slices.Sorted(slices.Values(numbers))
	}
	total, named := waiting()
	testkit.Equal(t, "how many wait, and are named", []int{total, len(named)}, []int{8, 5})

	testkit.Check(t, n.server.Withdraw(t.Context(), n.server.caller, ofProvince))
	for _, id := range ids[:4] {
		n.a.node.Edit("outgoing", id, values{"TrangThai": "withdrawn"})
	}
	n.a.node.Edit("outgoing", ids[4], values{"HanChe": true})
	n.call(n.a, n.b)
	total, named = waiting()
	testkit.Equal(t, "how many are left", total, 3)
	testkit.Equal(t, "which", named, []string{"5/UBND", "6/UBND", "7/UBND"})
	testkit.Equal(t, "the entries", len(n.b.node.All("documents")), 8)
}

func TestReturnedDocumentCanBeSentAgain(t *testing.T) {
	n := newNetwork(t)
	id := n.a.sent(nil, second)
	offered := func() bool {
		return slices.ContainsFunc(n.a.status(id).Choices, func(o DispatchOffice) bool { return o.Code == second })
	}
	n.call(n.a, n.b)
	testkit.Equal(t, "it is offered again", offered(), false)
	n.b.edit(values{"TrangThai": "returned", "LyDo": "Thiếu phụ lục"})
	n.call(n.b, n.a)
	testkit.Equal(t, "it is offered after the return", offered(), true)

	testkit.Check(t, errors.Join(n.a.send(id, second), n.a.send(id, second)))
	n.call(n.a, n.b, n.a)
	testkit.Equal(t, "the entries", len(n.b.node.All("documents")), 2)
	testkit.Equal(t, "the state", n.a.states(id), "01273 arrived")
}

func TestDocumentArrivesOnceWithSeveralMachinesAndRestores(t *testing.T) {
	n := newNetwork(t)
	id := n.a.issue(nil)
	sendersLaptop, clerksLaptop := n.serve(n.Laptop(baoLam), baoLam), n.serve(n.Laptop(second), second)
	n.Sync(n.a.node, sendersLaptop.node)
	oldSender, oldAddressee, oldServer := n.a.node.Backup(), n.b.node.Backup(), n.server.node.Backup()
	n.server, n.a, n.b = n.serveProvince(n.server.node), n.serve(n.a.node, baoLam), n.serve(n.b.node, second)

	testkit.Check(t, errors.Join(n.a.send(id, second, second), sendersLaptop.send(id, second)))
	n.call(n.a, n.b, sendersLaptop, clerksLaptop)
	clerksLaptop.edit(values{"SoDen": "07", "TrangThai": "assigned"})
	n.call(clerksLaptop, n.b)

	n.a, n.b = n.serve(oldSender(), baoLam), n.serve(oldAddressee(), second)
	testkit.Check(t, n.a.send(id, second))
	n.call(n.a, n.b)
	n.server = n.serveProvince(oldServer())
	n.call(n.a, n.b, n.a) // It delivers again before it hears from the addressee.
	testkit.Equal(t, "the number of the one entry", n.b.only().Values["SoDen"], "07")
	testkit.Equal(t, "the state", n.a.states(id), "01273 registered 07")
}

func TestDeletedOrErasedEntryDoesNotComeBack(t *testing.T) {
	n := newNetwork(t)
	id := n.a.sent(nil, second, third)
	n.call(n.a, n.b, n.c)
	n.b.node.Write(engine.Change{Collection: "documents", Record: new(n.b.only().ID), Delete: true})
	n.c.erase("documents", n.c.only().ID)
	n.call(n.b, n.c)
	n.server = n.serveProvince(n.server.node) // It restarts.
	n.call(n.a, n.b, n.c)

	testkit.Equal(t, "the entries", len(n.b.node.All("documents")), 0)
	testkit.Equal(t, "the erased subject", n.c.only().Values["TrichYeu"], nil)
	testkit.Equal(t, "the states", n.a.states(id), "01273 returned; 01279 arrived")
}

func TestRelayRetriesWhatIsHeldOrInterrupted(t *testing.T) {
	n := newNetwork(t)
	n.a.sent(nil, second, third)
	n.Sync(n.a.node, n.server.node)
	for _, failure := range []error{downlink.ErrHeld, testkit.ErrInterrupted} {
		n.server.Province.SaveIn = func(ctx context.Context, saves []engine.Save) ([][]crdt.RecordID, error) {
			if saves[0].Scope == n.b.Scope {
				return nil, failure
			}
			return n.server.node.SaveIn(ctx, saves)
		}
		testkit.Equal(t, "the pass fails", n.server.Relay(t.Context()) != nil, failure != downlink.ErrHeld)
		testkit.Equal(t, "what is delivered meanwhile", n.server.only().Scope, n.c.Scope)
	}
	n.server.Province.SaveIn = n.server.node.SaveIn
	n.call(n.b)
	n.b.only()
}

func TestRelayForgetsSettledDispatchesUntilTheyChange(t *testing.T) {
	n := newNetwork(t)
	id := n.a.sent(nil, second)
	n.a.sent(nil, latecomer)
	n.call(n.a, n.b, n.a)
	testkit.Equal(t, "the open dispatches", len(n.server.Service.relay.open), 0)

	n.b.edit(values{"SoDen": "07"})
	for range 3 { // These are more changes than one page of the feed holds.
		changes := slices.Repeat([]engine.Change{incoming.Create(incoming.Subject.Set("Khác"))}, 200)
		testkit.Check(t, incoming.Save(t.Context(), n.b.Unfiltered, "", changes...))
	}
	n.call(n.b, n.a)
	testkit.Equal(t, "the state", n.a.states(id), "01273 registered 07")
}

func TestDispatchWaitsForItsDocument(t *testing.T) {
	n := newNetwork(t)
	laptop := n.serve(n.Laptop(baoLam), baoLam)
	id := laptop.issue(values{"TrangThai": "numbering"})
	n.a.writeDispatch(id, second, hashOf(signedCopy))
	n.call(n.a, laptop, n.b)
	testkit.Equal(t, "the entries before the issue", len(n.b.node.All("documents")), 0)
	laptop.node.Edit("outgoing", id, values{"TrangThai": "issued"})
	n.call(laptop, n.b)
	n.b.only()
}

func TestDocumentCanBeSentAgainIfItsFileWasTakenOffInTime(t *testing.T) {
	n := newNetwork(t)
	id := n.a.sent(nil, second)
	n.a.node.Edit("outgoing", id, values{"TepDinhKem": []string{file(wordDraft).Item()}})
	n.call(n.a, n.b)
	testkit.Equal(t, "the state", n.a.states(id), "01273 refused")

	request := DispatchRequest{To: []string{second}, Files: []string{hashOf(wordDraft)}}
	testkit.Check(t, n.a.Send(t.Context(), n.a.caller, id, request))
	n.call(n.a, n.b)
	testkit.Equal(t, "the files", n.b.only().Values["TepDinhKem"], []string{file(wordDraft).Item()})
}

func TestDispatchWaitsForAFileFromAnotherMachine(t *testing.T) {
	n := newNetwork(t)
	id := n.a.issue(values{"TepDinhKem": nil})
	n.a.writeDispatch(id, second, hashOf(signedCopy))
	n.call(n.a)
	testkit.Equal(t, "the state", n.a.states(id), "01273 queued")
	n.a.node.Edit("outgoing", id, values{"TepDinhKem": []string{file(signedCopy).Item()}})
	n.call(n.a, n.b)
	n.b.only()
}

func TestSendRefusesWhatMayNotTravel(t *testing.T) {
	n := newNetwork(t)
	issued, erased := n.a.issue(nil), n.a.issue(nil)
	n.a.erase("outgoing", erased)
	encrypted := file(signedCopy)
	encrypted.Type = schema.EncryptedType
	for name, c := range map[string]struct {
		document crdt.RecordID
		to       string
		want     node.Code
	}{
		"a restricted document":     {n.a.issue(values{"HanChe": true}), second, node.Forbidden},
		"one about an officer":      {n.a.issue(values{"VeCanBo": "son"}), second, node.Forbidden},
		"a draft":                   {n.a.issue(values{"TrangThai": "draft"}), second, node.Conflict},
		"a withdrawn one":           {n.a.issue(values{"TrangThai": "withdrawn"}), second, node.Conflict},
		"an erased one":             {erased, second, node.Conflict},
		"one without the file":      {n.a.issue(values{"TepDinhKem": nil}), second, node.Invalid},
		"an encrypted file":         {n.a.issue(values{"TepDinhKem": []string{encrypted.Item()}}), second, node.Invalid},
		"no document":               {idIn("none"), second, node.NotFound},
		"to itself":                 {issued, baoLam, node.Invalid},
		"to another province":       {issued, otherProvince, node.Invalid},
		"to the province, no reply": {issued, caoBang, node.Invalid},
	} {
		testkit.Refused(t, name, n.a.send(c.document, third, c.to), c.want)
	}
	n.a.InProvince = func() bool { return false }
	testkit.Refused(t, "outside a province", n.a.send(issued, second), node.Conflict)
	testkit.Equal(t, "the choices there", len(n.a.status(issued).Choices), 0)
	testkit.Equal(t, "the dispatches", len(n.a.node.All("dispatches")), 0)
}

func TestProvinceDeliversOnlyTheSendersOwnIssuedDocumentsAndFiles(t *testing.T) {
	n := newNetwork(t)
	others := n.c.issue(values{"TepDinhKem": []string{file("rieng.pdf").Item()}})
	restricted, signed := n.a.issue(values{"HanChe": true}), hashOf(signedCopy)
	n.a.writeDispatch(others, second, hashOf("rieng.pdf"))
	n.a.writeDispatch(n.a.issue(nil), second, signed, hashOf("rieng.pdf"))
	n.a.writeDispatch(n.a.issue(nil), second)
	n.a.writeDispatch(n.a.issue(values{"TrangThai": "draft"}), second, signed)
	n.a.writeDispatch(restricted, second, signed)
	for _, to := range []string{baoLam, otherProvince, second + "/front", ""} {
		n.a.writeDispatch(n.a.issue(nil), to, signed)
	}
	n.call(n.c, n.a)
	testkit.Equal(t, "what is delivered", len(n.server.node.All("documents")), 0)
	testkit.Equal(t, "the restricted one", n.a.states(restricted), "01273 refused")

	n.a.node.Edit("outgoing", restricted, values{"HanChe": false})
	n.call(n.a)
	testkit.Equal(t, "what is delivered without a new dispatch", len(n.server.node.All("documents")), 0)
	testkit.Check(t, n.a.send(restricted, second))
	n.call(n.a, n.b)
	n.b.only()
}

func TestOfficeCannotWriteASenderOrAState(t *testing.T) {
	n := newNetwork(t)
	for _, change := range []engine.Change{
		incoming.Create(incoming.Subject.Set("Giả"), incoming.Sender.Set(caoBang)),
		dispatches.Create(dispatches.State.Set(stateRegistered)),
		provinceDocuments.Create(),
	} {
		err := dispatches.Save(t.Context(), n.a.Unfiltered, "", change)
		testkit.Refused(t, change.Collection, err, node.Forbidden)
	}
}

func TestDeliveryOnlyCreatesDocumentsAndNotices(t *testing.T) {
	n := newNetwork(t)
	n.a.sent(nil, second)
	n.call(n.a)
	for name, change := range map[string]engine.Change{
		"an edit":          incoming.Update(n.server.only().ID, incoming.Subject.Set("Khác")),
		"without a key":    incoming.Create(incoming.Subject.Set("Khác")),
		"another register": outgoing.Put("1", outgoing.Subject.Set("Khác")),
	} {
		_, err := n.server.node.SaveIn(t.Context(), []engine.Save{delivery{to: second}.save("", change)})
		testkit.Refused(t, name, err, node.Forbidden)
	}
}

func TestReplyIsLinkedAtBothEnds(t *testing.T) {
	n := newNetwork(t)
	id := n.a.sent(nil, second)
	n.call(n.a, n.b)
	reply := n.b.issue(values{"TuVanBan": n.b.only().ID.String(), "SoDi": "05/UBND-KT"})
	testkit.Equal(t, "whom it answers", n.b.status(reply).Answers, baoLam)
	testkit.Check(t, n.b.send(reply, baoLam, third))
	n.call(n.b, n.a, n.c)

	testkit.Equal(t, "beside the first document", n.a.states(id), "01273 arrived reply 05/UBND-KT")
	testkit.Equal(t, "what the reply answers", n.a.origin().Answers.ID, id)
	testkit.Equal(t, "what a third commune learns of it", n.c.only().Values["TraLoiCho"], nil)
}

func TestReplyToADocumentThatWentElsewhereIsNotLinked(t *testing.T) {
	n := newNetwork(t)
	id := n.a.sent(nil, second)
	letter := n.server.sendDecision(second)
	for from, source := range map[string]crdt.RecordID{baoLam: n.a.node.All("dispatches")[0].ID, caoBang: letter} {
		forger, d := n.Impostor(third), delivery{from, third, source}
		testkit.Must(forger.SaveIn(t.Context(), []engine.Save{n.c.entry(d, "", subject("Giả"))}))
		n.Sync(forger, n.c.node)
		n.c.sent(values{"TuVanBan": d.id().String()}, from)
	}
	n.call(n.a, n.c, n.a)
	testkit.Equal(t, "its issuer", n.a.only().Values["CoQuan"], issuerOf(n.a.office(third)))
	testkit.Equal(t, "what it answers", n.a.only().Values["TraLoiCho"], nil)
	testkit.Equal(t, "beside the commune's document", n.a.states(id), "01273 queued")
	testkit.Equal(t, "beside the province's", n.server.states(letter), "01273 queued")
}

func TestAddresseesAreToldOnceOfARecall(t *testing.T) {
	for recall, act := range map[string]func(*machine, crdt.RecordID){
		recallErased:     func(m *machine, id crdt.RecordID) { m.erase("outgoing", id) },
		recallRestricted: func(m *machine, id crdt.RecordID) { m.node.Edit("outgoing", id, values{"HanChe": true}) },
		recallWithdrawn:  func(m *machine, id crdt.RecordID) { m.node.Edit("outgoing", id, values{"TrangThai": "withdrawn"}) },
	} {
		t.Run(recall, func(t *testing.T) {
			n := newNetwork(t)
			id := n.a.sent(nil, second, third, latecomer)
			n.call(n.a, n.b, n.c)
			n.b.edit(values{"NguoiVaoSo": "hoa", "NguoiLam": "son"})
			n.c.node.Write(engine.Change{Collection: "documents", Record: new(n.c.only().ID), Delete: true})
			n.call(n.b, n.c)
			act(n.a, id)
			n.joined = append(n.joined, latecomer)
			n.call(n.a)
			testkit.Equal(t, "the notices before a restart", len(n.server.notices()), 2)
			n.server = n.serveProvince(n.server.node)
			n.call(n.b, n.c)

			told := n.b.notices()
			if len(told) != 1 || !strings.HasPrefix(told[0], "Xã Bảo Lâm has "+recall) ||
				!strings.Contains(told[0], "12/QĐ-UBND") || !strings.Contains(told[0], "hoa") {
				t.Errorf("the notices are %q", told)
			}
			testkit.Equal(t, "on the document's page", n.b.origin().Recalls, []string{recall})
			testkit.Equal(t, "the addressee's copy", n.b.only().Values["TrichYeu"], "Phối hợp sửa đường")
			testkit.Equal(t, "the notices about a deleted copy", len(n.c.notices()), 1)
			testkit.Equal(t, "the states", n.a.states(id), "01273 arrived; 01279 returned; 01294 refused")
		})
	}
}

func TestErasureThatComesWithTheDispatchStopsIt(t *testing.T) {
	n := newNetwork(t)
	id := n.a.sent(nil, second)
	n.Push(n.a.node, n.server.node)
	n.a.erase("outgoing", id)
	n.Push(n.a.node, n.server.node)
	testkit.Check(t, n.server.Relay(t.Context()))
	testkit.Equal(t, "what is delivered", len(n.server.node.All("documents")), 0)
}

func TestRestrictionCoversTheReasonsForReturns(t *testing.T) {
	c, _ := testkit.Pack(t).Collection(outgoing.Name())
	field, _ := c.Field(string(outgoing.Returns))
	testkit.Equal(t, "they are encrypted", c.Encrypts(field), true)
}

func TestManyLongReasonsDoNotStopTheRelay(t *testing.T) {
	testsize.FullOnly(t)
	n := newNetwork(t)
	id := n.a.issue(nil)
	for range 45 {
		testkit.Check(t, n.a.send(id, second))
		n.call(n.a, n.b)
		arrived := testkit.Must(n.b.Arrivals(t.Context(), n.b.caller)).First[0]
		n.b.node.Edit("documents", idIn(arrived.ID), values{"TrangThai": "returned", "LyDo": strings.Repeat("ạ", 500)})
		n.call(n.b, n.a)
	}
	testkit.Equal(t, "the state", n.a.states(id), "01273 returned")
}

func TestErasureCoversTheReasonsForReturns(t *testing.T) {
	n := newNetwork(t)
	id := n.a.sent(nil, second, third)
	n.call(n.a, n.b, n.c)
	n.b.edit(values{"TrangThai": "returned", "LyDo": "Bà Hoa không ở xã này"})
	n.call(n.b, n.a)
	n.a.erase("outgoing", id)
	n.c.edit(values{"TrangThai": "returned", "LyDo": "Bà Hoa đã chuyển đi"})
	n.call(n.a, n.c, n.a)
	testkit.Equal(t, "the states", n.a.states(id), "01273 returned; 01279 returned")
}
