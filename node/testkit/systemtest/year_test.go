//go:build linux && integration

package systemtest

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"reflect"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/vungxa/vungxa/internal/testsize"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/office/registers/definitions"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/peers/joining/officejoin"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/testkit"
)

var (
	yearSeeds = flag.Int("years", 0, "how many seeds TestYear plays, from -seed on")
	yearsFor  = flag.Duration("years-for", 0, "how long TestYear goes on to further seeds")
)

// TestYear plays a year in the life of a province with three communes, under a centre. Each machine is a process with
// a clock of its own. Two offices are protected, and in half of the years the province is too. One office has only the
// thin link. Officers work in all registers, and each of yearEvents and yearCases happens. Meanwhile clocks go wrong,
// as yearclocks_test.go plans it. yearchecks_test.go says what must hold at the end.
//
// A seed fixes the events, their days and their machines. It doesn't fix keys, or what has synced at a given moment,
// so a failure may need several runs to come back.
func TestYear(t *testing.T) {
	testsize.FullOnly(t)
	first, count := *seed, *yearSeeds
	if count == 0 && *yearsFor == 0 {
		// In the first year a USB drive reaches a restored province. In the second a log forks, and numbers of every
		// kind are given twice.
		first, count = 1, 2
	}
	t.Setenv("GOGC", "400") // The nodes start often, and their memory isn't measured here.
	t.Setenv("GOMEMLIMIT", "300MiB")
	began := time.Now()
	for i := 0; i < count || time.Since(began) < *yearsFor; i++ {
		seed := first + uint64(i)
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Logf("`make year SEED=%d SEEDS=1` plays this year again", seed)
			y := newYear(t, seed)
			y.play(seed)
			y.check()
		})
	}
}

const (
	yearAdministrator = "Nông Thị Hoa"
	yearHandle        = "nong-thi-hoa"
	workingDays       = 16
	daysApart         = 23
)

var vietnam = time.FixedZone("ICT", 7*60*60)

type year struct {
	*cluster
	// plan chooses the events. The officers' choices depend on what has synced, so they have a generator of their own.
	plan, choices *rand.Rand

	clockPlan *rand.Rand    // chooses what happens to the clocks
	calendar  string        // the file of skipped
	skipped   *atomic.Int64 // see sharedClock

	today    time.Time
	province *yearMachine
	communes []*yearOffice
	drive    string                 // for the province's daily backups
	register definitions.Definition // the province's own
	words    int                    // how many were made

	alwaysForks bool // every directory is put back as a disk image, and then works alone

	centre     *yearMachine
	thinOffice *yearOffice

	casePlan             *rand.Rand // chooses the days and machines of yearCases
	reserved             []string   // the words of their records
	collisions           [2]*collision
	healedScan, lostScan yearScan
	book                 *closedBook // nil until it is closed
	directed             *yearOffice // where the centre's directive went
}

// yearOffice is a commune's office, with what its officers were told.
type yearOffice struct {
	code       string
	machines   []*yearMachine // the main one first
	mergedInto *yearOffice
	// needsProvince is set from a rollback of the office's only machine until the office has settled. Meanwhile the
	// province may have the only copy of some saves.
	needsProvince bool

	saves   []*acknowledgedSave
	dates   []*givenDate
	erased  map[string]bool // by the records' words
	revoked []string        // the words that revoked laptops have saved
}

func (o *yearOffice) main() *yearMachine { return o.machines[0] }

func oneOf[T any](rng *rand.Rand, all []T) T { return all[rng.IntN(len(all))] }

func newYear(t *testing.T, seed uint64) *year {
	y := &year{
		cluster: &cluster{T: t}, plan: rand.New(rand.NewPCG(seed, 0)), choices: rand.New(rand.NewPCG(seed, 1)),
		drive: testkit.OtherDisk(t), register: housesAtRisk(),
		clockPlan: rand.New(rand.NewPCG(seed, 2)), calendar: filepath.Join(t.TempDir(), "calendar"),
		casePlan: rand.New(rand.NewPCG(seed, 3)),
	}
	y.skipped = mapNumber(y.calendar)
	y.skipTo(time.Date(2027, time.February, 1+y.plan.IntN(300), 9, 0, 0, 0, vietnam))
	y.province = y.foundServer("the province", smallProvince, seed/2%2 == 0)
	y.joinCentre()
	_, communes, _ := places.Members(smallProvince)
	for i, kind := range []machineKind{aBox, aBox, aPC} {
		y.foundOffice(communes[i].Code, kind, i != int((seed+1)%3))
	}
	y.useOnlyThinLink(oneOf(y.casePlan, y.communes))
	for _, o := range y.communes[:2] {
		y.addLaptop(o)
	}
	y.register.Fields[0].Personal = true
	y.register.Fields = append(y.register.Fields,
		definitions.Field{ID: 3, Label: "Ghi chú", Type: "text", Personal: true})
	y.sendRegister()
	y.settle(y.communes...)
	for _, m := range y.officeMachines() {
		for _, register := range yearRegisters {
			y.create(m, register)
		}
	}
	y.beginDailyBackups()
	for _, m := range y.machines() {
		y.saveState(m)
	}
	return y
}

func (y *year) foundServer(name, code string, protected bool) *yearMachine {
	m := y.newMachine(name, aServer, nil)
	m.password = hoasPassword
	if protected {
		m.protect()
	}
	testkit.Must(daemon.FoundProvince(y.Context(), m.dir, founding.ProvinceRequest{
		Province: code, Officer: yearAdministrator, Password: m.password, Passphrase: passphrase,
		HTTP: "127.0.0.1:0", Listen: m.host + ":18703", Sheet: m.sheetSecret(), Practice: true,
	}, m.clock.options()))
	m.start()
	m.do("POST", "province/certify", values{"passphrase": passphrase}, nil)
	return m
}

// join takes an office into the province, or the province into the centre.
func (m *yearMachine) join(server *yearMachine, code string) {
	var letters any
	server.do("POST", "province/invitations", values{"communes": []string{code}, "days": 3}, nil)
	server.do("POST", "province/letters", values{"communes": []string{code}}, &letters)
	letter := typed.FindStringSubmatch(fmt.Sprint(letters))
	testkit.Check(m.t, m.job("join", provincejoin.Request{Code: letter[1] + letter[2], Yes: true}, nil, &struct{}{}))
}

func (y *year) foundOffice(code string, kind machineKind, protected bool) {
	o := &yearOffice{code: code, erased: map[string]bool{}}
	m := y.newMachine("the main machine of "+code, kind, o)
	y.communes, o.machines, m.password = append(y.communes, o), []*yearMachine{m}, hoasPassword
	founding := founding.OfficeRequest{
		Commune: code, Officer: yearAdministrator, Password: m.password, HTTP: "127.0.0.1:0", Practice: true,
	}
	if protected {
		m.protect()
		founding.Sheet, founding.Shared = m.sheetSecret(), true
	}
	testkit.Must(daemon.Found(y.Context(), m.dir, founding, m.clock.options()))
	m.configure()
	m.start()
	m.do("PUT", "office/officers/"+yearHandle, values{
		"name": yearAdministrator, "roles": []string{"quan-tri", "mot-cua", "lanh-dao"}, "sees_residents": true,
	}, nil)
	m.join(y.province, code)
	for _, series := range m.numbering().Series {
		m.do("PUT", "numbering/series/"+series.ID+"/holder", values{"device": m.device()}, nil)
	}
}

func (y *year) addLaptop(o *yearOffice) *yearMachine {
	m := y.newMachine(fmt.Sprintf("laptop %d of %s", len(o.revoked)+1, o.code), aPC, o)
	if o.main().protected {
		m.protected, m.password = true, o.laptopPassword()
	}
	var invitation struct {
		Code      string
		Addresses []string
	}
	o.main().do("DELETE", "office/invitation", nil, nil)
	o.main().do("POST", "office/invitation", nil, &invitation)
	opts := m.clock.options()
	opts.Network = m.host
	request := officejoin.Request{Code: invitation.Code, Address: invitation.Addresses[0], Machine: m.name}
	agree := func(context.Context, officejoin.Comparison) (bool, error) {
		return true, o.main().try("PUT", "office/invitation/words", values{"same": true}, nil)
	}
	_, err := testkit.Must(daemon.NewNewcomer(m.dir, "127.0.0.1:0", opts)).Join(y.Context(), request, agree)
	y.must(err)
	m.configure()
	m.start()
	if m.protected && m.password != sharedPassword {
		m.do("PUT", "session/password", values{"password": sharedPassword}, nil)
		m.password = sharedPassword
	}
	o.machines = append(o.machines, m)
	return m
}

func (y *year) officeMachines() (all []*yearMachine) {
	for _, o := range y.communes {
		all = append(all, o.machines...)
	}
	return all
}

func (y *year) machines() []*yearMachine { return append(y.officeMachines(), y.province) }

func (y *year) say(format string, args ...any) {
	y.Helper()
	y.Log(y.today.Format(time.DateOnly), fmt.Sprintf(format, args...))
}

// skipTo lets time pass on all machines at once.
func (y *year) skipTo(to time.Time) {
	if to.After(y.today) {
		y.today = to
		y.skipped.Store(int64(time.Until(to)))
	}
}

func (y *year) play(seed uint64) {
	mornings := y.planMornings(seed)
	events := slices.Clone(yearEvents)
	for len(events) < workingDays {
		events = append(events, oneOf(y.plan, yearEvents))
	}
	y.plan.Shuffle(len(events), reflect.Swapper(events))
	cases := y.casePlan.Perm(len(events))
	for i, event := range events {
		next := y.today.AddDate(0, 0, daysApart)
		if next.Year() != y.today.Year() {
			y.turnYear()
		}
		mornings[i](next)
		if cases[i] < len(yearCases) {
			yearCases[cases[i]](y)
		}
		y.maintain(oneOf(y.plan, y.machines()))
		y.work(y.officeMachines()...)
		event(y)
	}
}

// maintain is a technician's visit, which ends a machine's troubles or backs it up.
func (y *year) maintain(m *yearMachine) {
	if y.plan.IntN(3) == 0 {
		y.say("%s is backed up and copied", m.name)
		y.saveState(m)
		return
	}
	y.say("%s has its clock and its links put right", m.name)
	if m.fault != nil && !m.fault.long { // A long fault has only begun this morning.
		y.endFault(m)
	}
	if m.office != nil {
		m.mendLinks()
	}
}
