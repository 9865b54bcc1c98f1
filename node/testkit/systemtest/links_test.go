//go:build linux && integration && ondemand

package systemtest

import (
	"encoding/json"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/linetest"
	"github.com/vungxa/vungxa/sync/linetest/line"
)

var (
	linksOffice   = flag.String("links-office", "", "the office's program across a link, if not this checkout's")
	linksProvince = flag.String("links-province", "", "the province's program across a link, if not this checkout's")
	linksWith     = flag.String("links-with", "tcp,rsync,syncthing", "whom TestLinks measures; also thin and both")
)

// The fast link's queue holds what it carries in a round trip.
var (
	lossyLink = line.Shape{BitsPerSecond: 1e6, Delay: 50 * time.Millisecond, Loss: 0.02, QueueBytes: 64 << 10}
	fastLink  = line.Shape{BitsPerSecond: 10e6, Delay: 150 * time.Millisecond, QueueBytes: 375_000}
	localLink = line.Shape{BitsPerSecond: 100e6, Delay: time.Millisecond, QueueBytes: 375_000}
)

const (
	smallFileBytes   = 20_000
	linkUp, linkDown = 30 * time.Second, 90 * time.Second
	retryEvery       = 10 * time.Second
	raceLimit        = 3*(linkUp+linkDown) + linkUp
)

// course is a link, and the load that is carried over it.
type course struct {
	name                     string
	shape                    line.Shape
	intermittent             bool
	small, large, largeBytes int
	records                  int
}

var courses = []course{
	{name: "2g", shape: mobileLink, small: 10, large: 1, largeBytes: 400_000, records: 300},
	{name: "lossy", shape: lossyLink, small: 50, large: 2, largeBytes: 3_000_000, records: 2000},
	{name: "fast", shape: fastLink, small: 100, large: 7, largeBytes: 4_000_000, records: 2000},
	{name: "intermittent", shape: fastLink, intermittent: true, small: 100, large: 12, largeBytes: 4_000_000},
	{name: "large", shape: localLink, large: 25, largeBytes: 4_000_000},
	{name: "1k", shape: localLink, small: 1000},
	{name: "10k", shape: localLink, small: 10_000},
}

// workload is what waits at the office: files or records.
type workload struct {
	files   map[string][]byte
	records []values
}

// asFiles is the load for a program that knows only files. The records become one file of JSON.
func (l workload) asFiles() map[string][]byte {
	if l.records == nil {
		return l.files
	}
	return map[string][]byte{"records.json": testkit.Must(json.Marshal(l.records))}
}

// fileLoad returns files that don't compress, like scans and photos.
func (c course) fileLoad(random *rand.Rand) workload {
	files := map[string][]byte{}
	sizes := append(slices.Repeat([]int{smallFileBytes}, c.small), slices.Repeat([]int{c.largeBytes}, c.large)...)
	for i, size := range sizes {
		content := []byte("%PDF-1.4\n")
		for len(content) < size {
			content = append(content, byte(random.Uint32()))
		}
		files[fmt.Sprintf("%d.pdf", i)] = content
	}
	return workload{files: files}
}

func (c course) recordLoad(random *rand.Rand) (l workload) {
	for range c.records {
		l.records = append(l.records, values{
			"MaTTHC": "2.000815", "ChuHoSo": fmt.Sprint("Nông Văn Mẫu ", random.Uint32()), "TrangThaiHoSo": "2",
			"NgayTiepNhan": time.Unix(1741057200+random.Int64N(1e6), 0).UTC().Format(time.RFC3339),
		})
	}
	return l
}

// contestant is a program with its sender at end A of a link, and its receiver at end B.
type contestant interface {
	// prepare disconnects the two, and gives the sender a load.
	prepare(workload)
	// connect lets the sender call.
	connect()
	// arrived returns nil once the receiver has stored the load. It is cheap.
	arrived() error
	// verify checks what has arrived.
	verify()
	// processorTime returns what the two sides have used so far.
	processorTime() (sender, receiver time.Duration)
}

type entrant struct {
	contestant
	name string
	link *linetest.Emulator
}

// TestLinks times files and records over five links, beside rsync and Syncthing. The programs run at the same time,
// each on its own copy of the link. A time begins with the call, and ends when the receiver has stored everything.
//
// ONLY=fast takes one link, and WITH=thin or WITH=both chooses our transport. ONLY=falling and ONLY=moved time receipts
// when the link or the address changes, and ONLY=large, 1k and 10k count processor time. OFFICE_PROGRAM and
// PROVINCE_PROGRAM put another release at one end.
func TestLinks(t *testing.T) {
	useShippedProgram(t)
	for _, c := range courses {
		t.Run(c.name, func(t *testing.T) {
			var all []entrant
			for name := range strings.SplitSeq(*linksWith, ",") {
				all = append(all, c.enter(t, name))
			}
			random := chance(t)
			c.race(t, all, "files", c.fileLoad(random))
			if c.records > 0 {
				c.race(t, all, "records", c.recordLoad(random))
			}
		})
	}
	t.Run("falling", measureFallingLink)
	t.Run("moved", measureNewNetwork)
}

func (c course) enter(t *testing.T, name string) entrant {
	e := entrant{name: name, link: newCubicLink(t, line.Shape{})}
	switch name {
	case "rsync":
		e.contestant = newRsync(t, e.link, c.intermittent)
	case "syncthing":
		e.contestant = newSyncthing(t, e.link)
	case "tcp", "thin", "both":
		e.contestant = newOwnPair(t, e.link, name)
	default:
		t.Fatalf("-links-with: %q is unknown", name)
	}
	return e
}

func (c course) race(t *testing.T, all []entrant, what string, l workload) {
	for _, e := range all {
		e.link.Shape(line.Both{}, *seed)
		e.prepare(l)
	}
	var running sync.WaitGroup
	finished := make([]bool, len(all))
	for i, e := range all {
		e.link.Shape(line.Both{Up: c.shape, Down: c.shape}, *seed)
		before, began := bytesOn(e.link), time.Now()
		senderBefore, receiverBefore := e.processorTime()
		e.connect()
		running.Go(func() {
			err := within(max(raceLimit, time.Duration(c.small)*time.Second/10), func() error {
				e.link.Cut(c.intermittent && time.Since(began)%(linkUp+linkDown) >= linkUp)
				<-time.After(time.Duration(max(50, c.small/5)) * time.Millisecond) // Looking takes time too.
				return e.arrived()
			})
			outcome := "complete"
			if finished[i] = err == nil; err != nil {
				outcome = "unfinished: " + err.Error()
			}
			took := time.Since(began)
			e.link.Cut(false) // so that rsync can end
			sender, receiver := e.processorTime()
			t.Logf("| %s | %s | %s | %.1f s | %.0f KB | processor: %.2f s to send, %.2f s to receive | %s |",
				c.name, what, e.name, took.Seconds(), (bytesOn(e.link)-before)/1e3,
				(sender - senderBefore).Seconds(), (receiver - receiverBefore).Seconds(), outcome)
		})
	}
	running.Wait()
	for i, e := range all {
		if finished[i] {
			e.verify()
		}
	}
}

// measureFallingLink times the receipts of saves from the moment at which a fast link, full of files, becomes 2G.
func measureFallingLink(t *testing.T) {
	link := newCubicLink(t, fastLink)
	pair := newOwnPair(t, link, "tcp")
	pair.prepare(course{large: 5, largeBytes: 4_000_000}.fileLoad(chance(t)))
	pair.connect()
	<-time.After(10 * time.Second)
	link.Shape(line.Both{Up: mobileLink, Down: mobileLink}, *seed)
	for i := range 5 {
		pair.saveDossiers(1)
		took := timed(func() { pair.must(within(raceLimit, pair.unsent)) })
		t.Logf("| falling | receipt %d | %.1f s |", i+1, took.Seconds())
	}
	if pair.arrived() == nil {
		t.Error("no files were under way any more")
	}
}

// measureNewNetwork times the receipt of a waiting save from the moment at which the office gets another address. Its
// old connection is dead by then, but still open.
func measureNewNetwork(t *testing.T) {
	link := newCubicLink(t, fastLink)
	pair := newOwnPair(t, link, "tcp")
	ipAt(t, link.A, "address flush dev line0")
	pair.saveDossiers(1)
	<-time.After(20 * time.Second)
	const address = "10.77.0.3"
	ipAt(t, link.B, "route add "+address+" dev line0")
	ipAt(t, link.A, "address add dev line0 "+address+" peer "+link.B.Address)
	took := timed(func() { pair.must(within(raceLimit, pair.unsent)) })
	t.Logf("| moved | receipt | %.1f s |", took.Seconds())
}

func ipAt(t *testing.T, end *linetest.End, arguments string) {
	words := append(end.Wrap(), strings.Fields("ip "+arguments)...)
	toolOutput(t, "", words[0], words[1:]...)
}

// newCubicLink returns a link on which TCP uses CUBIC, as on installed machines, even if a program asks for BBR.
func newCubicLink(t *testing.T, shape line.Shape) *linetest.Emulator {
	link, err := linetest.New(time.Now)
	testkit.Check(t, err)
	t.Cleanup(func() { testkit.Check(t, link.Close()) })
	link.Shape(line.Both{Up: shape, Down: shape}, *seed)
	for from, to := range map[*linetest.End]*linetest.End{link.A: link.B, link.B: link.A} {
		ipAt(t, from, "route replace "+to.Address+" dev line0 congctl lock cubic")
	}
	return link
}
