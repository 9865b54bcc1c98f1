package hamletforms

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"image"
	"image/jpeg"
	"io"
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/mergers"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

const phoneID = "00000000000000000000000000000abc"

var (
	headOfNaPong = Sender{Scope: officeScope, Key: "slip", Hamlet: naPong}
	sentFormID   = forms.IDOf(officeScope, phoneID)
)

func newPhotoStore(t testing.TB) *attach.Store {
	return testkit.Must(attach.OpenStore(t.TempDir(), attach.Options{Keys: keyring.Keys{Data: [32]byte{1}}}))
}

// intake returns the phones' side of a province's server, which has no photos yet.
func (m *machine) intake() *Intake {
	photos := newPhotoStore(m.t)
	return &Intake{
		Env: m.Env, SaveIn: m.node.SaveIn, CatchUp: func(context.Context) error { return nil }, HasFile: photos.Has,
		Room: func() (store.Room, error) { return store.Room{Free: keptFree, Total: 100 << 30}, nil },
		PutFile: func(ctx context.Context, content io.Reader) error {
			_, _, err := photos.Put(ctx, content)
			return err
		},
	}
}

// acknowledge has an office's machine, which holds some photos, tell the province so.
func (n *network) acknowledge(m *machine, photos ...[]byte) {
	n.t.Helper()
	held := newPhotoStore(n.t)
	for _, photo := range photos {
		_, _, err := held.Put(n.t.Context(), bytes.NewReader(photo))
		testkit.Check(n.t, err)
	}
	testkit.Check(n.t, (&Acknowledger{Env: m.Env, HasFile: held.HasLocal}).Acknowledge(n.t.Context()))
	n.call(m)
}

// backUpProvince returns a function that puts the province back to how it is now.
func (n *network) backUpProvince() (restore func()) {
	open := n.server.node.Backup()
	n.server = n.serveProvince(n.server.node) // The backup has reopened its engine.
	return func() { n.server = n.serveProvince(open()) }
}

func jpegOfWidth(width int) []byte {
	var file bytes.Buffer
	return testkit.Must(&file, jpeg.Encode(&file, image.NewGray(image.Rect(0, 0, width, 1)), nil)).Bytes()
}

func missingPerson(photos ...[]byte) Submission {
	sent := Submission{
		Form: DamageForm, Name: "Lò Văn Mẫu", WrittenMS: testkit.Start.UnixMilli(),
		Answers: []answer{{"ChuHo", "Chủ hộ", "Lò Văn Mẫu"}, {"MatTich", "Người mất tích", "1"}},
	}
	var announced []values
	for _, photo := range photos {
		announced = append(announced, values{"sha256": fmt.Sprintf("%x", sha256.Sum256(photo)), "size": len(photo)})
	}
	return testkit.Must(sent, json.Unmarshal(testkit.Must(json.Marshal(announced)), &sent.Photos))
}

// sendAll sends a form with its photos, as a phone does.
func sendAll(t *testing.T, to *Intake, photos ...[]byte) {
	t.Helper()
	testkit.Check(t, to.Accept(t.Context(), headOfNaPong, phoneID, missingPerson(photos...)))
	for _, photo := range photos {
		testkit.Check(t, to.AddPhoto(t.Context(), headOfNaPong, phoneID, photo))
	}
}

func wantProgress(t *testing.T, when string, at *Intake, want Progress) {
	t.Helper()
	if got := testkit.Must(at.Progress(headOfNaPong, phoneID)); !reflect.DeepEqual(got, want) {
		t.Errorf("%s: got %+v, want %+v", when, got, want)
	}
}

func asWanted(photo []byte) []Photo { return []Photo{{sha256.Sum256(photo), len(photo)}} }

// wantOneForm checks that a machine has the form once, and with nothing for an officer to settle.
func wantOneForm(t *testing.T, m *machine, received time.Time, photos int) {
	t.Helper()
	v := testkit.Must(m.Unfiltered.Get(t.Context(), Collection, sentFormID))
	if len(m.node.All(Collection)) != 1 || len(v.Conflicts) > 0 || len(answersOf(v.Values)) != 2 ||
		forms.Received.Get(v.Values) != received.UnixMilli() || len(files.Get(v.Values)) != photos {
		t.Errorf("of %d forms, one has %v and the conflicts %v", len(m.node.All(Collection)), v.Values, v.Conflicts)
	}
}

func TestProgressIsTrueAtEveryStep(t *testing.T) {
	n, photo := newNetwork(t), jpegOfWidth(1)
	in := n.server.intake()
	wantProgress(t, "before it is sent", in, Progress{State: "unknown"})
	testkit.Check(t, in.Accept(t.Context(), headOfNaPong, phoneID, missingPerson(photo)))
	n.call(n.box, n.laptop)
	wantProgress(t, "with only sync receipts", in, Progress{State: "province", Wanted: asWanted(photo)})
	n.acknowledge(n.box)
	wantProgress(t, "without its photo", in, Progress{State: "office", Wanted: asWanted(photo)})
	sendAll(t, in, photo)
	n.call(n.box)
	n.acknowledge(n.box)
	wantProgress(t, "while the photo is only at the province", in, Progress{State: "office"})
	n.acknowledge(n.box, photo)
	n.Advance(time.Minute)
	n.acknowledge(n.laptop) // It hasn't heard of the box's acknowledgement, and lacks the photo.
	wantProgress(t, "with its photo", in, Progress{State: "office", Held: true})

	decide := func(value fields.Value) {
		testkit.Check(t, forms.Save(t.Context(), n.box.Unfiltered, "lan", forms.Update(sentFormID, value)))
		n.call(n.box)
	}
	decide(forms.Returned.Set("duplicate"))
	wantProgress(t, "returned", in, Progress{State: stateReturned, Reason: "Trùng phiếu", Held: true})
	decide(forms.Record.Set(crdt.RecordID{1}.String()))
	wantProgress(t, "entered", in, Progress{State: stateEntered, Held: true})
}

func TestFormThatIsSentAgainChangesNothing(t *testing.T) {
	n, photo := newNetwork(t), jpegOfWidth(1)
	in := n.server.intake()
	var phones sync.WaitGroup
	for range 8 {
		phones.Go(func() { sendAll(t, in, photo) })
	}
	phones.Wait()
	n.Advance(time.Hour)
	before, other := n.server.form(sentFormID), missingPerson()
	other.Name = "Người khác"
	testkit.Check(t, in.Accept(t.Context(), Sender{Scope: officeScope, Hamlet: "other"}, phoneID, other))
	if after := n.server.form(sentFormID); !reflect.DeepEqual(after, before) {
		t.Errorf("the form has become %v", after)
	}
	wantOneForm(t, n.server, testkit.Start, 1)
}

func TestTwoMembersThatTakeOneFormMakeOneRecord(t *testing.T) {
	n, first, second := newNetwork(t), jpegOfWidth(1), jpegOfWidth(2)
	other := n.serveProvince(n.Province(baoLam))
	for i, photo := range [][]byte{first, second} {
		in := []*machine{n.server, other}[i].intake()
		testkit.Check(t, in.Accept(t.Context(), headOfNaPong, phoneID, missingPerson(first, second)))
		testkit.Check(t, in.AddPhoto(t.Context(), headOfNaPong, phoneID, photo))
		n.Advance(time.Second)
	}
	n.call(other, n.box)
	wantOneForm(t, n.box, testkit.Start, 2)
}

func TestRestoredProvinceTakesAFormAgainWithoutUndoingTheOfficesWork(t *testing.T) {
	n, photo := newNetwork(t), jpegOfWidth(1)
	restore := n.backUpProvince()
	sendAll(t, n.server.intake(), photo)
	n.call(n.box)
	entered := forms.Update(sentFormID, forms.Record.Set(crdt.RecordID{1}.String()))
	testkit.Check(t, forms.Save(t.Context(), n.box.Unfiltered, "lan", entered))

	n.Advance(time.Hour)
	restore()
	in := n.server.intake()
	wantProgress(t, "after the restore", in, Progress{State: "unknown"})
	sendAll(t, in, photo)
	n.call(n.box)
	wantProgress(t, "once the link is back", in, Progress{State: stateEntered})
	wantOneForm(t, n.box, testkit.Start, 1)
	wantOneForm(t, n.server, testkit.Start, 1)
}

func TestRestoredProvinceAsksForAPhotoThatOnlyItHad(t *testing.T) {
	n, photo := newNetwork(t), jpegOfWidth(1)
	restore := n.backUpProvince()
	sendAll(t, n.server.intake(), photo)
	n.call(n.box) // The link breaks before the photo's content has come.
	restore()
	n.acknowledge(n.box)
	in := n.server.intake()
	wantProgress(t, "with the office's copy of the record", in, Progress{State: "office", Wanted: asWanted(photo)})
	sendAll(t, in, photo)
	wantProgress(t, "with the photo", in, Progress{State: "office"})
	wantOneForm(t, n.server, testkit.Start, 1)
}

func TestErasedFormDoesNotComeBackFromItsPhone(t *testing.T) {
	n, photo := newNetwork(t), jpegOfWidth(1)
	restore := n.backUpProvince()
	testkit.Check(t, n.server.intake().Accept(t.Context(), headOfNaPong, phoneID, missingPerson(photo)))
	n.call(n.box)
	personal := []string{forms.Name.Name(), forms.Answers.Name(), forms.Announced.Name(), files.Name()}
	testkit.Must(n.box.eraser.Order(t.Context(), erasures.Request{
		Targets: []erasures.Target{{Collection: Collection, Record: sentFormID, Fields: personal}},
	}))
	wantErased := func(when string, in *Intake) {
		t.Helper()
		n.call(n.box, n.laptop)
		wantProgress(t, when, in, Progress{State: "office", Held: true, Erased: true, Missed: true})
		testkit.Check(t, in.Accept(t.Context(), headOfNaPong, phoneID, missingPerson(photo)))
		if err := in.AddPhoto(t.Context(), headOfNaPong, phoneID, photo); !errors.Is(err, ErrInvalid) {
			t.Errorf("%s: its photo gets %v", when, err)
		}
		for _, m := range []*machine{n.server, n.box, n.laptop} {
			if v := m.form(sentFormID); slices.ContainsFunc(personal, func(name string) bool { return v[name] != nil }) {
				t.Errorf("%s: a machine has %v", when, v)
			}
		}
	}
	wantErased("after the order", n.server.intake())

	n.Advance(time.Hour)
	restore()
	in := n.server.intake()
	sendAll(t, in, photo)
	wantErased("after a restored province has taken it again", in)
}

func TestFormThatIsErasedWithAllItsPhotosHasMissedNone(t *testing.T) {
	n, photo := newNetwork(t), jpegOfWidth(1)
	in := n.server.intake()
	sendAll(t, in, photo)
	n.call(n.box)
	n.acknowledge(n.box, photo)
	testkit.Must(n.box.eraser.Order(t.Context(), erasures.Request{
		Targets: []erasures.Target{{Collection: Collection, Record: sentFormID, Fields: PersonalFields()}},
	}))
	n.call(n.box)
	wantProgress(t, "erased", in, Progress{State: "office", Held: true, Erased: true})
}

func TestZeroCasualtiesAreAnAnswerAndSilenceIsNone(t *testing.T) {
	n, sent := newNetwork(t), missingPerson()
	sent.Answers = append(sent.Answers, answer{"Chet", "Người chết", "0"})
	testkit.Check(t, n.server.intake().Accept(t.Context(), headOfNaPong, phoneID, sent))
	n.call(n.box)
	v := n.box.form(sentFormID)
	if !forms.Dead.Has(v) || forms.Dead.Get(v) != 0 || forms.Missing.Get(v) != 1 || forms.Injured.Has(v) {
		t.Errorf("the office has %v", v)
	}
}

func TestCorrectionNamesAFormThatHasNotArrivedYet(t *testing.T) {
	const newID = "00000000000000000000000000000def"
	n, correction := newNetwork(t), missingPerson()
	in := n.server.intake()
	correction.Corrects = phoneID
	testkit.Check(t, in.Accept(t.Context(), headOfNaPong, newID, correction))
	if err := in.Accept(t.Context(), headOfNaPong, phoneID, correction); !errors.Is(err, ErrInvalid) {
		t.Errorf("a form that corrects itself gets %v", err)
	}
	sendAll(t, in)
	n.call(n.box)
	old, named := n.box.form(sentFormID), forms.Corrects.Get(n.box.form(forms.IDOf(officeScope, newID)))
	if named != sentFormID.String() || forms.Corrects.Has(old) {
		t.Errorf("the correction names %q, and the old form is %v", named, old)
	}
}

func TestFormIsForeignToAnotherHamletUntilTheyAreMerged(t *testing.T) {
	n := newNetwork(t)
	in := n.server.intake()
	sendAll(t, in)
	neighbour := Sender{Scope: officeScope, Key: "other", Hamlet: "Bản Mới"}
	if !testkit.Must(in.Progress(neighbour, phoneID)).Foreign {
		t.Error("another hamlet may correct the form")
	}
	testkit.Must(n.box.node.Save(t.Context(), engine.Save{
		Officer: "lan", Keeper: "mergers", Class: crdt.ClassRecords, Changes: []engine.Change{{
			Collection: "hamlet_changes", Values: values{"TuNgay": "2027-01-01", "SapNhap": []string{naPong}, "Vao": "Bản Mới"},
		}},
	}))
	n.call(n.box)
	in = n.server.intake()
	in.Pack = func() *schema.Pack {
		return testkit.Must(mergers.AddTo(testkit.Pack(t), n.server.node, "2030-01-01", true))
	}
	if testkit.Must(in.Progress(neighbour, phoneID)).Foreign {
		t.Error("the hamlet that it was merged into may not correct the form")
	}
}

func TestMachineWithoutTheFeaturePassesFormsOnAndClaimsNothing(t *testing.T) {
	n, older := newNetwork(t), *testkit.Pack(t)
	older.Collections = slices.DeleteFunc(slices.Clone(older.Collections), func(c *schema.Collection) bool {
		return c.KeptBy == keeper
	})
	n.box.node.RestartWith(&older)
	in := n.server.intake()
	sendAll(t, in)
	n.Sync(n.box.node, n.server.node)
	wantProgress(t, "at the older machine", in, Progress{State: "province"})
	n.Sync(n.box.node, n.laptop.node)
	testkit.Check(t, (&Acknowledger{Env: n.laptop.Env}).Acknowledge(t.Context()))
	n.Sync(n.box.node, n.laptop.node)
	n.Sync(n.box.node, n.server.node)
	wantProgress(t, "behind the older machine", in, Progress{State: "office", Held: true})
}

func TestPhonesTextIsCleanedAndNeverReachesTheProvincesLine(t *testing.T) {
	n := newNetwork(t)
	testkit.Check(t, n.server.intake().Accept(t.Context(), headOfNaPong, phoneID, Submission{
		Form: DangerForm, Name: " Lò\x00\n\u202eVăn\t" + strings.Repeat("u", 300), WrittenMS: -1 << 62,
		Answers: []answer{{DangerKind, "Có\x1b chuyện\ngì?", "Lò Văn Mẫu"}, {DangerText, "", "<b>a</b>\r\nb\x07"}, {"Chet", "", "3"}},
	}))
	v := n.server.form(sentFormID)
	want := []answer{{DangerKind, "Có chuyện gì?", "Lò Văn Mẫu"}, {DangerText, "", "<b>a</b>\nb"}, {"Chet", "", "3"}}
	if got := answersOf(v); !slices.Equal(got, want) || forms.Name.Get(v) != "Lò Văn "+strings.Repeat("u", 193) {
		t.Errorf("the form %q has %q", forms.Name.Get(v), got)
	}
	if forms.Danger.Get(v) != "other" || casualties(v) != 0 || forms.Written.Has(v) ||
		forms.Received.Get(v) != n.Now().UnixMilli() {
		t.Errorf("the form has %v", v)
	}
}

func TestSlipFollowsItsRenamedOrMergedHamlet(t *testing.T) {
	n := newNetwork(t)
	in := n.server.intake()
	in.Pack = func() *schema.Pack {
		return testkit.Must(mergers.AddTo(testkit.Pack(t), n.server.node, "2030-01-01", true))
	}
	n.saveAtProvince(forms.Create(forms.Hamlet.Set("Nà Pù"), forms.Danger.Set("fire"), forms.Answers.Set([]string{"x"})))
	wantName := func(want string) {
		t.Helper()
		n.call(n.box)
		if got := testkit.Must(in.HamletName(Sender{Scope: officeScope, Hamlet: "Nà Pù"})); got != want {
			t.Errorf("the hamlet is called %q, want %q", got, want)
		}
		if got := testkit.Must((&Dangers{Env: in.Env}).List())[0].Hamlet; got != want {
			t.Errorf("its danger is shown under %q, want %q", got, want)
		}
	}
	n.box.node.Create("hamlets", values{"Ten": "Nà Pù Mới", "Ma": "Nà Pù"})
	wantName("Nà Pù Mới")
	testkit.Must(n.box.node.Save(t.Context(), engine.Save{
		Officer: "lan", Keeper: "mergers", Class: crdt.ClassRecords, Changes: []engine.Change{{
			Collection: "hamlet_changes",
			Values:     values{"TuNgay": "2027-01-01", "SapNhap": []string{"Nà Pù"}, "Vao": "Bản Mới", "TenMoi": "Đoàn Kết"},
		}},
	}))
	wantName("Đoàn Kết")
}

func TestFullQuotaRefusesPhotosWhileTextPasses(t *testing.T) {
	n, photo := newNetwork(t), jpegOfWidth(1)
	// fill gives a slip that many photos of other forms, in few records.
	fill := func(slip string, count int) {
		for ; count > 0; count -= schema.MaxItems {
			var items []string
			for i := range min(count, schema.MaxItems) {
				items = append(items, schema.File{Hash: [32]byte{byte(i)}, Size: 1, Type: "image/jpeg", Name: "a.jpg"}.Item())
			}
			n.saveAtProvince(forms.Create(forms.Slip.Set(slip), forms.Received.Set(n.Now().UnixMilli()), files.Set(items)))
		}
	}
	in, sent := n.server.intake(), 0
	want := func(when, slip string, want error) {
		t.Helper()
		sent++
		from, id := Sender{Scope: officeScope, Key: slip, Hamlet: naPong}, fmt.Sprintf("%032x", sent)
		testkit.Check(t, in.Accept(t.Context(), from, id, missingPerson(photo)))
		_, _, early := in.Expect(from, id, sha256.Sum256(photo))
		if err := in.AddPhoto(t.Context(), from, id, photo); !errors.Is(err, want) || !errors.Is(early, want) {
			t.Errorf("%s: got %v and then %v, want %v", when, early, err, want)
		}
	}
	fill("stolen", photosPerSlip-1)
	want("a slip's last photo", "stolen", nil)
	want("one more", "stolen", ErrPhotosFull)
	want("another slip's", "honest", nil)

	in.quota.add(Sender{Key: "all others"}, amount{photos: photosInTotal - photosPerSlip - 2})
	want("the province's last photo", "honest", nil)
	want("one more", "honest", ErrPhotosFull)

	in = n.server.intake()
	want("after a restart", "stolen", ErrPhotosFull)
	n.Advance(quotaPeriod + time.Second)
	want("a month later", "stolen", nil)
	in.Room = func() (store.Room, error) { return store.Room{Free: keptFree - 1, Total: 100 << 30}, nil }
	want("on a disk that is nearly full", "honest", ErrPhotosFull)
}

func TestSlipsFormsAreLimited(t *testing.T) {
	n := newNetwork(t)
	for range formsPerSlip / 30 {
		earlier := forms.Create(forms.Slip.Set(headOfNaPong.Key), forms.Received.Set(n.Now().UnixMilli()))
		save := forms.NewSave(program, slices.Repeat([]engine.Change{earlier}, 30)...)
		save.Scope = officeScope
		testkit.Must(n.server.node.SaveIn(t.Context(), []engine.Save{save}))
	}
	in := n.server.intake()
	if err := in.Accept(t.Context(), headOfNaPong, phoneID, missingPerson()); !errors.Is(err, ErrTooManyForms) {
		t.Errorf("a further form gets %v", err)
	}
	testkit.Check(t, in.Accept(t.Context(), Sender{Scope: officeScope, Key: "new", Hamlet: naPong}, phoneID, missingPerson()))
}
