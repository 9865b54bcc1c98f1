//go:build linux && integration && ondemand

package systemtest

import (
	"bytes"
	"flag"
	"io"
	"net"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/app/demo/sample/sampletest"
	"github.com/vungxa/vungxa/node/office/people/households/lists"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/linetest"
	"github.com/vungxa/vungxa/sync/linetest/line"
)

var householdCount = flag.Int("households", 3000, "how many households the generated commune has")

// TestImportOfACommune measures a box that imports a commune's three lists, and then sends them to its province over
// 2G while an officer receives a dossier.
func TestImportOfACommune(t *testing.T) {
	useShippedProgram(t)
	c := newCommune(t)
	link, err := linetest.New(time.Now)
	c.must(err)
	t.Cleanup(func() { c.must(link.Close()) })
	link.Shape(line.Slow, *seed)
	c.box.end, c.province.end = link.A, link.B
	for _, p := range []*place{c.box, c.province} {
		c.reconfigure(p, func(cfg *datadir.Config) {
			cfg.HTTP, cfg.Sync, cfg.MDNSOff = "127.0.0.1:8700", net.JoinHostPort(p.end.Address, "8703"), true
			if cfg.Peers = cfg.Peers[:1]; p == c.box {
				cfg.Peers[0].Address = net.JoinHostPort(link.B.Address, "8703")
			}
		})
	}
	c.run(c.box)
	c.must(c.box.page.ask("PUT", "office/officers/mot-cua", values{
		"name": "Nông Thị Nhung", "roles": []string{"mot-cua", "lanh-dao", "quan-tri", "chuyen-mon"},
		"sees_residents": true,
	}, nil))
	t.Logf("at rest before: %d MiB", c.box.restingMemory()>>20)

	people := sample.NewCommune(sample.Options{Seed: *seed, Today: time.Now(), Households: *householdCount})
	inLayout := func(layout sampletest.Layout) func(io.Writer) error {
		return func(w io.Writer) error { return sampletest.WriteHouseholds(w, people, layout) }
	}
	first := c.importList("households", inLayout(sampletest.Numbered))
	if first.New != len(people.People) || first.Households != len(people.Households) {
		t.Errorf("the first list gave %+v", first)
	}
	poor := c.importList("poor households", func(w io.Writer) error { return sampletest.WritePoverty(w, people, 1) })
	if poor.Households != poor.People {
		t.Errorf("the list of heads gave %+v", poor)
	}
	c.importList("payments", func(w io.Writer) error { return sampletest.WritePayments(w, people) })
	again := c.importList("the same people, laid out otherwise", inLayout(sampletest.SheetPerHamlet))
	if again.Unchanged != len(people.People) {
		t.Errorf("the second list gave %+v", again)
	}
	t.Logf("at rest after: %d MiB", c.box.restingMemory()>>20)
	c.stop(c.box)
	c.run(c.province, c.box)
	c.measureSync(link)
	t.Logf("at rest after a restart and the sync: %d MiB", c.box.restingMemory()>>20)
	c.stop(c.box, c.province)
}

// importList previews and imports a workbook as the page does, and logs what that took.
func (c *commune) importList(name string, write func(io.Writer) error) lists.ListCounts {
	var file bytes.Buffer
	c.must(write(&file))
	upload := lists.ListUpload{Content: file.Bytes(), Source: "Công an xã"}
	upload.Choices.Date = time.Now().AddDate(0, 0, -1).Format(time.DateOnly)
	upload.Choices.Words = map[string]map[string]string{"hamlet": {}}
	stop := c.box.watchMemory()
	began := time.Now()
	var preview lists.ListPreview
	c.must(c.box.page.ask("POST", "households/lists/preview", upload, &preview))
	previewed := time.Since(began)
	for _, word := range preview.Words {
		if word.Answer == "" {
			upload.Choices.Words["hamlet"][word.Word] = "+"
		}
	}
	if len(upload.Choices.Words["hamlet"]) > 0 {
		c.must(c.box.page.ask("POST", "households/lists/preview", upload, &preview))
	}
	began = time.Now()
	for progress := (lists.ListProgress{Remaining: 1}); progress.Remaining > 0; {
		c.must(c.box.page.ask("POST", "households/lists/import", upload, &progress))
	}
	c.t.Logf("%s, %d KB: preview %.1f s, import %.1f s, at most %d MiB; %+v",
		name, file.Len()/1000, previewed.Seconds(), time.Since(began).Seconds(), stop()>>20, preview.Counts)
	return preview.Counts
}

func (c *commune) measureSync(link *linetest.Emulator) {
	eventually(c.t, "a connection", c.connected)
	began := time.Now()
	eventually(c.t, "a busy line", func() error {
		if up, _ := link.Counts(); up.Bytes < 100_000 {
			return io.ErrNoProgress
		}
		return nil
	})
	saved := time.Now()
	c.saveDossiers(1)
	c.must(within(10*time.Minute, func() error {
		if n, err := c.province.page.total("dossiers", values{}); err != nil || n == 0 {
			return io.ErrNoProgress
		}
		return nil
	}))
	c.t.Logf("a dossier that was saved meanwhile arrived after %.0f s", time.Since(saved).Seconds())
	c.must(within(20*time.Minute, c.unsent))
	up, down := link.Counts()
	c.t.Logf("synced in %.0f s: %d KB up, %d KB down", time.Since(began).Seconds(), up.Bytes/1000, down.Bytes/1000)
}

// watchMemory follows the node's own memory until the returned function is called, which gives its peak in bytes.
func (p *place) watchMemory() (stop func() int64) {
	peak := make(chan int64)
	go func() {
		look := time.NewTicker(20 * time.Millisecond)
		defer look.Stop()
		for most := int64(0); ; {
			select {
			case peak <- most:
				return
			case <-look.C:
				most = max(most, p.process.anonymous())
			}
		}
	}()
	return func() int64 { return <-peak }
}

// restingMemory returns the node's own memory in bytes, once that hasn't fallen for 20 seconds.
func (p *place) restingMemory() int64 {
	look := time.NewTicker(time.Second)
	defer look.Stop()
	low := p.process.anonymous()
	for calm := 0; calm < 20; calm++ {
		<-look.C
		if now := p.process.anonymous(); now < low*99/100 {
			low, calm = now, 0
		}
	}
	return p.process.anonymous()
}
