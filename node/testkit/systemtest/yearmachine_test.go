//go:build linux && integration

package systemtest

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"log/slog"
	"net/http"
	"os"
	"os/signal"
	"path/filepath"
	"sync/atomic"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/api/client"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/machine/accounts/signin"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/server/centre"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

// sharedClock is a machine's clocks, which run at the real pace from wherever the test has set them. Its distances are
// in mapped files, so that a node's process sees a change at once.
type sharedClock struct {
	skipped *atomic.Int64 // how far the year is ahead of the real time; all machines share it
	wrongBy *atomic.Int64 // how far this machine's system clock is ahead of the year
}

// mapNumber returns a number that is kept in a file, and creates the file if necessary.
func mapNumber(path string) *atomic.Int64 {
	f := testkit.Must(os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o600))
	defer f.Close()
	if err := f.Truncate(8); err != nil {
		panic(err)
	}
	memory := testkit.Must(syscall.Mmap(int(f.Fd()), 0, 8, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_SHARED))
	return (*atomic.Int64)(unsafe.Pointer(&memory[0]))
}

func (c sharedClock) right() time.Time  { return time.Now().Add(time.Duration(c.skipped.Load())) }
func (c sharedClock) system() time.Time { return c.right().Add(time.Duration(c.wrongBy.Load())) }

func (c sharedClock) uptime() time.Duration {
	const base = 100 * aYear // The year may lie before the real time.
	return base + clock.Uptime() + time.Duration(c.skipped.Load())
}

func (c sharedClock) setSystem(to time.Time) error {
	c.wrongBy.Store(int64(to.Round(0).Sub(c.right())))
	return nil
}

func (c sharedClock) options() daemon.Options {
	opts := restOptions()
	opts.Now, opts.Uptime, opts.PacketClock = c.system, c.uptime, time.Now
	return opts
}

// refreshSuffix names the file beside the calendar with the province's daemon.Options.CentreRefresh, unless that is 0.
const refreshSuffix = ".refresh"

// runWithClock is `vungxa run` with a sharedClock. The program itself has no way to be given a clock.
func runWithClock(args []string) error {
	flags := flag.NewFlagSet("run", flag.ExitOnError)
	dir, clockFile, host := flags.String("dir", "", ""), flags.String("clock", "", ""), flags.String("network", "", "")
	calendar, isBox := flags.String("calendar", "", ""), flags.Bool("box", false, "")
	if err := flags.Parse(args); err != nil {
		return err
	}
	clocks := sharedClock{mapNumber(*calendar), mapNumber(*clockFile)}
	opts, refresh := clocks.options(), mapNumber(*calendar+refreshSuffix)
	opts.CentreRefresh = func() time.Duration { return cmp.Or(time.Duration(refresh.Load()), centre.Refresh) }
	if *isBox {
		opts.SetSystemClock = clocks.setSystem
	}
	opts.Network, opts.Listen, opts.Log = *host, "127.0.0.1:0", slog.Default()
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	testkit.QuickPasswords()
	d, err := daemon.New(*dir, opts)
	if node.CodeOf(err) == node.Unauthenticated && protection.MayBeLocked(*dir) {
		locked := testkit.Must(daemon.NewLocked(*dir, opts))
		fmt.Printf("{\"locked\": %q}\n", locked.URL())
		d, err = locked.Run(ctx)
	}
	if d == nil || err != nil {
		return err
	}
	fmt.Println("{}") // It is ready.
	return errors.Join(d.Run(ctx), d.Close())
}

type machineKind int

const (
	aPC  machineKind = iota
	aBox             // It runs the box's image, so its node may set the system's clock.
	aServer
)

// yearMachine is a node of the year's province.
type yearMachine struct {
	*place
	t        *testing.T
	office   *yearOffice // nil at a server
	kind     machineKind
	host     string
	clock    sharedClock
	fault    *clockFault // nil while its clock is right
	password string      // the administrator's; an unprotected laptop has none

	protected    bool
	sheet        string            // the recovery sheet's code; a laptop has none
	needsSheet   bool              // it was just restored, so no password unlocks it yet
	printedCodes []string          // the unused ones of the second factor
	grants       map[string]string // by job

	backup, image savedState
	recoveryKey   string
}

// savedState is a backup or a copy of a machine's directory, with the password of that time.
type savedState struct{ dir, password string }

func (y *year) newMachine(name string, kind machineKind, office *yearOffice) *yearMachine {
	dir := y.TempDir()
	clockFile := filepath.Join(dir, "clock")
	host := testkit.Loopback()
	m := &yearMachine{t: y.T, office: office, kind: kind, host: host, clock: sharedClock{y.skipped, mapNumber(clockFile)}}
	m.grants = map[string]string{}
	m.place = &place{
		name: name, dir: filepath.Join(dir, "node"), program: testkit.Must(os.Executable()),
		flags: []string{
			"--calendar", y.calendar, "--clock", clockFile, "--network", host, fmt.Sprint("--box=", kind == aBox),
		},
	}
	y.tellsAtLast(m.place)
	y.Cleanup(m.kill)
	return m
}

// configure fixes an office machine's port, and lets its page cut its links, as in the demo.
func (m *yearMachine) configure() {
	config := testkit.Must(datadir.ReadConfig(m.dir))
	config.Sync, config.Demo = m.host+":18703", true
	testkit.Check(m.t, config.Write(m.dir))
}

func (m *yearMachine) start() {
	m.process = testkit.Must(m.begin(append([]string{"run", "--dir", m.dir}, m.flags...)...))
	var printed struct{ Locked string }
	testkit.Check(m.t, m.process.tell(&printed))
	testkit.Equal(m.t, m.name+" starts locked", printed.Locked != "", m.protected)
	if m.protected {
		m.unlock(printed.Locked)
	}
	m.signIn()
}

func (m *yearMachine) shutDown() {
	m.page.close()
	testkit.Equal(m.t, "the exit code of "+m.name, m.process.stop(m.t, syscall.SIGTERM), 0)
}

func (m *yearMachine) door() (client.Door, error) {
	control, err := daemon.ReadControl(m.dir)
	if err != nil || control == nil {
		return client.Door{}, errors.Join(fmt.Errorf("%s takes no commands", m.name), err, m.process.running())
	}
	return client.Door{Page: control.URL, Secret: control.Secret, English: true}, nil
}

// job asks the running node to do something, as a command does. It uses a protected node's grant for as long as that
// lasts, because getting one saves records, and machines would never agree if every comparison did so.
func (m *yearMachine) job(name string, request any, line func(json.RawMessage) error, result any) error {
	door, err := m.door()
	if err != nil {
		return err
	}
	door.Grant = m.grants[name]
	if err := door.Do(m.t.Context(), name, request, line, result); node.CodeOf(err) != node.Forbidden {
		return err
	}
	var admission cmdguard.Admission
	credentials := cmdguard.Request{Job: name, Credentials: cmdguard.Credentials{Password: cmp.Or(m.sheet, m.password)}}
	if err := door.Do(m.t.Context(), cmdguard.Job, credentials, nil, &admission); err != nil {
		return err
	}
	door.Grant, m.grants[name] = admission.Grant, admission.Grant
	return door.Do(m.t.Context(), name, request, line, result)
}

func (m *yearMachine) signIn() {
	eventually(m.t, "signing in at "+m.name, func() (err error) {
		if m.protected {
			return m.signInByPassword()
		}
		var link signin.Link
		if err := m.job("signin", signin.Request{}, nil, &link); err != nil {
			return err
		}
		if m.page != nil {
			m.page.close()
		}
		m.page, err = signIn(link.URL)
		return err
	})
}

func refusedWith(err error, status int) bool {
	var refusal *problem
	return errors.As(err, &refusal) && refusal.Status == status
}

// try makes a request. The officer signs in again if her session has ended, as it does overnight and after a rollback.
func (m *yearMachine) try(method, path string, body, answer any) error {
	err := m.page.ask(method, path, body, answer)
	for again := 0; refusedWith(err, http.StatusUnauthorized) && again < 2; again++ {
		m.signIn()
		err = m.page.ask(method, path, body, answer)
	}
	if err != nil {
		return fmt.Errorf("%s: %s %s: %w", m.name, method, path, err)
	}
	return nil
}

// do makes a request that must succeed.
func (m *yearMachine) do(method, path string, body, answer any) {
	m.t.Helper()
	testkit.Check(m.t, m.try(method, path, body, answer))
}

func (m *yearMachine) records(register string) (all []record) {
	for query := (values{"limit": 200}); query["cursor"] != ""; {
		var f found
		m.do("POST", "collections/"+register+"/search", query, &f)
		all, query["cursor"] = append(all, f.Items...), f.Next
	}
	return all
}

func (m *yearMachine) device() string { return testkit.Must(datadir.ReadDevice(m.dir)).String() }

func (m *yearMachine) status() (s status) {
	m.do("GET", "node", nil, &s)
	return s
}

// setCut cuts or mends a link. A laptop's link to the province may have just ended, because its main machine is back.
func (m *yearMachine) setCut(p peer, cut bool) {
	err := m.try("POST", "demo/lines/"+p.Device, values{"cut": cut}, nil)
	if m == m.office.main() || p.Role != "province" || !refusedWith(err, http.StatusNotFound) {
		testkit.Check(m.t, err)
	}
}

// cutLinks cuts the link to the province, and with all also those within the office.
func (m *yearMachine) cutLinks(all bool) {
	for _, p := range m.status().Peers {
		if !p.Lost && (all || p.Role == "province") {
			m.setCut(p, true)
		}
	}
}

// mendLinks also has the machine call its peers at once.
func (m *yearMachine) mendLinks() {
	for _, p := range m.status().Peers {
		if !p.Lost && (p.Cut || !p.Connected) {
			m.setCut(p, false)
		}
	}
}
