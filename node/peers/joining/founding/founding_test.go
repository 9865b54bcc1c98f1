package founding_test

import (
	"context"
	"crypto/rand"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/machine/accounts/readers"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

func newConfig(t *testing.T) founding.Config {
	return founding.Config{Dir: filepath.Join(t.TempDir(), "node"), Rand: rand.Reader}
}

func officeRequest() founding.OfficeRequest {
	return founding.OfficeRequest{Commune: "01290", Officer: " Nông Thị Hoa ", HTTP: "127.0.0.1:0", Practice: true}
}

func foundOffice(t *testing.T) (dir string, result founding.OfficeResult) {
	t.Helper()
	cfg := newConfig(t)
	result, err := founding.Office(t.Context(), cfg, officeRequest())
	testkit.Check(t, err)
	return cfg.Dir, result
}

// read opens a data directory as a starting node does.
func read(t *testing.T, dir string) (*datadir.Self, keyring.Keys) {
	t.Helper()
	return testkit.SelfIn(dir), testkit.Ring(dir).Keys()
}

func TestFirstMachineHoldsTheOfficeKeyAndIsCertifiedByIt(t *testing.T) {
	dir, result := foundOffice(t)
	self, _ := read(t, dir)
	if !self.Keys.Office.Equal(result.Office.Key) || self.Config.Authority != result.Office.Authority() {
		t.Error("the directory holds another authority key")
	}
	if c := self.Claims; c.Name != "Máy chính" || c.Role != identity.RoleBox || !c.Covers("c/01290") {
		t.Errorf("the certificate says %+v", c)
	}
	if result.Officer != "nong-thi-hoa" || self.Config.Officers[0].Name != "Nông Thị Hoa" {
		t.Errorf("the first officer is %q, %+v", result.Officer, self.Config.Officers)
	}
}

func TestBadRequestCreatesNoDirectory(t *testing.T) {
	for name, spoil := range map[string]func(*founding.OfficeRequest){
		"unknown commune":   func(r *founding.OfficeRequest) { r.Commune = "99999" },
		"no officer":        func(r *founding.OfficeRequest) { r.Officer = " " },
		"long machine name": func(r *founding.OfficeRequest) { r.Machine = strings.Repeat("ế", identity.MaxName) },
	} {
		cfg, request := newConfig(t), officeRequest()
		spoil(&request)
		if _, err := founding.Office(t.Context(), cfg, request); node.CodeOf(err) != node.Invalid {
			t.Errorf("%s: %v", name, err)
		}
		if _, err := os.Stat(cfg.Dir); !errors.Is(err, os.ErrNotExist) {
			t.Errorf("%s: the directory was created", name)
		}
	}
}

func TestFailedFoundingCanBeRepeatedButAFinishedOneCannot(t *testing.T) {
	cfg, request, full := newConfig(t), officeRequest(), errors.New("the disk is full")
	request.Password = "một câu dài dễ nhớ"
	failure := full
	cfg.InitStore = func(context.Context, *datadir.Self, *keyring.Ring, string) error {
		if datadir.IsNode(cfg.Dir) {
			t.Error("the directory is a node before its store exists")
		}
		return failure
	}
	if _, err := founding.Office(t.Context(), cfg, request); !errors.Is(err, full) || datadir.MayFound(cfg.Dir) != nil {
		t.Fatalf("got %v, and then %v", err, datadir.MayFound(cfg.Dir))
	}
	failure = nil
	first, err := founding.Office(t.Context(), cfg, request)
	testkit.Check(t, err)
	if _, err := founding.Office(t.Context(), cfg, request); node.CodeOf(err) != node.Conflict {
		t.Errorf("founding over a node: %v", err)
	}
	if self, _ := read(t, cfg.Dir); !self.Keys.Office.Equal(first.Office.Key) {
		t.Error("the node was overwritten")
	}
}

func TestFirstServerSignsForAllScopesOfAProvinceOrTheCentre(t *testing.T) {
	for code, want := range map[string]string{"04": "p/04 Máy chủ tỉnh", places.Country.Code: "n Máy chủ trung ương"} {
		cfg := newConfig(t)
		var list readers.List
		cfg.WithEngine = func(self *datadir.Self, _ *keyring.Ring, use func(*engine.Engine) error) (err error) {
			e := testkit.EngineOf(t, self).Engine
			testkit.Check(t, use(e))
			list, err = readers.Load(e, self.Config.Scopes[0])
			return err
		}
		_, err := founding.Province(t.Context(), cfg, founding.ProvinceRequest{
			Province: code, Officer: "Lò Thị Mẫu", Passphrase: "một câu dài của tỉnh",
			HTTP: "127.0.0.1:0", Listen: "127.0.0.1:0", Practice: true,
		})
		testkit.Check(t, err)
		self, _ := read(t, cfg.Dir)
		if got := string(self.Config.Scopes[0]) + " " + self.Claims.Name; got != want || !invitations.HasKey(cfg.Dir) {
			t.Errorf("founded %q; want %q with a sealed key", got, want)
		}
		testkit.Equal(t, code+" has a list of readers", len(list) > 0, code != places.Country.Code)
		if _, members, _ := places.Members(code); len(self.Config.Scopes) != 1+len(members) {
			t.Errorf("%s has %d scopes for %d members", code, len(self.Config.Scopes), len(members))
		}
		for _, scope := range self.Config.Scopes {
			if group, ok := self.Directory.Group(scope); !ok || group.Member(self.Claims.Device) == nil {
				t.Fatalf("the server doesn't sign the checkpoints of %s", scope)
			}
		}
	}
}

func TestRecertifyReplacesOnlyALostKeyAndKeepsTheDevice(t *testing.T) {
	dir, result := foundOffice(t)
	before, _ := read(t, dir)
	founder := founding.Machine{Dir: dir, Name: "Máy chính", Role: identity.RoleBox}
	testkit.Check(t, founding.Recertify(founder, nil, rand.Reader, nil))
	if self, _ := read(t, dir); !self.Keys.Office.Equal(result.Office.Key) {
		t.Error("a key that wasn't lost was replaced")
	}
	testkit.Check(t, os.Remove(filepath.Join(dir, datadir.FileOfficeKey)))
	testkit.Check(t, founding.Recertify(founder, nil, rand.Reader, nil))
	after, _ := read(t, dir)
	if after.Keys.Office == nil || after.Keys.Office.Equal(result.Office.Key) {
		t.Error("the office has no new key")
	}
	if after.Claims.Device != before.Claims.Device {
		t.Error("the machine has become another device")
	}
}

func TestAddCertificatesWritesEachOnce(t *testing.T) {
	dir, result := foundOffice(t)
	keys, err := identity.NewKeys(rand.Reader)
	testkit.Check(t, err)
	cert, err := result.Office.Certify(keys, "Máy hai", identity.RoleLaptop, rand.Reader)
	testkit.Check(t, err)
	for range 2 {
		testkit.Check(t, founding.AddCertificates(dir, [][]byte{cert}))
	}
	files, err := os.ReadDir(filepath.Join(dir, datadir.DirCertificates))
	testkit.Check(t, err)
	if self, _ := read(t, dir); len(files) != 2 || len(self.Directory.All()) != 2 {
		t.Errorf("%d files and %d devices; want two of each", len(files), len(self.Directory.All()))
	}
}

func TestNodeWithoutASheetAwaitsProtectionUnlessItIsForPractice(t *testing.T) {
	sheet := testkit.Must(keyring.SheetSecret(testkit.Must(keyring.NewSheet(rand.Reader))))
	for name, c := range map[string]struct {
		sheet            keyring.Secret
		practice, usable bool
	}{"neither": {}, "practice": {practice: true, usable: true}, "a sheet": {sheet: sheet, usable: true}} {
		cfg, request := newConfig(t), officeRequest()
		cfg.Now, request.Sheet, request.Practice = time.Now, c.sheet, c.practice
		testkit.Must(founding.Office(t.Context(), cfg, request))
		config := testkit.Must(datadir.ReadConfig(cfg.Dir))
		if err := config.CheckUsable(cfg.Dir); (err == nil) != c.usable || config.IsPractice() != c.practice {
			t.Errorf("%s: it is for practice: %t, and its check says %v", name, config.IsPractice(), err)
		}
	}
}
