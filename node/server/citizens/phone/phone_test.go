package phone

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"reflect"
	"slices"
	"strings"
	"testing"
	"testing/iotest"
	"time"

	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/server/citizens"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestNothingIsServedWhileTheSwitchIsOff(t *testing.T) {
	p := newProvince(t)
	p.on = false
	for _, path := range []string{"", "sw.js", "slip"} {
		if w := p.serve(request(goodSlip, "GET", path, nil)); w.Code != http.StatusNotFound {
			t.Errorf("%q answers %d", path, w.Code)
		}
	}
	p.want("a form", p.send(1, damage()), answer{Code: http.StatusNotFound, Error: "later"})
	if n := len(p.hub.All(hamletforms.Collection)); n != 0 {
		t.Errorf("%d forms are stored", n)
	}
}

func TestCitizensPagesKeepTheirPromisesBesideThePhones(t *testing.T) {
	p := newProvince(t)
	for _, path := range []string{"/", "/so-lieu/", "/thon", "/thonx/status", "/api/v0/node"} {
		for _, method := range []string{"POST", "PUT", "PATCH", "DELETE", "OPTIONS"} {
			if w := p.serve(httptest.NewRequest(method, path, nil)); w.Code != http.StatusMethodNotAllowed {
				t.Errorf("%s %s answers %d", method, path, w.Code)
			}
		}
		w := p.serve(httptest.NewRequest("GET", path, nil))
		policy := w.Header().Get("Content-Security-Policy")
		if !strings.HasPrefix(policy, "default-src 'none'") || strings.Contains(policy+w.Body.String(), "script") {
			t.Errorf("%s has or allows a script: %s", path, policy)
		}
	}
	// Without this header, a service worker controls only its own folder.
	if w := p.serve(request("", "GET", "sw.js", nil)); w.Header().Get("Service-Worker-Allowed") != "" {
		t.Error("the phone's service worker may control the citizens' pages")
	}
}

func TestPageIsCompressedAndFetchedOnlyOnce(t *testing.T) {
	p := newProvince(t)
	for _, entry := range testkit.Must(embedded.ReadDir("page")) {
		r := request("", "GET", strings.TrimSuffix(entry.Name(), "index.html"), nil)
		plain := p.serve(r)
		h := plain.Header()
		if plain.Code != http.StatusOK || h.Get("Content-Security-Policy") != pagePolicy || h.Get("Set-Cookie") != "" ||
			strings.Contains(plain.Body.String(), "__VERSION__") {
			t.Fatalf("%s answers %d with %v", entry.Name(), plain.Code, h)
		}
		r.Header.Set("Accept-Encoding", "gzip, br")
		if h.Get("Content-Type") != "image/png" {
			unpacked := testkit.Must(io.ReadAll(testkit.Must(gzip.NewReader(p.serve(r).Body))))
			if !bytes.Equal(unpacked, plain.Body.Bytes()) {
				t.Errorf("%s differs once it is compressed", entry.Name())
			}
		}
		r.Header.Set("If-None-Match", h.Get("ETag"))
		if again := p.serve(r); again.Code != http.StatusNotModified || again.Body.Len() > 0 {
			t.Errorf("%s is sent again, with %d", entry.Name(), again.Code)
		}
	}
}

func TestOnlyAPracticeServersPageIsMarked(t *testing.T) {
	plain, practice := testkit.Must(pageFiles(false)), testkit.Must(pageFiles(true))
	mark := []byte(citizens.PracticeMark.VI)
	if bytes.Contains(plain["/"].plain, mark) || !bytes.Contains(practice["/"].plain, mark) {
		t.Errorf("the real page is\n%s\nand the practice page\n%s", plain["/"].plain, practice["/"].plain)
	}
	if plain["/sw.js"].tag == practice["/sw.js"].tag {
		t.Error("a phone would keep the practice page once a real server has the address")
	}
}

func TestLostSlipShowsNothingAboutAnybody(t *testing.T) {
	p, photo := newProvince(t), picture(1, 64, 64)
	p.want("the form", p.send(1, damage(photo)), accepted)
	p.want("its photo", p.sendPhoto(1, photo, 0), reached(len(photo)))

	described := p.serve(request(goodSlip, "GET", "slip", nil)).Body
	shown := described.String()
	var got slip
	testkit.Check(t, json.NewDecoder(described).Decode(&got))
	if len(got.Forms) != 2 || got.Forms[0].ID != "danger" || got.Forms[1].ID != "damage" {
		t.Errorf("the slip offers %+v", got.Forms)
	}
	got.Forms, got.Questions = nil, nil
	want := slip{commune, "UBND xã Bảo Lâm", "Nà Pồng", "Nà Pồng", "0206 000 500", nil, nil, 0}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("the slip is %+v", got)
	}
	shown += p.serve(request(goodSlip, "POST", "status", object{"ids": []string{idOf(1)}})).Body.String()
	for _, path := range []string{"forms", "forms/" + idOf(1), "forms/" + idOf(1) + "/photos/" + hashOf(photo), "status"} {
		if w := p.serve(request(goodSlip, "GET", path, nil)); w.Code != http.StatusNotFound {
			t.Errorf("%s answers %d", path, w.Code)
		}
	}
	if strings.Contains(shown, citizen) || strings.Contains(shown, "Văn Trưởng") {
		t.Errorf("a name travels down: %s", shown)
	}
}

func TestSlipAddsFormsOnlyForItsOwnHamlet(t *testing.T) {
	p, form := newProvince(t), damage()
	form["hamlet"], form["Thon"] = "Bản Khác", "Bản Khác"
	form["answers"] = []object{{"name": "Thon", "value": "Bản Khác"}, {"name": "BanGhi", "value": idOf(7)}}
	p.want("the form", p.send(1, form), accepted)
	for _, slip := range []string{neighbour + "." + secret, "99999." + secret, "", secret, commune + "." + idOf(1)} {
		p.want("the slip "+slip, p.ask(slip, "PUT", "forms/"+idOf(2), form), stranger)
	}
	all := p.hub.All(hamletforms.Collection)
	if len(all) != 1 || all[0].Scope != "c/"+commune || all[0].Values["Thon"] != "Nà Pồng" {
		t.Errorf("the province has %+v", all)
	}
	if stored := fmt.Sprint(all, p.hub.All("hamlet_slips")); strings.Contains(stored, secret) {
		t.Errorf("the secret is stored: %s", stored)
	}
}

func TestCorrectionNamesItsFormInTheAddress(t *testing.T) {
	p := newProvince(t)
	p.want("the form", p.send(1, damage()), accepted)
	old := p.hub.All(hamletforms.Collection)[0].ID
	p.want("a malformed ID", p.ask(goodSlip, "PUT", "forms/"+idOf(2)+"/corrects/1", damage()), invalid)
	p.want("its correction", p.ask(goodSlip, "PUT", "forms/"+idOf(2)+"/corrects/"+idOf(1), damage()), accepted)
	for _, form := range p.hub.All(hamletforms.Collection) {
		if named := form.Values["Sua"]; (named == old.String()) == (form.ID == old) {
			t.Errorf("the form %v corrects %v", form.ID, named)
		}
	}
}

func TestWithdrawnSlipIsRefusedAndANewOneGoesOn(t *testing.T) {
	p, photo := newProvince(t), picture(1, 64, 64)
	p.want("the form", p.send(1, damage(photo)), accepted)
	const next = "BBBBBBBBBBBBBBBBBBBBBB"
	p.writeSlip(secret, object{"DaThuHoi": true})
	p.writeSlip(next, object{"Thon": "Nà Pồng", "Mau": []string{"danger"}})

	gone := answer{Code: http.StatusGone, Error: "withdrawn"}
	p.want("the slip", p.ask(goodSlip, "GET", "slip", nil), gone)
	p.want("a form", p.send(2, damage()), gone)
	p.want("a photo", p.sendPhoto(1, photo, 0), gone)
	p.want("a state", p.ask(goodSlip, "POST", "status", object{"ids": []string{idOf(1)}}), gone)

	for n := 1; n <= 2; n++ { // The new slip doesn't offer this form, but it was written before.
		p.want("a form with the new slip", p.ask(commune+"."+next, "PUT", "forms/"+idOf(n), damage(photo)), accepted)
	}
	path := fmt.Sprintf("forms/%s/photos/%s?offset=0", idOf(1), hashOf(photo))
	p.want("the photo with the new slip", p.ask(commune+"."+next, "PUT", path, photo), reached(len(photo)))
	if n := len(p.hub.All(hamletforms.Collection)); n != 2 {
		t.Errorf("the province has %d forms", n)
	}
}

func TestBadRequestsAreRefusedAndStoreNothing(t *testing.T) {
	p := newProvince(t)
	with := func(name string, value any) object {
		form := damage()
		maps.Copy(form, object{name: value})
		return form
	}
	one, long := object{"name": "A", "value": "a"}, object{"name": "A", "value": strings.Repeat("a", 4001)}
	var escaped []string // Each of these takes six bytes in the record.
	for i := range 14 {
		escaped = append(escaped, fmt.Sprintf(`{"name":"A%d","value":"%s"}`, i, strings.Repeat("<", 1000)))
	}
	for name, form := range map[string]any{
		"no JSON":             []byte(`{"form":`),
		"bad UTF-8":           []byte("{\"form\":\"damage\",\"answers\":[{\"name\":\"A\",\"value\":\"\xff\"}]}"),
		"more than an entry":  []byte(`{"form":"damage","answers":[` + strings.Join(escaped, ",") + `]}`),
		"another form":        with("form", "<b>dossiers"),
		"no answer":           with("answers", nil),
		"an answer twice":     with("answers", []object{one, one}),
		"a long answer":       with("answers", []object{long}),
		"a number for a text": with("answers", []object{{"name": "A", "value": 1}}),
		"a nameless answer":   with("answers", []object{{"value": "a"}}),
		"four photos":         damage([]byte{1}, []byte{2}, []byte{3}, []byte{4}),
		"an empty photo":      damage([]byte{}),
		"a large photo":       damage(make([]byte, hamletforms.MaxPhotoBytes+1)),
		"no hash":             with("photos", []object{{"sha256": "../a", "size": 1}}),
		"a hash of two sizes": with("photos", []object{{"sha256": hashOf(nil), "size": 1}, {"sha256": hashOf(nil), "size": 2}}),
	} {
		p.want(name, p.send(1, form), invalid)
	}
	p.want("a short ID", p.ask(goodSlip, "PUT", "forms/1", damage()), invalid)
	large := make([]byte, maxBody+1)
	p.want("a large body", p.send(1, large), tooLarge)
	p.want("a large body of unknown length", p.send(1, io.MultiReader(bytes.NewReader(large))), tooLarge)
	many := object{"ids": slices.Repeat([]string{idOf(1)}, maxIDs+1)}
	p.want("too many IDs", p.ask(goodSlip, "POST", "status", many), tooLarge)
	if n := len(p.hub.All(hamletforms.Collection)); n != 0 || p.log.Len() > 0 {
		t.Errorf("%d forms are stored, and the log has %q", n, &p.log)
	}
}

func TestFailedSaveIsRepeatedAndLogsNoSecretOrContent(t *testing.T) {
	p := newProvince(t)
	p.hub.FailAfter(0)
	p.want("a form that isn't saved", p.send(1, damage()), later)
	p.hub.FailAfter(1)
	p.want("a form whose answer is lost", p.send(1, damage()), later)
	p.want("the third attempt", p.send(1, damage()), accepted)
	if n := len(p.hub.All(hamletforms.Collection)); n != 1 {
		t.Errorf("the province has %d forms", n)
	}
	log := p.log.String()
	for _, private := range []string{secret, citizen, idOf(1), "192.0.2.1"} {
		if strings.Contains(log, private) || strings.Count(log, "\n") != 1 {
			t.Errorf("the log should have one line, without %q: %s", private, log)
		}
	}
}

func TestPhotoResumesAfterABrokenLinkAndARestart(t *testing.T) {
	p, photo := newProvince(t), picture(1, 300, 300)
	wantAt := func(when string, offsets ...int) {
		t.Helper()
		want := []wanted{}
		for _, offset := range offsets {
			want = append(want, wanted{hashOf(photo), offset})
		}
		if got := p.status(1); !slices.Equal(got.Wanted, want) || got.Held {
			t.Errorf("%s: got %+v, want %+v", when, got, want)
		}
	}
	p.want("a photo before its form", p.sendPhoto(1, photo, 0), invalid)
	p.want("the form", p.send(1, damage(photo)), accepted)
	p.want("the first piece", p.sendPiece(1, photo, 0, photo[:1000]), reached(1000))
	for _, offset := range []int{0, 2000, -1} {
		p.want("a piece out of place", p.sendPiece(1, photo, offset, photo[:1000]), answer{Code: 409, Offset: 1000})
	}
	broken := io.MultiReader(bytes.NewReader(photo[1000:1500]), iotest.ErrReader(io.ErrUnexpectedEOF))
	p.want("a broken piece", p.sendPiece(1, photo, 1000, broken), later)
	wantAt("after a broken piece", 1500)
	if stored, _, err := p.files.Usage(t.Context()); stored != 0 || err != nil {
		t.Errorf("%d files are stored before the photo is whole, %v", stored, err)
	}
	p.start()
	wantAt("after a restart", 0)
	p.want("the whole photo", p.sendPhoto(1, photo, 0), reached(len(photo)))
	p.want("a piece whose answer was lost", p.sendPiece(1, photo, 1000, photo[1000:2000]), reached(len(photo)))
	wantAt("at the end")
}

func TestOnlyAnAnnouncedJPEGIsStored(t *testing.T) {
	p, photo := newProvince(t), picture(1, 64, 64)
	page, wide := []byte("<html><script>alert(1)</script>"), picture(2, 4097, 1)
	p.want("the form", p.send(1, damage(photo, page, wide)), accepted)
	p.want("another photo", p.sendPhoto(1, picture(3, 64, 64), 0), invalid)
	p.want("a page", p.sendPhoto(1, page, 0), invalid)
	p.want("a huge picture", p.sendPhoto(1, wide, 0), invalid)
	p.want("more bytes than announced", p.sendPiece(1, photo, 0, append(slices.Clone(photo), 0)), invalid)
	changed := slices.Clone(photo)
	changed[len(changed)/2] ^= 1
	p.want("other bytes", p.sendPiece(1, photo, 0, changed), invalid)
	if stored, _, err := p.files.Usage(t.Context()); stored != 0 || err != nil {
		t.Errorf("%d files are stored, %v", stored, err)
	}
	p.want("the right bytes", p.sendPhoto(1, photo, 0), reached(len(photo)))
}

func TestPhotoWithoutRoomIsRefusedUnreadWhileTextPasses(t *testing.T) {
	p, photo := newProvince(t), picture(1, 64, 64)
	p.room.Free = 1 << 30
	p.want("the form", p.send(1, damage(photo)), accepted)
	piece := bytes.NewReader(photo)
	p.want("its photo", p.sendPiece(1, photo, 0, piece), answer{Code: http.StatusInsufficientStorage, Error: "photos_full"})
	if piece.Len() != len(photo) || len(p.status(1).Wanted) != 1 {
		t.Errorf("%d bytes were left unread, and the form has %+v", piece.Len(), p.status(1))
	}
}

func TestGuessersAreSlowedWithoutTheirNeighbours(t *testing.T) {
	p, guess := newProvince(t), commune+"."+strings.Repeat("x", 22)
	for range strangerRate.burst {
		p.want("a guess", p.ask(guess, "GET", "slip", nil), stranger)
	}
	p.want("a further guess", p.ask(guess, "GET", "slip", nil), slowDown)
	p.want("a form from the same address", p.send(1, damage()), accepted)
	elsewhere := request(guess, "GET", "slip", nil)
	elsewhere.RemoteAddr = "192.0.2.2:9"
	if w := p.serve(elsewhere); w.Code != http.StatusUnauthorized {
		t.Errorf("another address gets %d", w.Code)
	}
	p.Advance(strangerRate.every)
	p.want("a later guess", p.ask(guess, "GET", "slip", nil), stranger)
}

func TestSlipsRateHoldsPhotosBackBeforeText(t *testing.T) {
	p, photo := newProvince(t), picture(1, 64, 64)
	p.want("the form", p.send(1, damage(photo)), accepted)
	for range pieceRate.burst {
		p.sendPiece(1, photo, 0, []byte{})
	}
	p.want("a further piece", p.sendPhoto(1, photo, 0), slowDown)
	for range textRate.burst - 1 {
		p.want("text meanwhile", p.send(1, damage(photo)), accepted)
	}
	if w := p.serve(request(goodSlip, "GET", "slip", nil)); w.Code != slowDown.Code || w.Header().Get("Retry-After") == "" {
		t.Errorf("a further request gets %d with %v", w.Code, w.Header())
	}
	p.Advance(-time.Hour)
	p.want("a form after the clock was set back", p.send(2, damage()), accepted)
}

func TestUnfinishedPhotosStayWithinTheirMemory(t *testing.T) {
	var all partials
	now := testkit.Start
	begin := func(slip, photo int) error {
		now = now.Add(time.Millisecond)
		_, _, err := all.append(partialKey{fmt.Sprint(slip), [32]byte{byte(photo)}}, 0, 2, []byte{1}, now)
		return err
	}
	for photo := range 100 {
		testkit.Check(t, begin(0, photo))
	}
	if len(all.all) != partialsPerSlip || all.length(partialKey{"0", [32]byte{99}}) != 1 {
		t.Fatalf("one slip has %d unfinished photos, or lacks its latest", len(all.all))
	}
	for slip := 1; len(all.all) < partialsInTotal; slip++ {
		testkit.Check(t, begin(slip, 0))
	}
	if err := begin(-1, 0); err != errLater {
		t.Errorf("while all are being sent, a further one gets %v", err)
	}
	now = now.Add(partialRest)
	if err := begin(-1, 0); err != nil || len(all.all) != partialsInTotal {
		t.Errorf("after a rest, a further one gets %v, and there are %d", err, len(all.all))
	}
}

func TestSlowPieceOutlastsTheServersTimeForARequest(t *testing.T) {
	p, photo := newProvince(t), picture(1, 64, 64)
	p.want("the form", p.send(1, damage(photo)), accepted)
	var extended time.Time
	path := fmt.Sprintf("forms/%s/photos/%s?offset=0", idOf(1), hashOf(photo))
	p.site.ServeHTTP(deadlines{httptest.NewRecorder(), &extended}, request("", "PUT", path, photo))
	if !extended.IsZero() {
		t.Error("a stranger may hold a connection for longer")
	}
	p.site.ServeHTTP(deadlines{httptest.NewRecorder(), &extended}, request(goodSlip, "PUT", path, photo))
	const slowest = 2400 // bits a second, a quarter of one GPRS slot
	if left := time.Until(extended); left < maxBody*8*time.Second/slowest {
		t.Errorf("a piece has only %v", left)
	}
}

// deadlines notes until when a request may be read.
type deadlines struct {
	http.ResponseWriter
	read *time.Time
}

func (d deadlines) SetReadDeadline(at time.Time) error {
	*d.read = at
	return nil
}

func TestHamletOf300HouseholdsFitsAtOnce(t *testing.T) {
	if testing.Short() {
		t.Skip("it makes 1,200 saves")
	}
	p := newProvince(t)
	for n := range 300 {
		photos := [][]byte{picture(3*n, 8, 8), picture(3*n+1, 8, 8), picture(3*n+2, 8, 8)}
		p.status(n)
		p.want("a form", p.send(n, damage(photos...)), accepted)
		for _, photo := range photos {
			p.want("a photo", p.sendPhoto(n, photo, 0), reached(len(photo)))
		}
	}
}
