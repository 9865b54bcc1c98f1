package updates

import (
	"context"
	"crypto/ed25519"
	"encoding/hex"
	"errors"
	"iter"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/part/parttest"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/hub"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica"
)

const version, otherCommune = "1.1.0", "01291"

var (
	releaseKey = ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	trust      = Request{Do: "trust", Keys: []ed25519.PublicKey{identity.Public(releaseKey)}}

	officeSession = []crdt.Scope{testkit.CommuneScope}
	memberSession = []crdt.Scope{testkit.ProvinceScope, testkit.CommuneScope}
)

// newRelease writes a signed release to a folder, and returns the request that adds it and its only part.
func newRelease(t *testing.T) (Request, update.Part) {
	folder := t.TempDir()
	file, err := update.Pack(folder, "linux/amd64", []byte("a new program"), nil)
	testkit.Check(t, err)
	manifest := update.Manifest{Version: version, Reads: []uint32{1}, Files: []update.File{file}}
	signed, err := manifest.Sign(releaseKey)
	testkit.Check(t, errors.Join(err, os.WriteFile(filepath.Join(folder, update.ManifestFile), signed, 0o600)))
	return Request{Do: "add", Folder: folder}, manifest.Parts()[0]
}

// noAttachments are those of a node that has none.
type noAttachments struct{ replica.Attachments }

func (noAttachments) Have([32]byte) (uint64, bool, error) { return 0, false, nil }
func (noAttachments) Lacks([]crdt.Scope, map[[32]byte]bool) (*reconcile.Content, error) {
	return nil, nil
}
func (noAttachments) Piece([]crdt.Scope, [32]byte, uint64, int) ([]byte, uint64, error) {
	return nil, 0, nil
}

// machine is what both sides of a test have.
type machine struct {
	*testing.T
	engine   *engine.Bare
	transfer *Transfer
	files    replica.Files
	console  Console
	audited  []string
	actors   []string
}

func newMachine(t *testing.T, self *datadir.Self) *machine {
	m := &machine{T: t, engine: testkit.EngineOf(t, self)}
	m.transfer = NewTransfer(TransferConfig{
		Self: self, Records: m.engine, Shelf: OpenShelf(t.TempDir(), testkit.Now), Log: testkit.Log,
		AmongMembers: func(scopes []crdt.Scope) bool { return slices.Contains(scopes, testkit.ProvinceScope) },
	})
	m.files = m.transfer.Beside(noAttachments{})
	m.console = Console{Name: "console:lan", Audit: func(_ context.Context, event audit.Act) error {
		m.audited, m.actors = append(m.audited, event.About), append(m.actors, event.By)
		return nil
	}}
	return m
}

type server struct {
	*machine
	*ProvinceService
}

func newServer(t *testing.T, authority *testkit.Authority, cluster *Cluster) server {
	m := newMachine(t, authority.Certify("Server", identity.RoleHub, memberSession...))
	communes := []places.Commune{{Code: testkit.Commune}, {Code: otherCommune}}
	return server{m, NewProvince(ProvinceConfig{
		Transfer: m.transfer, Console: m.console, Store: m.engine.Store, StoreItem: m.engine.StoreLocal,
		SaveIn: testkit.SaveIn(m.engine), Cluster: cluster, Now: testkit.Now,
		Communes: communes, Joined: func() ([]places.Commune, error) { return communes[:1], nil },
		OpenKey: func(string, string) (ed25519.PrivateKey, error) { return authority.Key, nil },
	})}
}

func (s server) try(r Request) (Response, error) {
	return parttest.Run[Response](s.T, s.Part(), jobName, r)
}

func (s server) do(r Request) Response {
	s.Helper()
	response, err := s.try(r)
	testkit.Check(s.T, err)
	return response
}

func (m *machine) handsOut(p update.Part, session []crdt.Scope) bool {
	piece, _, err := m.files.Piece(session, p.Hash, 0, 1)
	testkit.Check(m.T, err)
	return len(piece) > 0
}

func TestOfferGoesToTheJoinedCommunesAndOnlyChangesAreAudited(t *testing.T) {
	s := newServer(t, testkit.NewAuthority(t), nil)
	add, _ := newRelease(t)
	s.do(trust)
	s.do(add)
	foreign := Request{Do: "offer", Version: version, Communes: []string{"99999"}}
	if _, err := s.try(foreign); node.CodeOf(err) != node.NotFound {
		t.Errorf("an offer to another province's commune gives %v", err)
	}
	s.do(Request{Do: "offer", Version: version})
	if got := s.do(Request{Do: "status"}).Outcomes; len(got) != 1 || got[0].Commune != testkit.Commune {
		t.Errorf("the outcomes are %+v", got)
	}
	want := []string{"vungxa update trust", "vungxa update add", "vungxa update offer " + version}
	if !slices.Equal(s.audited, want) {
		t.Errorf("the audit log has %q, want %q", s.audited, want)
	}
}

func TestOfferThatNamesACommuneWhichHasNotJoinedIsRefusedWhole(t *testing.T) {
	s := newServer(t, testkit.NewAuthority(t), nil)
	add, _ := newRelease(t)
	s.do(trust)
	s.do(add)
	_, err := s.try(Request{Do: "offer", Version: version, Communes: []string{testkit.Commune, otherCommune}})
	if node.CodeOf(err) != node.NotFound || !strings.Contains(err.Error(), otherCommune+" hasn't joined") {
		t.Errorf("the offer gives %v", err)
	}
	if got := s.do(Request{Do: "status"}).Outcomes; len(got) != 0 {
		t.Errorf("the status has %+v", got)
	}
}

func TestReleaseOfAnotherKeyIsRefusedWithTheKeyThatIsTrusted(t *testing.T) {
	s := newServer(t, testkit.NewAuthority(t), nil)
	add, _ := newRelease(t)
	mistyped := slices.Clone(trust.Keys[0])
	mistyped[0]++
	s.do(Request{Do: "trust", Keys: []ed25519.PublicKey{mistyped}})
	_, err := s.try(add)
	if node.CodeOf(err) != node.Forbidden || !strings.Contains(err.Error(), hex.EncodeToString(mistyped)) {
		t.Errorf("adding gives %v", err)
	}
}

func TestUpdateCommandIsAuditedUnderItsOperatorOrElseTheConsolesUser(t *testing.T) {
	s := newServer(t, testkit.NewAuthority(t), nil)
	add, _ := newRelease(t)
	ctx := cmdguard.WithOperator(t.Context(), cmdguard.Operator{ID: "thu", Name: "Trần Văn Thử"})
	testkit.Must(parttest.RunWith[Response](ctx, t, s.Part(), jobName, trust))
	s.do(add)
	testkit.Equal(t, "the actors", s.actors, []string{"Trần Văn Thử", "console:lan"})
}

func TestPartIsHandedOnlyToCommunesThatWereOfferedIt(t *testing.T) {
	s := newServer(t, testkit.NewAuthority(t), nil)
	add, part := newRelease(t)
	s.do(trust)
	s.do(add)
	if s.handsOut(part, officeSession) {
		t.Error("a part is handed out before it is offered")
	}
	s.do(Request{Do: "offer", Version: version})
	if !s.handsOut(part, officeSession) || s.handsOut(part, []crdt.Scope{"c/" + otherCommune}) {
		t.Error("the part should go to the commune with the offer, and to no other")
	}
}

func TestAddWaitsUntilAnotherMemberHasTheRelease(t *testing.T) {
	authority := testkit.NewAuthority(t)
	var first, second server
	var answers []string
	var errServes error
	add, part := newRelease(t)
	cluster := &Cluster{
		Ready: func(context.Context) error { return nil }, Serves: func() error { return errServes },
		Announce: func([32]byte) {},
		Share: func(_ context.Context, kind, name string, value []byte) (err error) {
			for _, s := range []server{first, second} {
				store := func() error { return s.engine.StoreLocal(kind, name, value) }
				err = errors.Join(err, s.Part().Items[0].Apply(hub.Item{}, store))
			}
			return err
		},
		// After each answer, the second member fetches what it lacks.
		AskOthers: func(ctx context.Context, question []byte) iter.Seq[[]byte] {
			answer, err := second.CountMissing(question)
			testkit.Check(t, errors.Join(err, second.followItems(ctx)))
			if wanted, _ := second.files.Lacks(memberSession, nil); wanted != nil {
				piece, total, err := first.files.Piece(memberSession, wanted.Hash, 0, 1<<20)
				testkit.Check(t, errors.Join(err, second.files.Append(wanted.Hash, 0, total, piece)))
			}
			answers = append(answers, string(answer))
			return slices.Values([][]byte{answer})
		},
	}
	first, second = newServer(t, authority, cluster), newServer(t, authority, cluster)
	first.do(trust)
	if len(second.itemsChanged) == 0 {
		t.Error("a shared item doesn't wake the other member's loop")
	}
	first.do(add)
	if !slices.Equal(answers, []string{"1", "0"}) || !second.handsOut(part, memberSession) {
		t.Errorf("add returned after the answers %q", answers)
	}
	if second.handsOut(part, officeSession) {
		t.Error("an office gets a part that only members share")
	}
	errServes = errors.New("no majority")
	if _, err := first.try(add); node.CodeOf(err) != node.Unavailable {
		t.Errorf("a member that is cut off reports %v", err)
	}
}

func TestSeededItemsRestoreAShelf(t *testing.T) {
	s := newServer(t, testkit.NewAuthority(t), nil)
	add, part := newRelease(t)
	s.do(trust)
	s.do(add)
	testkit.Check(t, s.SeedItems())
	s.Releases.Shelf = OpenShelf(t.TempDir(), testkit.Now)
	if parts, err := s.copyItems(); err != nil || !slices.Contains(parts, part) {
		t.Errorf("got %v, %v", parts, err)
	}
}

func TestOfficeWithoutAProvinceDecidesForItselfButOffersNothing(t *testing.T) {
	m := newMachine(t, testkit.NewAuthority(t).Certify("Box", identity.RoleBox, testkit.CommuneScope))
	notProvince := errors.New("not a province")
	p := NewOffice(OfficeConfig{
		Transfer: m.transfer, Dir: t.TempDir(), Version: "1.0.0", Console: m.console, Save: m.engine.Save,
		NotProvince: notProvince, Now: testkit.Now,
	}).Part()
	if len(p.Loops) != 0 {
		t.Error("a program that nothing would restart follows offers")
	}
	add, _ := newRelease(t)
	if _, err := parttest.Run[Response](t, p, jobName, add); err == nil {
		t.Error("a release is added before its key is trusted")
	}
	_, err := parttest.Run[Response](t, p, jobName, trust)
	testkit.Check(t, err)
	if got, err := parttest.Run[Response](t, p, jobName, add); err != nil || got.Office.Offered != version {
		t.Errorf("got %+v, %v", got.Office, err)
	}
	if _, err := parttest.Run[Response](t, p, jobName, Request{Do: "offer"}); !errors.Is(err, notProvince) {
		t.Errorf("an offer gives %v", err)
	}
}

func TestProgramOnTrialHasToServeAPageWithItsScript(t *testing.T) {
	for _, c := range []struct {
		status int
		body   string
		ok     bool
	}{{200, `<script src="app.js">`, true}, {200, "the page wasn't built", false}, {500, "<script>", false}} {
		page := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.WriteHeader(c.status)
			_, _ = w.Write([]byte(c.body))
		}))
		o := &Office{cfg: OfficeConfig{PageURL: func() string { return page.URL }}}
		if err := o.checkPage(t.Context()); (err == nil) != c.ok {
			t.Errorf("%+v: got %v", c, err)
		}
		page.Close()
	}
}

// endlessAttachments are those of a node that always lacks another.
type endlessAttachments struct{ replica.Attachments }

func (endlessAttachments) Lacks([]crdt.Scope, map[[32]byte]bool) (*reconcile.Content, error) {
	return &reconcile.Content{}, nil
}

func TestOnlyABundleAsksForAReleaseBeforeAttachments(t *testing.T) {
	s := newServer(t, testkit.NewAuthority(t), nil)
	add, part := newRelease(t)
	s.do(trust)
	s.do(add)
	testkit.Must(s.transfer.cluster.Read(s.transfer.cfg.Shelf))
	s.transfer.cfg.Shelf = OpenShelf(t.TempDir(), testkit.Now)
	f, asked := files{endlessAttachments{}, s.transfer}, map[[32]byte]bool{part.Hash: true}
	isPart := func(c *reconcile.Content, err error) bool { return testkit.Must(c, err).Hash == part.Hash }
	testkit.Equal(t, "first on a link", isPart(f.Lacks(memberSession, nil)), false)
	testkit.Equal(t, "first in a bundle", isPart(f.LacksForBundle(memberSession, nil)), true)
	testkit.Equal(t, "second in a bundle", isPart(f.LacksForBundle(memberSession, asked)), false)
}
