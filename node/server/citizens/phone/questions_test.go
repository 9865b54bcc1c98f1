package phone

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/places/succession"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/office/people/hamletquestions"
	"github.com/vungxa/vungxa/node/records/checkpoints/erasure"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

const (
	ownHamlet, otherHamlet = "Nà Pồng", "Khe Mẫu"
	otherSecret            = "BBBBBBBBBBBBBBBBBBBBBB"
	otherSlip              = commune + "." + otherSecret
)

// newAskingProvince has a second hamlet with a slip.
func newAskingProvince(t *testing.T) *province {
	p := newProvince(t)
	p.box.Create("hamlets", object{"Ten": otherHamlet})
	p.writeSlip(otherSecret, object{"Thon": otherHamlet, "Mau": []string{"danger"}})
	return p
}

// saveAt saves as the office's feature does, and syncs.
func (p *province) saveAt(office *testkit.Node, change engine.Change) string {
	p.t.Helper()
	ids, err := office.Save(p.t.Context(), engine.Save{
		Officer: "lan", Keeper: "hamletquestions", Class: crdt.ClassRecords, Changes: []engine.Change{change},
	})
	testkit.Check(p.t, err)
	p.Sync(office, p.hub)
	return ids[0].String()
}

func (p *province) cattle(hamlets string, more object) engine.Change {
	values := object{
		"TieuDe": "Gia súc chết rét", "NoiDung": "Đếm từ 05/01.", "CacThon": hamlets, "DaDong": false,
		"HoiLuc": p.Now().UnixMilli(), "Han": p.Now().Add(time.Hour).UnixMilli(), "CanBo": "Nông Thị Hoa",
		"BaoCao": "bao-cao-7", "LoiHoi": []string{"Trâu chết", "Cần rơm", "Ghi chú"},
		"CauHoi": []string{
			`{"key":"1","kind":"number","unit":"con","place":"C7"}`,
			`{"key":"2","kind":"yesno"}`, `{"key":"3","kind":"text"}`,
		},
	}
	maps.Copy(values, more)
	return engine.Change{Collection: hamletquestions.Collection, Values: values}
}

func (p *province) put(hamlets string, more object) string {
	p.t.Helper()
	return p.saveAt(p.box, p.cattle(hamlets, more))
}

func (p *province) slipOf(key string) (got slip) {
	p.t.Helper()
	testkit.Check(p.t, json.Unmarshal(p.serve(request(key, "GET", "slip", nil)).Body.Bytes(), &got))
	return got
}

func (p *province) wantRequests(key string, want ...string) {
	p.t.Helper()
	var got []string
	for _, offer := range p.slipOf(key).Questions {
		got = append(got, strings.TrimPrefix(offer.ID, "question:"))
	}
	if !slices.Equal(got, want) {
		p.t.Errorf("the slip shows %v, want %v", got, want)
	}
}

func counted(request, hamlet, buffaloes string, replaces ...string) object {
	return object{
		"form": "question:" + request, "hamlet": hamlet, "replaces": replaces,
		"answers": []object{{"name": "1", "value": buffaloes}},
	}
}

func (p *province) open(key, request string, at time.Time) answer {
	p.t.Helper()
	return p.ask(key, "PUT", fmt.Sprintf("openings/question:%s?at=%d", request, at.UnixMilli()), nil)
}

func (p *province) grid(request string) hamletquestions.HamletGrid {
	p.Sync(p.box, p.hub)
	return testkit.Must(hamletquestions.ReadGrid(p.box.Engine, testkit.Pack(p.t), request))
}

func (p *province) wantBuffaloes(request string, want ...string) {
	p.t.Helper()
	var got []string
	for _, row := range p.grid(request).Rows {
		got = append(got, row.Cells[0].Value)
	}
	if !slices.Equal(got, want) {
		p.t.Errorf("the hamlets have %q, want %q", got, want)
	}
}

var noted = answer{Code: http.StatusOK}

func TestSlipShowsOnlyItsHamletsOpenRequestsAndNoAnswer(t *testing.T) {
	p := newAskingProvince(t)
	both, theirs := p.put(ownHamlet+"\n"+otherHamlet, nil), p.put(otherHamlet, object{"HoiLuc": p.Now().UnixMilli() + 1})
	elsewhere := p.Box(neighbour)
	p.saveAt(elsewhere, p.cattle(ownHamlet, nil))
	before := p.serve(request(goodSlip, "GET", "slip", nil)).Body.String()
	p.want("its answer", p.send(1, counted(both, ownHamlet, "7531")), accepted)
	p.want("the other's", p.ask(otherSlip, "PUT", "forms/"+idOf(2), counted(both, otherHamlet, "8642")), accepted)

	p.wantRequests(otherSlip, theirs, both)
	want := []hamletquestions.Offer{{
		Form: hamletforms.Form{ID: "question:" + both, Title: "Gia súc chết rét", Fields: []hamletforms.Field{
			{Name: "1", Label: "Trâu chết", Type: "count", Unit: "con", Max: 1e12 - 1},
			{Name: "2", Label: "Cần rơm", Type: "flag"}, {Name: "3", Label: "Ghi chú", Type: "text", Max: 200},
		}},
		Text: "Đếm từ 05/01.", AskedMS: p.Now().UnixMilli(), DueMS: p.Now().Add(time.Hour).UnixMilli(),
	}}
	if got := p.slipOf(goodSlip).Questions; !reflect.DeepEqual(got, want) {
		t.Errorf("the slip shows %+v", got)
	}
	shown := p.serve(request(goodSlip, "GET", "slip", nil)).Body.String()
	if shown != before {
		t.Errorf("the answers have changed the slip: %s", shown)
	}
	shown += p.serve(request(goodSlip, "POST", "status", object{"ids": []string{idOf(1), idOf(2)}})).Body.String()
	for _, hidden := range []string{`"7531"`, `"8642"`, "Thị Hoa", "bao-cao-7", "C7", otherHamlet} {
		if strings.Contains(shown, hidden) {
			t.Errorf("%s travels down: %s", hidden, shown)
		}
	}
}

func TestClosedAndWithdrawnRequestsLeaveThePublicSideAndKeepLateAnswers(t *testing.T) {
	p := newAskingProvince(t)
	closed, withdrawn := p.put(ownHamlet, nil), p.put(ownHamlet, object{"HoiLuc": p.Now().UnixMilli() - 1})
	p.wantRequests(goodSlip, closed, withdrawn)
	p.want("in time", p.send(1, counted(closed, ownHamlet, "4")), accepted)
	p.Sync(p.box, p.hub)
	pack := func() *schema.Pack { return testkit.Pack(t) }
	office, ctx := hamletquestions.New(part.Env{Unfiltered: p.box.Engine, Pack: pack, Now: p.Now}), t.Context()
	testkit.Check(t, office.Acknowledge(ctx))
	testkit.Check(t, office.Close(ctx, "Hoa", closed, false))
	testkit.Check(t, office.Close(ctx, "Hoa", withdrawn, true))
	p.Sync(p.box, p.hub)
	p.wantRequests(goodSlip)

	p.want("after closing", p.send(2, counted(closed, ownHamlet, "5", idOf(1))), accepted)
	p.want("after the withdrawal", p.send(3, counted(withdrawn, ownHamlet, "6")), accepted)
	p.wantBuffaloes(closed, "5")
	p.wantBuffaloes(withdrawn, "6")
	for n, want := range map[int]status{
		1: {State: "office", Held: true}, 2: {State: "province", Fate: "late"}, 3: {State: "province", Fate: "withdrawn"},
	} {
		if want.ID, want.Wanted = idOf(n), []wanted{}; !reflect.DeepEqual(p.status(n), want) {
			t.Errorf("answer %d is %+v", n, p.status(n))
		}
	}
}

func TestSlipCannotAnswerOrOpenWhatItsHamletWasNotAsked(t *testing.T) {
	p := newAskingProvince(t)
	both, theirs := p.put(ownHamlet+"\n"+otherHamlet, nil), p.put(otherHamlet, nil)
	elsewhere := p.saveAt(p.Box(neighbour), p.cattle(ownHamlet, nil))
	for _, id := range []string{theirs, elsewhere, idOf(9), "x"} {
		p.want("an answer to "+id, p.send(1, counted(id, ownHamlet, "1")), invalid)
		p.want("an answer in another's name to "+id, p.send(1, counted(id, otherHamlet, "1")), invalid)
		p.want("an opening of "+id, p.open(goodSlip, id, p.Now()), invalid)
	}
	p.want("an answer that was written with another slip", p.send(1, counted(both, otherHamlet, "1")), invalid)
	if n := len(p.hub.All("hamlet_answers")) + len(p.hub.All("hamlet_openings")); n != 0 {
		t.Errorf("%d records are stored", n)
	}
}

func TestSlipReplacesOnlyItsOwnHamletsAnswersFromPhones(t *testing.T) {
	p := newAskingProvince(t)
	id := p.put(ownHamlet+"\n"+otherHamlet, nil)
	p.want("the other's", p.ask(otherSlip, "PUT", "forms/"+idOf(1), counted(id, otherHamlet, "9")), accepted)
	// The second correction arrives first, and the answer before them last.
	p.want("the last", p.ask(goodSlip, "PUT", "forms/"+idOf(4)+"/corrects/"+idOf(3),
		counted(id, ownHamlet, "7", idOf(1), idOf(2), idOf(3), idOf(4))), accepted)
	p.want("the second", p.send(3, counted(id, ownHamlet, "6", idOf(2))), accepted)
	p.want("the first", p.send(2, counted(id, ownHamlet, "5")), accepted)
	p.want("the last, changed", p.send(4, counted(id, ownHamlet, "70")), accepted)
	p.want("the other's, changed", p.send(1, counted(id, ownHamlet, "90")), accepted)
	p.wantBuffaloes(id, "7", "9")

	officers := p.saveAt(p.box, engine.Change{Collection: "hamlet_typed_answers", Values: object{
		"YeuCau": id, "Thon": ownHamlet, "GiaTri": []string{"1: 8"}, "CanBo": "Hoa",
	}})
	p.want("over the officer's", p.send(5, counted(id, ownHamlet, "2", idOf(4), officers)), accepted)
	if row := p.grid(id).Rows[0]; !row.Cells[0].Differs || len(row.Answers) != 2 {
		t.Errorf("the row is %+v", row)
	}
	if n := len(p.hub.All(hamletforms.Collection)); n != 0 {
		t.Errorf("%d answers wait as forms", n)
	}
}

func TestAnswersAreCheckedAndLimitedWhileFormsStillPass(t *testing.T) {
	p := newAskingProvince(t)
	id := p.put(ownHamlet, nil)
	saying := func(given ...object) object {
		return object{"form": "question:" + id, "hamlet": ownHamlet, "answers": given}
	}
	one := object{"name": "1", "value": "1"}
	for name, bad := range map[string]object{
		"words for a number": counted(id, ownHamlet, "=1+1"), "no value": saying(), "a question twice": saying(one, one),
		"a blank": counted(id, ownHamlet, " "), "no such question": saying(object{"name": "9", "value": "1"}),
		"a long text":     saying(object{"name": "3", "value": strings.Repeat("ạ", 201)}),
		"a malformed ID":  counted(id, ownHamlet, "1", "x"),
		"a long ancestry": counted(id, ownHamlet, "1", slices.Repeat([]string{idOf(7)}, 101)...),
	} {
		p.want(name, p.send(1, bad), invalid)
	}
	p.want("a large body", p.send(1, saying(object{"name": "3", "value": strings.Repeat(" ", maxBody)})), tooLarge)
	p.want("markup", p.send(1, saying(object{"name": "3", "value": "<b>rơm</b>\x1b\u202e\nkhô"})), accepted)
	if got := p.grid(id).Rows[0].Cells[2].Value; got != "<b>rơm</b> khô" {
		t.Errorf("the text is stored as %q", got)
	}
	for n := 2; n <= 50; n++ {
		p.want("a correction", p.send(n, counted(id, ownHamlet, "1")), accepted)
	}
	p.start()
	full := answer{Code: http.StatusInsufficientStorage, Error: "answers_full"}
	p.want("one too many", p.send(51, counted(id, ownHamlet, "1")), full)
	p.want("a form", p.send(52, damage()), accepted)
	notice := p.put(ownHamlet, object{"CauHoi": nil, "LoiHoi": nil})
	p.want("a notice", p.send(53, object{"form": "question:" + notice, "hamlet": ownHamlet}), accepted)
}

func TestOpeningIsSavedOnceAndLiesBetweenAskingAndArriving(t *testing.T) {
	p := newAskingProvince(t)
	asked := p.Now()
	ids := []string{p.put(ownHamlet, nil), p.put(ownHamlet, nil), p.put(ownHamlet, nil)}
	p.slipOf(goodSlip)
	if n := len(p.hub.All("hamlet_openings")); n != 0 {
		t.Fatalf("fetching has made %d openings", n)
	}
	p.Advance(5 * time.Hour)
	now, morning := p.Now(), asked.Add(time.Hour)
	for i, c := range []struct{ claimed, want time.Time }{
		{morning, morning}, {asked.Add(-time.Hour), now}, {now.AddDate(30, 0, 0), now},
	} {
		p.want("the opening", p.open(goodSlip, ids[i], c.claimed), noted)
		p.want("another", p.open(goodSlip, ids[i], asked), noted)
		if got := p.grid(ids[i]).Rows[0].OpenedMS; got != c.want.UnixMilli() {
			t.Errorf("an opening at %v is dated %v", c.claimed, time.UnixMilli(got))
		}
	}
}

func TestSlipCountsTheRequestsThatItHasNoRoomFor(t *testing.T) {
	for name, text := range map[string]string{"short": "Rét.", "long": strings.Repeat("ạ", 1000)} {
		t.Run(name, func(t *testing.T) {
			p, newest := newAskingProvince(t), ""
			for range 33 {
				p.Advance(time.Minute)
				newest = p.put(ownHamlet, object{"NoiDung": text})
			}
			got, size := p.slipOf(goodSlip), p.serve(request(goodSlip, "GET", "slip", nil)).Body.Len()
			if got.More == 0 || len(got.Questions)+got.More != 33 || got.Questions[0].ID != "question:"+newest ||
				size > 40<<10 {
				t.Errorf("the slip has %d bytes, %d requests and %d more", size, len(got.Questions), got.More)
			}
		})
	}
}

func TestNoticesYieldToQuestionsAndLeaveByTheProvincesClock(t *testing.T) {
	const day = 24 * time.Hour
	p := newAskingProvince(t)
	question := p.put(ownHamlet, object{"Han": p.Now().Add(10 * day).UnixMilli()})
	notify := func(officeClock time.Duration) string {
		p.Advance(time.Minute)
		change := p.cattle(ownHamlet, object{"HoiLuc": p.Now().Add(officeClock).UnixMilli()})
		for _, name := range []string{"Han", "CauHoi", "LoiHoi"} {
			delete(change.Values, name)
		}
		id := p.saveAt(p.box, change)
		forms := &hamletforms.Intake{Env: part.Env{Unfiltered: p.hub.Engine, Now: p.Now}, SaveIn: p.hub.SaveIn}
		testkit.Check(t, (&hamletquestions.Intake{Forms: forms}).NoteShown(t.Context()))
		return id
	}
	for range 30 {
		notify(0)
	}
	frost := notify(-365 * day)
	if got := p.slipOf(goodSlip); got.Questions[0].ID != "question:"+question ||
		got.Questions[1].ID != "question:"+frost || got.More != 2 {
		t.Errorf("the slip begins with %+v, and lacks %d", got.Questions[:2], got.More)
	}
	p.Advance(15 * day)
	p.wantRequests(goodSlip, question)
	p.Advance(10 * day)
	p.wantRequests(goodSlip)
	p.want("an answer after that", p.send(1, counted(question, ownHamlet, "7")), accepted)
}

func TestLookThatFindsNoNewsIsDatedAndCostsNoMoreThanBefore(t *testing.T) {
	p := newAskingProvince(t)
	p.put(ownHamlet, nil)
	r := request(goodSlip, "GET", "slip", nil)
	r.Header.Set("If-None-Match", p.serve(r).Header().Get("ETag"))
	p.heard = p.Now().Add(time.Hour)
	p.Advance(3 * time.Hour)
	w := p.serve(r)
	if got := w.Header().Get("X-News"); w.Code != http.StatusNotModified || got != fmt.Sprint(p.heard.UnixMilli()) {
		t.Errorf("the look gets %d, with news until %s", w.Code, got)
	}
	// 1.3.0 sent the headers of every public answer, and these two.
	before := p.serve(request(goodSlip, "POST", "status", object{})).Header()
	before.Del("Content-Type")
	before.Set("ETag", w.Header().Get("ETag"))
	before.Set("Vary", "Accept-Encoding")
	if got := sizeOf(w.Header()) + w.Body.Len(); got > sizeOf(before) {
		t.Errorf("the look takes %d bytes, and took %d", got, sizeOf(before))
	}
	p.put(ownHamlet, nil)
	if w := p.serve(r); w.Code != http.StatusOK {
		t.Errorf("a new request gets %d", w.Code)
	}
}

func sizeOf(h http.Header) int {
	var written bytes.Buffer
	return testkit.Must(&written, h.Write(&written)).Len()
}

func TestSlipReadsNeitherOldRequestsNorOtherCommunes(t *testing.T) {
	p := newAskingProvince(t)
	elsewhere := p.Box(neighbour)
	p.put(ownHamlet, nil)
	reads := func(history int) int {
		for range history {
			p.put(ownHamlet, object{"DaDong": true})
			p.saveAt(elsewhere, p.cattle(ownHamlet, nil))
		}
		p.slipOf(goodSlip)
		p.saveAt(elsewhere, p.cattle(ownHamlet, nil))
		return p.hub.Reads(func() { p.slipOf(goodSlip) })
	}
	if few, many := reads(2), reads(20); many > few {
		t.Errorf("a slip takes %d reads, and %d after ten times the history", few, many)
	}
}

func TestMergedHamletsKeepTheirRequestsAndCountOnce(t *testing.T) {
	p := newAskingProvince(t)
	theirs := p.put(otherHamlet, nil)
	p.Advance(time.Minute)
	both := p.put(ownHamlet+"\n"+otherHamlet, nil)
	p.Advance(time.Minute)
	p.put("Bản Xa", nil)
	p.want("before the merger", p.ask(otherSlip, "PUT", "forms/"+idOf(1), counted(both, otherHamlet, "3")), accepted)
	merger := []succession.Change{{Merged: []string{otherHamlet}, Into: ownHamlet}}
	p.pack.Successors.HamletsOf = map[string]*succession.Map{commune: succession.On("2027-01-01", merger, strings.Clone)}
	p.wantRequests(goodSlip, both, theirs)
	p.wantRequests(otherSlip, both, theirs)
	for _, offer := range p.slipOf(otherSlip).Questions {
		want := offer.ID == hamletquestions.FormPrefix+both
		if got := strings.HasPrefix(offer.Text, "Chỉ tính phần "+otherHamlet+" cũ."); got != want {
			t.Errorf("the head is told to count only his part: %t, want %t", got, want)
		}
	}
	p.want("its own part", p.send(2, counted(both, ownHamlet, "5")), accepted)
	p.want("written with the old slip", p.send(3, counted(both, otherHamlet, "4", idOf(1))), accepted)
	p.want("for the merged hamlet", p.send(4, counted(theirs, ownHamlet, "6")), accepted)
	p.wantBuffaloes(both, "5", "4")
	p.wantBuffaloes(theirs, "6")
}

func TestProvinceWhosePackHasNoQuestionsStillTakesForms(t *testing.T) {
	p := newProvince(t)
	p.pack.Collections = slices.DeleteFunc(slices.Clone(p.pack.Collections), func(c *schema.Collection) bool {
		return c.KeptBy == "hamletquestions"
	})
	p.hub.RestartWith(p.pack)
	p.start()
	if got := p.slipOf(goodSlip); len(got.Forms) != 2 {
		t.Errorf("the slip is %+v", got)
	}
	p.want("a form", p.send(1, damage()), accepted)
	p.want("an answer", p.send(2, counted(idOf(1), ownHamlet, "1")), invalid)
}

func TestPhoneLearnsWhichOfItsRequestsAreErased(t *testing.T) {
	p := newAskingProvince(t)
	erased, closed := p.put(ownHamlet, nil), p.put(ownHamlet, object{"DaDong": true})
	c, _ := testkit.Pack(t).Collection(hamletquestions.Collection)
	title, _ := c.Field("TieuDe")
	testkit.Check(t, p.hub.EraseFields(erasure.Rule{
		Number: "1", Scope: "c/" + commune, Collection: c.ID, Record: testkit.Must(crdt.ParseRecordID(erased)),
		Fields: []uint32{title.ID},
	}))
	asked := testkit.Must(json.Marshal(object{"requests": []string{"question:" + erased, "question:" + closed, "x"}}))
	var got statuses
	testkit.Check(t, json.Unmarshal(p.serve(request(goodSlip, "POST", "status", asked)).Body.Bytes(), &got))
	if !slices.Equal(got.Erased, []string{"question:" + erased}) {
		t.Errorf("the erased ones are %v", got.Erased)
	}
}
