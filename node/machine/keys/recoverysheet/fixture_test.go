package recoverysheet

import (
	"context"
	"crypto/rand"
	"errors"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

const scope = crdt.Scope("c/01290")

// office is a set of protected machines with real stores and key files.
type office struct {
	t            *testing.T
	authority    *testkit.Authority
	machines     []*machine
	marked, lost map[crdt.Device]bool
	now          time.Time
}

type machine struct {
	*Service
	office  *office
	notices []notices.Notice
	events  []audit.Act
}

func newOffice(t *testing.T) (o *office, main *machine) {
	o = &office{
		t: t, authority: testkit.NewAuthority(t), now: testkit.Start,
		marked: map[crdt.Device]bool{}, lost: map[crdt.Device]bool{},
	}
	main = o.add("Máy chính", identity.RoleBox)
	main.cfg.Self.Directory.ObeyCuts(func(device crdt.Device) bool { return o.lost[device] })
	return o, main
}

func newSheet() (code string, secret keyring.Secret) {
	code = testkit.Must(keyring.NewSheet(rand.Reader))
	return code, testkit.Must(keyring.SheetSecret(code))
}

func (o *office) pc(name string) *machine { return o.add(name, identity.RoleLaptop) }

// add adds a machine as the last release has protected it, with a sheet of its own.
func (o *office) add(name string, role identity.Role) *machine {
	self, m := o.authority.Certify(name, role, scope), &machine{office: o}
	self.Config.Commune, self.Config.Protected = &datadir.Commune{Code: "01290"}, true
	_, own := newSheet()
	dir := o.t.TempDir()
	ring := testkit.Must(keyring.Create(dir, own, "2026-01-01", rand.Reader))
	m.Service = testkit.Must(Open(Config{
		Env: part.Env{
			Unfiltered: testkit.EngineOf(o.t, self).Engine,
			Now:        func() time.Time { return o.now },
			Audit: func(_ context.Context, event audit.Act) error {
				m.events = append(m.events, event)
				return nil
			},
		},
		Dir: dir, Self: self, LoadedPack: testkit.Pack(o.t), Ring: ring,
		ChangeKeys: func(apply func(*keyring.Ring) error) error { return apply(ring) },
		IsMarked:   func(device crdt.Device) bool { return o.marked[device] },
		Notify: func(_ context.Context, n notices.Notice) error {
			m.notices = append(m.notices, n)
			return nil
		},
	}))
	o.machines = append(o.machines, m)
	return m
}

func (m *machine) device() crdt.Device { return m.cfg.Self.Claims.Device }

// restart opens the service again, as if a code had unlocked the machine or not.
func (m *machine) restart(byCode bool) {
	cfg := m.cfg
	cfg.ByCode = byCode
	m.Service = testkit.Must(Open(cfg))
	testkit.Check(m.office.t, m.Follow(m.office.t.Context()))
}

// print gives the office a new sheet, a day after the last one.
func (m *machine) print() (code string) {
	m.office.now = m.office.now.Add(24 * time.Hour)
	code, sheet := newSheet()
	testkit.Check(m.office.t, m.Replace(m.office.t.Context(), sheet, "", func() error { return nil }))
	return code
}

// sync lets machines, or all of them, exchange their records until each has followed.
func (o *office) sync(machines ...*machine) {
	if machines == nil {
		machines = o.machines
	}
	for range 2 {
		for _, to := range machines {
			for _, from := range machines {
				held := testkit.Must(to.cfg.Unfiltered.Heads(scope))
				for log, head := range testkit.Must(from.cfg.Unfiltered.Heads(scope)) {
					if held[log].Seq < head.Seq {
						segment := testkit.Must(from.cfg.Unfiltered.Segment(log, held[log].Seq, head.Seq))
						testkit.Check(o.t, to.cfg.Unfiltered.Ingest(o.t.Context(), []*wire.Segment{segment}))
					}
				}
			}
			testkit.Check(o.t, to.Follow(o.t.Context()))
		}
	}
}

func (m *machine) state() OfficeSheet { return testkit.Must(m.State(m.office.t.Context())) }

func (m *machine) answer(to *machine, sheet, request string) (MachineRecovery, error) {
	r := CodeRequest{Machine: to.device().String(), Sheet: sheet, Request: request}
	return m.Answer(m.office.t.Context(), "Hoa", r)
}

func (m *machine) request() string { return testkit.Must(keyring.OfficeRequest(m.cfg.Dir)) }

func (m *machine) opensWith(code string) bool {
	_, err := keyring.ReadOnly(m.cfg.Dir, testkit.Must(keyring.RecoverySecrets(code))...)
	return err == nil
}

// takes reports whether the machine's slot is for a sheet.
func (m *machine) takes(sheet string) bool {
	key, _ := m.cfg.Ring.OfficeKey()
	return key == testkit.Must(keyring.OfficeKeyOf(testkit.Must(keyring.SheetSecret(sheet))))
}

var errPassword = errors.New("wrong password")

func (m *machine) confirmSheet(ctx context.Context, key, password string) error {
	caller := route.Caller{Officer: auth.Officer{Name: "Hoa"}, Confirm: func(_ context.Context, typed string) error {
		if typed != "right" {
			return errPassword
		}
		return nil
	}}
	_, err := m.confirm(ctx, caller, &struct{ Body SheetConfirmation }{SheetConfirmation{key, password}})
	return err
}
