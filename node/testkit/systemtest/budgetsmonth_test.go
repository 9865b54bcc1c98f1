//go:build linux && integration && ondemand

package systemtest

import (
	"bytes"
	"fmt"
	"io"
	"net"
	"net/http"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/app/api"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/peers/allowance"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/linetest"
	"github.com/vungxa/vungxa/sync/linetest/line"
)

// A commune's month has 860 dossiers, of which 11.5 % are digitised. A hundredth of it is nine, and one with files.
const (
	monthParts     = 100
	dossiersInPart = 9
	probeEvery     = 13 * time.Second // a save or a disaster report, while the files travel
	transferLimit  = 30 * time.Minute
)

var mobileLink = line.Shape{
	BitsPerSecond: 40e3, Delay: 150 * time.Millisecond, Jitter: 20 * time.Millisecond, Loss: 0.02, QueueBytes: 32 << 10,
}

// monthPart is what carrying a part of the month has cost.
type monthPart struct {
	linkBytes      float64 // of all IP packets in both directions, with the lost ones
	countedBytes   float64 // by the box, against its allowance
	took           time.Duration
	saves, reports []time.Duration // until their receipts
	diskBytes      []float64       // for files, in the order of commune.places
}

// measureMonth plays a part of the month over TCP, over the thin link and with rsync. The three run side by side, each
// on its own copy of the link. The machines are unprotected. The bytes of the saves and disaster reports whose receipts
// are timed count too, while rsync carries only the files.
func measureMonth(t *testing.T) {
	papers, fileBytes := dossierPapers(chance(t)), 0.0
	for name, content := range papers {
		t.Logf("%s has %d bytes", name, len(content))
		fileBytes += float64(len(content))
	}
	var tcp, thin, rsync monthPart
	var all sync.WaitGroup
	all.Go(func() { t.Run("tcp", func(t *testing.T) { tcp = playMonthPart(t, papers, "tcp") }) })
	all.Go(func() { t.Run("thin", func(t *testing.T) { thin = playMonthPart(t, papers, "thin") }) })
	all.Go(func() { t.Run("rsync", func(t *testing.T) { rsync = rsyncMonthPart(t, papers) }) })
	if all.Wait(); t.Failed() {
		return
	}
	tcp.report(t, "over TCP", fileBytes, rsync)
	thin.report(t, "on the thin link", fileBytes, rsync)
	disk := tcp.diskBytes
	t.Logf("a month's files of %.1f MB take %.1f at the province, %.1f on the box and %.1f on a PC",
		monthMB(fileBytes), monthMB(disk[0]), monthMB(disk[1]), monthMB(disk[2]))
}

func monthMB(bytesOfPart float64) float64 { return bytesOfPart * monthParts / 1e6 }

func (m monthPart) report(t *testing.T, over string, fileBytes float64, rsync monthPart) {
	t.Logf("a month %s takes %.0f MB and %.1f hours, and the allowance counts %.0f MB; rsync -z takes %.0f and %.1f",
		over, monthMB(m.linkBytes), m.took.Hours()*monthParts, monthMB(m.countedBytes),
		monthMB(rsync.linkBytes), rsync.took.Hours()*monthParts)
	filled := 100 * fileBytes * 8 / m.took.Seconds() / float64(mobileLink.BitsPerSecond)
	budget{"The share of a 2G link that files don't fill, " + over, 15, "%"}.report(t, 100-filled)
	budget{"The slowest receipt while files travel " + over, 10, "s"}.report(t,
		max(slices.Max(m.saves), slices.Max(m.reports)).Seconds())
}

func bytesOn(link *linetest.Emulator) float64 {
	up, down := link.Counts()
	return float64(up.Bytes + down.Bytes)
}

// communeAcross puts a box and a PC at one end of a link, and their province at the other. The box calls by "tcp", by
// the "thin" link, or by "both".
func communeAcross(t *testing.T, link *linetest.Emulator, transport string) *commune {
	c, province := newCommune(t), net.JoinHostPort(link.B.Address, "8703")
	c.box.end, c.laptop.end, c.province.end = link.A, link.A, link.B
	c.box.program, c.laptop.program, c.province.program = *linksOffice, *linksOffice, *linksProvince
	c.reconfigure(c.province, func(n *datadir.Config) { n.Sync, n.Thin, n.MDNSOff = province, province, true })
	c.reconfigure(c.laptop, func(n *datadir.Config) { n.MDNSOff = true })
	c.reconfigure(c.box, func(n *datadir.Config) {
		if n.Peers[0].Address, n.MDNSOff = province, true; transport != "tcp" {
			n.Peers[0].Thin = province
		}
		if transport == "thin" {
			n.Peers[0].Address = ""
		}
	})
	return c
}

func playMonthPart(t *testing.T, papers map[string][]byte, transport string) (m monthPart) {
	link := newCubicLink(t, mobileLink)
	c := communeAcross(t, link, transport)
	c.run()
	eventually(t, "a connection", c.connected)
	var disaster struct{ ID string }
	c.must(c.box.page.ask(http.MethodPost, "reports/disaster", values{"began": time.Now()}, &disaster))
	c.must(c.box.page.ask(http.MethodPut, "node/allowance", values{"limit_mb": 1024, "renewal_day": 1}, nil))
	eventually(t, "the first sync", c.unsent)

	before, countedBefore, began := bytesOn(link), c.countedBytes(), time.Now()
	dossier := c.box.dossier(t, "Lò Thị Mẫu")
	for name, content := range papers {
		c.attachPaper(dossier, name, content)
	}
	c.saveDossiers(dossiersInPart - 1)
	arrived := make(chan error, 1)
	go func() {
		err := within(transferLimit, func() error {
			<-time.After(200 * time.Millisecond)
			return c.box.filesAtProvince(dossier)
		})
		m.took, m.linkBytes = time.Since(began), bytesOn(link)-before
		arrived <- err
	}()
	m.saves, m.reports = c.probeReceipts(disaster.ID, arrived)
	m.countedBytes = c.countedBytes() - countedBefore
	t.Logf("%v and %.0f bytes; saves %v; reports %v", m.took, m.linkBytes, m.saves, m.reports)
	eventually(t, "the files on the PC", func() error { return c.laptop.filesAtProvince(dossier) })
	c.stop()
	for _, p := range c.places() {
		used := toolOutput(t, "", "du", "-s", "--block-size=1", filepath.Join(p.dir, datadir.DirAttachments))
		m.diskBytes = append(m.diskBytes, numberIn(t, used, "^#"))
	}
	return m
}

func (c *commune) countedBytes() float64 {
	var status allowance.Allowance
	c.must(c.box.page.ask(http.MethodGet, "node/allowance", nil, &status))
	return float64(status.UsedBytes)
}

func (c *commune) attachPaper(dossier record, name string, content []byte) {
	path := "collections/dossiers/records/" + dossier.ID + "/files?name=" + name
	request, err := c.box.page.request(http.MethodPost, path, nil)
	c.must(err)
	request.Body = io.NopCloser(bytes.NewReader(content))
	answer, err := c.box.page.http.Do(request)
	c.must(err)
	c.must(answer.Body.Close())
	testkit.Equal(c.t, "the upload's status", answer.StatusCode, http.StatusCreated)
}

// filesAtProvince returns an error unless a node has a dossier's files, and knows that the province has them too.
func (p *place) filesAtProvince(dossier record) error {
	var got struct{ Files []api.RecordFile }
	if err := p.page.ask(http.MethodGet, "collections/dossiers/records/"+dossier.ID, nil, &got); err != nil {
		return err
	}
	travels := func(f api.RecordFile) bool { return !f.Here || !f.There }
	if len(got.Files) == 0 || slices.ContainsFunc(got.Files, travels) {
		return fmt.Errorf("the files are %+v", got.Files)
	}
	return nil
}

// probeReceipts saves dossiers and sends disaster reports in turn until the files have arrived, and times the receipts.
func (c *commune) probeReceipts(disaster string, arrived <-chan error) (saves, sendings []time.Duration) {
	receipt := func() { eventually(c.t, "a receipt", c.unsent) }
	for turn := time.Tick(probeEvery); ; {
		select {
		case err := <-arrived:
			c.must(err)
			return saves, sendings
		case <-turn:
		}
		if len(saves) == len(sendings) {
			c.saveDossiers(1)
			saves = append(saves, timed(receipt))
			continue
		}
		var page reports.ReportPage
		path, cells := "reports/"+disaster, values{"C4": "Lũ quét, sạt lở đất", "D15": fmt.Sprint(len(saves))}
		c.must(c.box.page.ask(http.MethodPatch, path, values{"cells": cells}, &page))
		c.must(c.box.page.ask(http.MethodPost, path+"/send", values{"version": page.Version}, nil))
		sendings = append(sendings, timed(receipt))
	}
}

// rsyncMonthPart sends only the files, to rsync's own server, which doesn't encrypt.
func rsyncMonthPart(t *testing.T, papers map[string][]byte) monthPart {
	link := newCubicLink(t, mobileLink)
	rsync := newRsync(t, link, false)
	rsync.prepare(workload{files: papers})
	took := timed(func() { toolOutput(t, "", rsync.command[0], rsync.command[1:]...) })
	rsync.verify()
	t.Logf("%v and %.0f bytes", took, bytesOn(link))
	return monthPart{linkBytes: bytesOn(link), took: took}
}
