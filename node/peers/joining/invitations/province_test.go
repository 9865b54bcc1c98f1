package invitations

import (
	"crypto/ed25519"
	"crypto/rand"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/join"
)

// kept are a desk's items in memory.
type kept map[string][]byte

func (k kept) Put(name string, b []byte) error { k[name] = b; return nil }

func (k kept) Each(f func(string, []byte) error) error {
	for _, name := range slices.Sorted(maps.Keys(k)) {
		if err := f(name, k[name]); err != nil {
			return err
		}
	}
	return nil
}

// world is a province, its clock, and what it believes.
type world struct {
	*Desk
	key ed25519.PrivateKey
	now time.Time
	dir *identity.Directory
}

func newWorld(t *testing.T, code string) *world {
	t.Helper()
	w := &world{key: testkit.Must(newKey()), now: time.Date(2026, 3, 2, 8, 0, 0, 0, deadline.Vietnam)}
	p, communes, _ := places.FindProvince(code)
	scopes := []crdt.Scope{crdt.Scope("p/" + code)}
	for _, c := range communes {
		scopes = append(scopes, crdt.Scope("c/"+c.Code))
	}
	slices.Sort(scopes)
	w.dir = testkit.Must(identity.New(identity.Public(w.key)))
	keys := testkit.Must(identity.NewKeys(rand.Reader))
	claims := identity.Claims{Issuer: p.Name, Name: "Máy chủ tỉnh", ID: [16]byte{1}, Scopes: scopes, Role: identity.RoleHub}
	keys.Certify(&claims)
	hub := testkit.Must(identity.Issue(w.key, claims))
	w.Desk = &Desk{
		Province: p, Communes: communes, Root: identity.Public(w.key), Hub: [][]byte{hub}, Items: kept{}, Rand: rand.Reader,
		Peers: func() []Peer { return []Peer{{Device: keys.Device().String(), Address: "10.0.0.1:8740"}} },
		Now:   func() time.Time { return w.now }, Believe: w.dir.Learn,
	}
	return w
}

func newKey() (ed25519.PrivateKey, error) { return identity.NewKey(rand.Reader) }

// commune is an office that was founded alone.
type commune struct {
	key     ed25519.PrivateKey
	name    string
	certs   [][]byte
	machine crdt.Device

	practice bool
}

func newCommune(t *testing.T, code string) commune {
	t.Helper()
	c := commune{key: testkit.Must(newKey()), name: nameOf(code)}
	scopes := []crdt.Scope{crdt.Scope("c/" + code)}
	own := testkit.Must(identity.IssueAuthority(c.key, identity.Authority{
		Issuer: c.name, Name: c.name, ID: [16]byte{1}, Key: identity.Public(c.key), Scopes: scopes, Role: identity.AuthorityOffice,
	}))
	keys := testkit.Must(identity.NewKeys(rand.Reader))
	claims := identity.Claims{Issuer: c.name, Name: "Máy chính", ID: [16]byte{2}, Scopes: scopes, Role: identity.RoleBox}
	keys.Certify(&claims)
	c.certs, c.machine = [][]byte{own, testkit.Must(identity.Issue(c.key, claims))}, keys.Device()
	return c
}

// ask has an office ask a province, as on a stick.
func (c commune) ask(t *testing.T, w *world, code string) (*Answer, error) {
	t.Helper()
	typed := testkit.Must(join.ParseCode(code))
	request := testkit.Must(Ask(typed, c.key, c.practice, w.now.UnixMilli(), c.certs))
	answer, _, err := w.Answer(request)
	if err != nil {
		return nil, err
	}
	return Take(typed, answer)
}

func (w *world) invite(t *testing.T, communes ...string) []*Invitation {
	t.Helper()
	return testkit.Must(w.Invite("Lò Thị Mẫu", communes, DaysDefault))
}

func TestPracticeAndRealOfficesJoinOnlyTheirOwnKind(t *testing.T) {
	for _, practice := range []bool{false, true} {
		w, other, same := newWorld(t, "04"), newCommune(t, "01290"), newCommune(t, "01290")
		w.Practice, same.practice, other.practice = practice, practice, !practice
		code := w.invite(t, "01290")[0].Code
		testkit.Must(w.Open(w.key))
		_, err := other.ask(t, w, code)
		if _, known := w.dir.ByDevice(other.machine); node.CodeOf(err) != node.Forbidden || known {
			t.Errorf("practice server %t: an office of the other kind got %v, and is trusted: %t", practice, err, known)
		}
		if answer, err := same.ask(t, w, code); err != nil || answer.Waiting() {
			t.Errorf("practice server %t: the refusal has used the invitation up: %+v, %v", practice, answer, err)
		}
	}
}

// An office that comes while the province's key is sealed waits; typing the passphrase once
// certifies all who wait. Then both believe each other's machines.
func TestJoin(t *testing.T) {
	w, c := newWorld(t, "04"), newCommune(t, "01290")
	code := w.invite(t, "01290")[0].Code
	a := testkit.Must(c.ask(t, w, code))
	if _, known := w.dir.ByDevice(c.machine); !a.Waiting() || known {
		t.Fatalf("the province believes an office that nobody has certified, or says so: %+v", a)
	}
	if n, err := w.Open(w.key); n != 1 || err != nil {
		t.Fatalf("certified %d, %v; want 1", n, err)
	}
	a = testkit.Must(c.ask(t, w, strings.ToLower(code)))
	if _, known := w.dir.ByDevice(c.machine); a.Waiting() || !known {
		t.Fatal("the province doesn't believe the machine of an office that it has certified")
	}
	here := testkit.Must(identity.New(identity.Public(c.key)))
	for _, cert := range testkit.Must(a.Believe(c.key, c.name, rand.Reader)) {
		testkit.Check(t, here.Learn(cert))
	}
	hub := testkit.Must(crdt.ParseDevice(a.Peers[0].Device))
	if claims, known := here.ByDevice(hub); !known || !claims.Covers("c/01290") {
		t.Fatal("the office doesn't believe the province's hub")
	}
	if s := testkit.Must(w.List()); s[slices.IndexFunc(s, func(s Standing) bool { return s.Code == "01290" })].State != Joined {
		t.Fatal("the list doesn't say that the office has joined")
	}
	// Another office comes while the key is still open.
	other := newCommune(t, "01273")
	if a := testkit.Must(other.ask(t, w, w.invite(t, "01273")[0].Code)); a.Waiting() {
		t.Fatal("an office waits though the province's key is open")
	}
}

// Each wrong way to come in ends in a sentence that says what to do.
func TestRefusals(t *testing.T) {
	for _, test := range []struct {
		name, says string
		come       func(t *testing.T, w *world) error
	}{
		{"used by another office", "another office has used this invitation", func(t *testing.T, w *world) error {
			code := w.invite(t, "01290")[0].Code
			testkit.Must(newCommune(t, "01290").ask(t, w, code))
			_, err := newCommune(t, "01290").ask(t, w, code)
			return err
		}},
		{"replaced", "the newest letter", func(t *testing.T, w *world) error {
			code := w.invite(t, "01290")[0].Code
			w.invite(t, "01290")
			_, err := newCommune(t, "01290").ask(t, w, code)
			return err
		}},
		{"refused while it waits", "the newest letter", func(t *testing.T, w *world) error {
			c, code := newCommune(t, "01290"), w.invite(t, "01290")[0].Code
			testkit.Must(c.ask(t, w, code))
			w.invite(t, "01290")
			if n := testkit.Must(w.Open(w.key)); n != 0 {
				t.Errorf("%d certified; want none", n)
			}
			_, err := c.ask(t, w, code)
			return err
		}},
		{"old", "ended on 01/04/2026", func(t *testing.T, w *world) error {
			code := w.invite(t, "01290")[0].Code
			w.now = w.now.AddDate(0, 0, DaysDefault+1)
			_, err := newCommune(t, "01290").ask(t, w, code)
			return err
		}},
		{"the province's clock is years back", "wrong date (02/03/2016)", func(t *testing.T, w *world) error {
			code := w.invite(t, "01290")[0].Code
			w.now = w.now.AddDate(-10, 0, 0)
			_, err := newCommune(t, "01290").ask(t, w, code)
			return err
		}},
		{"another commune's", "this invitation is for Xã Bảo Lâm", func(t *testing.T, w *world) error {
			_, err := newCommune(t, "01273").ask(t, w, w.invite(t, "01290")[0].Code)
			return err
		}},
		{"another province's", "it is another province's", func(t *testing.T, w *world) error {
			other := newWorld(t, "01")
			_, err := newCommune(t, "00004").ask(t, w, other.invite(t, "00004")[0].Code)
			return err
		}},
		{"a commune of another province is invited", "isn't a commune of Tỉnh Cao Bằng", func(t *testing.T, w *world) error {
			_, err := w.Invite("Lò Thị Mẫu", []string{"00004"}, DaysDefault)
			return err
		}},
	} {
		t.Run(test.name, func(t *testing.T) {
			err := test.come(t, newWorld(t, "04"))
			if err == nil || !strings.Contains(node.Reason(err).EN, test.says) {
				t.Errorf("it says %v; want %q", err, test.says)
			}
		})
	}
}

// A code that was copied shows at the province, and stays the office's that came first.
func TestCopiedCode(t *testing.T) {
	w, first := newWorld(t, "04"), newCommune(t, "01290")
	code := w.invite(t, "01290")[0].Code
	testkit.Must(first.ask(t, w, code))
	if _, err := newCommune(t, "01290").ask(t, w, code); err == nil {
		t.Fatal("a second office came in by one invitation")
	}
	s := testkit.Must(w.List())
	i := s[slices.IndexFunc(s, func(s Standing) bool { return s.Code == "01290" })].Newest
	if i.Others != 1 || string(i.Used.Key) != string(identity.Public(first.key)) {
		t.Errorf("the province knows of %d others", i.Others)
	}
	testkit.Must(first.ask(t, w, code))
}

// A stick that keeps something else than was written isn't taken for a copy of the key.
func TestKeyIsReadBack(t *testing.T) {
	dir, stick := t.TempDir(), t.TempDir()
	err := errors.Join(PutKey(dir, testkit.Must(newKey()), "một câu dễ nhớ", rand.Reader), copyKey(dir, stick), sameKey(dir, stick))
	testkit.Check(t, err)
	testkit.Check(t, os.Truncate(filepath.Join(stick, datadir.ProvinceKeyFolder, datadir.FileProvinceKey), 9))
	if sameKey(dir, stick) == nil {
		t.Error("half a key passes for the whole")
	}
}

// The key is sealed by its passphrase, moves to a stick, and comes back from paper.
func TestKey(t *testing.T) {
	dir, stick, key := t.TempDir(), t.TempDir(), testkit.Must(newKey())
	testkit.Check(t, PutKey(dir, key, "một câu dễ nhớ", rand.Reader))
	if err := MoveKey(dir, stick); err != nil || HasKey(dir) {
		t.Fatalf("the key is still there: %v", err)
	}
	public := identity.Public(key)
	if _, err := OpenKey([]string{dir}, public, "một câu dễ nhớ", rand.Reader); node.CodeOf(err) != node.NotFound {
		t.Errorf("without the stick it says %v", err)
	}
	if _, err := OpenKey([]string{dir, stick}, public, "một câu khác", rand.Reader); node.CodeOf(err) != node.Forbidden {
		t.Errorf("a wrong passphrase: %v", err)
	}
	if got := testkit.Must(OpenKey([]string{dir, stick}, public, "một câu dễ nhớ", rand.Reader)); !got.Equal(key) {
		t.Error("another key came back")
	}
	lines := Paper(key)
	if got := testkit.Must(ReadPaper(strings.ToLower(strings.Join(lines, "\n")))); !got.Equal(key) {
		t.Error("another key came back from the paper")
	}
	wrong := []byte(lines[2])
	wrong[0] = map[bool]byte{true: '3', false: '2'}[wrong[0] == '2']
	lines[2] = string(wrong)
	if _, err := ReadPaper(strings.Join(lines, " ")); err == nil || !strings.Contains(err.Error(), "line 3") {
		t.Errorf("a mistyped letter: %v", err)
	}
}

func TestAKeyThatWasTypedWithTelexNamesTheInputMethod(t *testing.T) {
	const typed = "2á4-5678-9BCF-GHJK" // for 2AS4
	_, err := ReadPaper(strings.Repeat(typed, paperLines))
	for _, err := range []error{err, CheckPaperLine(0, typed)} {
		if err == nil || !strings.Contains(err.Error(), "input method") {
			t.Errorf("got %v, want the advice to switch the input method off", err)
		}
	}
}

func TestTheKeysPaperSaysToSwitchTheInputMethodOff(t *testing.T) {
	if page := string(testkit.Must(PaperPage("Tỉnh Mẫu", testkit.Must(newKey())))); !strings.Contains(page, "tắt bộ gõ") {
		t.Errorf("the paper lacks the advice: %s", page)
	}
}

func TestLetterNamesOnlyAPersonAsTheInviter(t *testing.T) {
	for by, want := range map[string]bool{
		"Lò Thị Mẫu": true, "console:root": false, "program:cron": false, "tờ khôi phục": false,
	} {
		w := newWorld(t, "04")
		invitations := testkit.Must(w.Invite(by, []string{"01290"}, DaysDefault))
		letter := string(testkit.Must(w.Letters("tinh.example.org", invitations)))
		if named := strings.Contains(letter, "Người mời"); named != want {
			t.Errorf("invited by %q: the letter names an inviter: %v; want %v", by, named, want)
		}
	}
}

func TestLetterTellsAnOfficeWithoutANetworkWhichBodyToChoose(t *testing.T) {
	for suffix, body := range map[string]string{
		"": "Ủy ban nhân dân", "/party": "Cơ quan Đảng", "/front": "Mặt trận Tổ quốc",
	} {
		w := newWorld(t, "04"+suffix)
		invitations := testkit.Must(w.Invite("Lò Thị Mẫu", []string{"01290" + suffix}, DaysDefault))
		letter := string(testkit.Must(w.Letters("tinh.example.org", invitations)))
		for _, want := range []string{"Cơ quan: <strong>" + body, "ô <b>Cơ quan</b> chọn <b>" + body} {
			if !strings.Contains(letter, want) {
				t.Errorf("the letter of 04%s lacks %q", suffix, want)
			}
		}
	}
}
