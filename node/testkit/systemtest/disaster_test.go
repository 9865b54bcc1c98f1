//go:build linux && integration

package systemtest

import (
	"crypto/rand"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"sync/atomic"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/app/demo"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// meteredLine passes datagrams to a province and back, and fails once its limit has gone up.
type meteredLine struct {
	address         string
	up, down, limit atomic.Int64 // with the headers of IP and UDP
}

func newMeteredLine(c *commune, province string) *meteredLine {
	const headers = 28
	conn, err := net.ListenUDP("udp4", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1)})
	c.must(err)
	c.t.Cleanup(func() { conn.Close() })
	l, far := &meteredLine{address: conn.LocalAddr().String()}, netip.MustParseAddrPort(province)
	l.limit.Store(1 << 40)
	go func() {
		var office netip.AddrPort
		for packet := make([]byte, 2048); ; {
			n, from, err := conn.ReadFromUDPAddrPort(packet)
			switch {
			case err != nil:
				return
			case from == far:
				l.down.Add(int64(n + headers))
				_, _ = conn.WriteToUDPAddrPort(packet[:n], office) // a line may lose a packet
			case l.up.Add(int64(n+headers)) <= l.limit.Load():
				office = from
				_, _ = conn.WriteToUDPAddrPort(packet[:n], far)
			}
		}
	}()
	return l
}

// A disaster report with every number filled in overtakes what was saved before it,
// so it arrives over a line that fails after 3,000 bytes.
func TestADisasterReportGoesFirstOnTheThinLink(t *testing.T) {
	// It isn't parallel, because a starved node sends packets again, and their bytes are counted.
	c := newCommune(t)
	province := freeUDP(t)
	line := newMeteredLine(c, province)
	c.reconfigure(c.province, func(n *datadir.Config) { n.Thin, n.MDNSOff = province, true })
	c.reconfigure(c.box, func(n *datadir.Config) {
		n.Thin, n.Peers, n.MDNSOff = freeUDP(t), n.Peers[:1], true
		n.Peers[0].Address, n.Peers[0].Thin = "", line.address
	})
	c.run(c.province, c.box)
	var begun struct{ ID string }
	c.must(c.box.page.ask(http.MethodPost, "/reports/disaster", values{"began": time.Now()}, &begun))
	path := "/reports/" + begun.ID
	send := func(day int) (numbers int) {
		var page reports.ReportPage
		c.must(c.box.page.ask(http.MethodPatch, path, values{}, &page))
		cells := values{"C4": "Lũ quét, sạt lở đất"}
		for _, row := range page.Blocks[1].Rows {
			for _, cell := range row.Cells {
				if cell.Input != nil && cell.Input.Kind == "number" {
					cells[cell.Ref] = fmt.Sprint(day * (len(cells) * len(cells) * 37 % 499))
				}
			}
		}
		c.must(c.box.page.ask(http.MethodPatch, path, values{"cells": cells}, &page))
		c.must(c.box.page.ask(http.MethodPost, path+"/send", values{"version": page.Version}, nil))
		return len(cells) - 1
	}
	eventually(t, "the announcement at the province", c.unsent)
	up, down := line.up.Load(), line.down.Load()
	numbers := send(1)
	eventually(t, "the first report at the province", c.unsent)
	t.Logf("a report of %d numbers: %d bytes up, %d down", numbers, line.up.Load()-up, line.down.Load()-down)

	c.must(c.box.page.cut("province", true))
	for range 10 {
		text := ""
		for range 150 {
			text += rand.Text()
		}
		_, err := c.box.page.create("petitions", values{"NoiDung": text})
		c.must(err)
	}
	send(2)
	line.limit.Store(line.up.Load() + 3000)
	c.must(c.box.page.cut("province", false))
	eventually(t, "the second report at the province", func() error {
		return c.province.page.ask(http.MethodGet, path+"?sending=2&commune="+string(demo.Scope()[2:]), nil, nil)
	})
	if n, err := c.province.page.total("petitions", values{}); err != nil || n > 0 {
		t.Errorf("%d older petitions got through, so the line proves nothing: %v", n, err)
	}
	line.limit.Store(1 << 40)
	c.stop(c.box, c.province)
}

func TestTheInboxAsksAboutAReportThatWasSentDifferently(t *testing.T) {
	t.Parallel()
	c, began := newCommune(t), time.Now()
	var report struct{ ID string }
	send := func(p *place, houses string) {
		var page reports.ReportPage
		c.must(p.page.ask(http.MethodPatch, "/reports/"+report.ID, values{"cells": values{"D15": houses}}, &page))
		c.must(p.page.ask(http.MethodPost, "/reports/"+report.ID+"/send", values{"version": page.Version}, nil))
	}
	for p, houses := range map[*place]string{c.box: "10", c.laptop: "12"} {
		c.run(p)
		c.must(p.page.ask(http.MethodPost, "/reports/disaster", values{"began": began}, &report))
		send(p, houses)
		c.stop(p)
	}
	inboxHas := func(want string) {
		eventually(t, "the inbox", func() error {
			var inbox struct{ Items []struct{ Title string } }
			if err := c.box.page.ask(http.MethodGet, "/inbox", nil, &inbox); err != nil {
				return err
			}
			if got := fmt.Sprint(inbox.Items); got != want {
				return fmt.Errorf("it has %s, want %s", got, want)
			}
			return nil
		})
	}
	c.run(c.box, c.laptop)
	inboxHas("[{" + report.ID + "}]")
	send(c.box, "12")
	inboxHas("[]")
	c.stop(c.box, c.laptop)
}
