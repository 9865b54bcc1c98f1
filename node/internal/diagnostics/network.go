package diagnostics

import (
	"context"
	"errors"
	"net"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/oserr"
	"github.com/vungxa/vungxa/node/internal/firewall"
	"github.com/vungxa/vungxa/node/internal/ports"
	"github.com/vungxa/vungxa/node/internal/ways"
	"github.com/vungxa/vungxa/node/internal/webport"
	"github.com/vungxa/vungxa/sync/link"
)

const lookupTimeout = 5 * time.Second

// survey is what trying the network has shown.
type survey struct {
	probes []*probe
	clocks []clockReading
}

// probe is the outcome of trying one way.
type probe struct {
	ways.Way
	ways.Findings
	name  string // the peer's
	err   error
	ended time.Time
}

// survey tries all ways and asks for all clocks at the same time.
func (s *Service) survey(ctx context.Context) (seen survey) {
	var running sync.WaitGroup
	var mu sync.Mutex // guards seen.clocks
	for _, network := range s.cfg.Networks() {
		all, err := network.Ways()
		if err != nil {
			s.cfg.Log.Warn("the addresses of the peers can't be read", "error", err)
		}
		for _, way := range all {
			device, _ := crdt.ParseDevice(way.Server) // The probe refuses a device that it doesn't know.
			p := &probe{Way: way, name: network.Name(device)}
			seen.probes = append(seen.probes, p)
			running.Go(func() {
				p.Findings, p.err = network.Probe(ctx, way)
				p.ended = s.cfg.Now()
			})
		}
		if network.Clocks == nil {
			continue
		}
		running.Go(func() {
			readings := network.Clocks(ctx)
			mu.Lock()
			defer mu.Unlock()
			for device, ahead := range readings {
				seen.clocks = append(seen.clocks, clockReading{device.String(), network.Name(device), ahead})
			}
		})
	}
	running.Wait()
	return seen
}

// checkWays has a line for each way. One that fails is no fault while another reaches the same peer, since an office
// behind a strict firewall has such ways by design.
func (s *Service) checkWays(d *Diagnosis, seen survey) (checks []HealthCheck) {
	reached := map[string]bool{}
	for _, reading := range seen.clocks { // A session can look open for minutes after the network has gone.
		reached[reading.device] = true
	}
	for _, p := range seen.probes {
		reached[p.Server] = reached[p.Server] || p.err == nil || errors.Is(p.err, link.ErrRefused)
	}
	for _, p := range seen.probes {
		if p.Kind == ways.Thin { // It answers only a real session, whose state the connection's check has.
			continue
		}
		found := s.checkWay(d, p)
		if found.Result == Failed && reached[p.Server] && !errors.Is(p.err, link.ErrRefused) {
			found.Result, found.Advice = Note, new(sentence("Máy này tới được %s bằng đường khác.",
				"This machine reaches %s by another way.", p.name))
		}
		checks = append(checks, found)
		if p.CertificateError != nil {
			checks = append(checks, check("tls", Note,
				"Trình duyệt ở máy này sẽ không tin chứng thư HTTPS của %s. Việc đồng bộ không bị ảnh hưởng.",
				"A browser here would distrust the HTTPS certificate of %s. That doesn't affect syncing.", p.Address).
				because(p.CertificateError))
		}
	}
	return checks
}

func (s *Service) checkWay(d *Diagnosis, p *probe) HealthCheck {
	where := sentence("%s tại %s", "%s at %s", p.name, p.Address)
	id := "port"
	if p.Proxy != "" {
		id, where = "proxy", sentence("%s qua proxy %s", "%s through the proxy %s", where, p.Proxy)
	}
	isAny := func(targets ...error) bool {
		return slices.ContainsFunc(targets, func(target error) bool { return errors.Is(p.err, target) })
	}
	found := check(id, Failed, "Không tới được %s.", "%s can't be reached.", where).because(p.err)
	switch {
	case p.err == nil:
		return check(id, OK, "%s trả lời và nhận máy này.", "%s answers, and accepts this machine.", where)
	case isAny(link.ErrRefused) && (!d.StoreRead || d.RevokedMS != 0): // A probe without the key is always refused.
		return check(id, OK, "%s trả lời.", "%s answers.", where)
	case isAny(link.ErrRefused):
		return refusedBy(id, p.name)
	case isAny(webport.ErrName):
		found.ID = "dns"
	case isAny(webport.ErrUnreachable):
		return adviseOnPort(found, p)
	}
	if advice, ok := ways.Explain(p.err); ok {
		found.Advice = new(Sentence(advice))
	}
	return found
}

// adviseOnPort tells a port that is closed from one whose packets are dropped.
func adviseOnPort(found HealthCheck, p *probe) HealthCheck {
	port := strconv.Itoa(ports.Number(p.Address))
	switch {
	case oserr.Is(p.err, syscall.ECONNREFUSED):
		return found.advise(
			"Cổng TCP %s từ chối kết nối: Vùng Xa ở máy kia không chạy, hoặc tường lửa chặn cổng. "+
				"Hãy hỏi người quản trị máy đó.",
			"TCP port %s refuses connections: Vùng Xa isn't running on that machine, or a firewall rejects the port. "+
				"Ask that machine's administrator.", port)
	case oserr.Is(p.err, syscall.ENETUNREACH):
		return found.advise("Máy này không có mạng. Hãy kiểm tra dây mạng hoặc Wi-Fi.",
			"This machine has no network. Check its cable or Wi-Fi.")
	}
	return found.advise(
		"Cổng TCP %s không trả lời: tường lửa chặn, mất mạng, hoặc máy kia tắt. Nếu vẫn vào được Internet, hãy nhờ "+
			"người quản trị mạng mở cổng này, hoặc dùng địa chỉ https:// của tỉnh, qua proxy nếu cần.",
		"TCP port %s doesn't answer: a firewall blocks it, the network is down, or that machine is off. "+
			"If the Internet works here, have the network's administrator open this port, "+
			"or use the province's https:// address, through a proxy if need be.", port)
}

// checkOwnNames looks up the names that a server has announced. It doesn't call them, because what a server reaches of
// itself says little about what its offices reach.
func (s *Service) checkOwnNames(ctx context.Context) (checks []HealthCheck) {
	if s.cfg.Stored == nil || s.cfg.Stored.PublicAddresses == nil {
		return nil
	}
	addresses, err := s.cfg.Stored.PublicAddresses()
	if err != nil {
		return unreadable("dns", err)
	}
	ctx, cancel := context.WithTimeout(ctx, lookupTimeout)
	defer cancel()
	var hosts []string
	for _, address := range addresses {
		host := ports.HostOf(address)
		if net.ParseIP(host) != nil || slices.Contains(hosts, host) {
			continue
		}
		hosts = append(hosts, host)
		found, err := s.cfg.Resolve(ctx, host)
		if err == nil {
			checks = append(checks, check("dns", OK, "Tên %s của máy chủ trỏ tới %s.",
				"The server's name %s resolves to %s.", host, strings.Join(found, ", ")))
			continue
		}
		checks = append(checks, check("dns", Warning, "Ở đây không tra được tên %s của máy chủ.",
			"The server's name %s can't be resolved here.", host).because(err).advise(
			"Hãy kiểm tra bản khai DNS của tên này, và chạy vungxa doctor ở một xã.",
			"Check the name's DNS record, and run vungxa doctor at an office."))
	}
	return checks
}

// checkListening looks at the ports on which others call this node.
func (s *Service) checkListening() (checks []HealthCheck) {
	const id = "listen"
	config := s.cfg.Self.Config
	if s.cfg.State == Stopped {
		for _, address := range []string{config.HTTP, config.Sync, config.Join} {
			if err := tryListening(address); err != nil {
				checks = append(checks, check(id, Failed, "Không mở được cổng %s, nên nút sẽ không khởi động được.",
					"%s can't be listened on, so the node won't start.", address).because(err).advise(
					"Hãy dừng chương trình đang giữ cổng đó, hoặc sửa địa chỉ trong node.json.",
					"Stop the program that has the port, or change the address in node.json."))
			}
		}
	}
	if s.cfg.Firewall != nil && s.cfg.Firewall() != firewall.Clear {
		checks = append(checks, check(id, Warning, "Tường lửa của Windows không cho máy khác gọi vào máy này.",
			"Windows Firewall doesn't let other machines call this one.").advise(
			"Hãy mở tường lửa ở Cài đặt › Các máy, hoặc bằng vungxa firewall.",
			"Open the firewall under Settings › Machines, or with vungxa firewall."))
	}
	return checks
}

func tryListening(address string) error {
	if address == "" {
		return nil
	}
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return err
	}
	return listener.Close()
}
