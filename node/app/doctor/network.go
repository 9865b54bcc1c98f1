package doctor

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
	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/system/firewall"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/peers/connections"
	"github.com/vungxa/vungxa/node/peers/connections/wstransport"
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
	connections.Way
	connections.Findings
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

// checkWays has a line for each way.
func (s *Service) checkWays(d *Diagnosis, seen survey) (checks []HealthCheck) {
	reached := map[string]bool{}
	for _, reading := range seen.clocks { // A session can look open for minutes after the network has gone.
		reached[reading.device] = true
	}
	for _, p := range seen.probes {
		reached[p.Server] = reached[p.Server] || p.err == nil || errors.Is(p.err, link.ErrRefused)
	}
	for _, p := range seen.probes {
		if errors.Is(p.err, connections.ErrNotProbed) {
			continue
		}
		found := s.checkWay(d, p, seen.probes)
		if found.Result == Failed && !errors.Is(p.err, link.ErrRefused) {
			if why := excuse(d, p, seen.probes, reached[p.Server]); why != nil {
				found.Result, found.Advice = Note, why
			}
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

// excuse returns why a way's failure isn't the fault to mend, or nil. An office behind a strict firewall has ways that
// fail by design, and advice about them would send its administrator after the wrong cause.
func excuse(d *Diagnosis, p *probe, all []*probe, reached bool) *node.Text {
	peerHasWay := func(match func(*probe) bool) bool {
		return slices.ContainsFunc(all, func(other *probe) bool { return other.Server == p.Server && match(other) })
	}
	isUpward := func(way *probe) bool { return way.Source != "" } // Only the ways to the level above have a source.
	switch {
	case reached:
		return new(node.Textf("Máy này tới được %s bằng đường khác.", "This machine reaches %s by another way.", p.name))
	case isUpward(p) && slices.ContainsFunc(all, func(other *probe) bool { return isUpward(other) && other.err == nil }):
		return new(node.Textf("Một máy chủ khác đang trả lời thay.", "Another server answers in its place."))
	case p.Proxy == "" && peerHasWay(func(other *probe) bool { return other.Proxy != "" }):
		return new(node.Textf("Đường này chỉ dùng ở mạng không cần proxy.",
			"This way is only for a network that needs no proxy."))
	case p.Source != connections.Configured && p.Source != connections.Main:
		return nil
	case peerHasWay(func(other *probe) bool { return other.Kind == connections.WebSocket }):
		return new(node.Textf("Tỉnh dùng địa chỉ https:// thì không cần mở cổng này.",
			"A province with an https:// address needn't open this port."))
	case !d.StoreRead:
		return new(node.Textf(
			"Chưa mở kho thì không đọc được địa chỉ https:// và proxy, nên có thể máy này dùng đường khác.",
			"An https:// address and a proxy can't be read until the store is open, so this machine may use another way."))
	}
	return nil
}

func (s *Service) checkWay(d *Diagnosis, p *probe, all []*probe) HealthCheck {
	peer := PeerStatus{Name: p.name}
	if i := slices.IndexFunc(d.Peers, func(known PeerStatus) bool { return known.Device == p.Server }); i >= 0 {
		peer.Kind = d.Peers[i].Kind
	}
	where := word("%s tại %s", "%s at %s", peer.label(), p.Address)
	if p.Kind == connections.Thin {
		return checkThinWay(p, all, where)
	}
	id := "port"
	if p.Proxy != "" {
		id, where = "proxy", word("%s qua proxy %s", "%s through the proxy %s", where, p.Proxy)
	}
	isAny := func(targets ...error) bool {
		return slices.ContainsFunc(targets, func(target error) bool { return errors.Is(p.err, target) })
	}
	found := check(id, Failed, "Không tới được %s.", "%s can't be reached.", where).because(p.err)
	if slices.ContainsFunc(all, func(other *probe) bool {
		return other.Server == p.Server && other.Kind == connections.Thin && other.err == nil
	}) {
		found = check(id, Failed, "%s không trả lời bằng TCP.", "%s doesn't answer by TCP.", where).because(p.err)
	}
	switch {
	case p.err == nil && slices.ContainsFunc(d.Peers, func(peer PeerStatus) bool {
		return peer.Device == p.Server && peer.diskFull()
	}):
		return check(id, Note, "%s trả lời, nhưng ổ đĩa của nó đầy.", "%s answers, but its disk is full.", where)
	case p.err == nil:
		return check(id, OK, "%s trả lời và nhận máy này.", "%s answers, and accepts this machine.", where)
	case isAny(link.ErrRefused) && (!d.StoreRead || d.RevokedMS != 0): // A probe without the key is always refused.
		return check(id, OK, "%s trả lời.", "%s answers.", where)
	case isAny(link.ErrRefused):
		return refusedBy(id, peer)
	case isAny(wstransport.ErrName):
		found.ID = "dns"
	case isAny(wstransport.ErrUnreachable):
		return adviseOnPort(found, p)
	}
	if advice, ok := connections.Explain(p.err); ok {
		return found.advise("%s", "%s", impersonal(advice)) // It is a fixed sentence, without the error's text.
	}
	return found
}

// checkThinWay words a probe by UDP. Silence is no fault where the peer has another kind of way.
func checkThinWay(p *probe, all []*probe, where phrase) HealthCheck {
	const id = "port"
	if p.err == nil {
		return check(id, OK, "%s trả lời bằng UDP.", "%s answers by UDP.", where)
	}
	found := check(id, Warning, "%s không trả lời bằng UDP.", "%s doesn't answer by UDP.", where).because(p.err)
	why, known := connections.Explain(p.err)
	if !known {
		why = node.Textf("Hãy kiểm tra mạng và địa chỉ.", "Check the network and the address.")
	}
	if !slices.ContainsFunc(all, func(other *probe) bool {
		return other.Server == p.Server && (other.Kind != connections.Thin || other.err == nil)
	}) {
		return found.advise("%s", "%s", impersonal(why))
	}
	found.Result = Note
	return found.advise("UDP không bắt buộc: nó giúp đường truyền chậm đồng bộ nhanh hơn. %s",
		"UDP is optional: it lets a slow link sync sooner. %s", impersonal(why))
}

// adviseOnPort tells a port that is closed from one whose packets are dropped.
func adviseOnPort(found HealthCheck, p *probe) HealthCheck {
	port := constant(strconv.Itoa(ports.Number(p.Address)))
	switch {
	case osfile.IsError(p.err, syscall.ECONNREFUSED) && p.Kind == connections.WebSocket:
		return found.advise(
			"Cổng TCP %s từ chối kết nối: proxy ngược của tỉnh không chạy, hoặc tường lửa chặn cổng. "+
				"Hãy hỏi người quản trị máy chủ.",
			"TCP port %s refuses connections: the province's reverse proxy isn't running, or a firewall rejects the port. "+
				"Ask the server's administrator.", port)
	case osfile.IsError(p.err, syscall.ECONNREFUSED):
		return found.advise(
			"Cổng TCP %s từ chối kết nối: Vùng Xa ở máy kia không chạy, hoặc tường lửa chặn cổng. "+
				"Hãy hỏi người quản trị máy đó.",
			"TCP port %s refuses connections: Vùng Xa isn't running on that machine, or a firewall rejects the port. "+
				"Ask that machine's administrator.", port)
	case osfile.IsError(p.err, syscall.ENETUNREACH):
		return found.advise("Máy này không có mạng. Hãy kiểm tra dây mạng hoặc Wi-Fi.",
			"This machine has no network. Check its cable or Wi-Fi.")
	case p.Kind == connections.WebSocket:
		return found.advise(
			"Cổng TCP %s không trả lời: tường lửa chặn, mất mạng, hoặc máy chủ tắt. Nếu vẫn vào được Internet, hãy hỏi "+
				"người quản trị mạng xem cơ quan có phải dùng proxy không, và báo người quản trị máy chủ.",
			"TCP port %s doesn't answer: a firewall blocks it, the network is down, or the server is off. If the Internet "+
				"works here, ask whether this network needs a proxy, and tell the server's administrator.", port)
	case p.Source == "": // Another member, or a machine of the same office.
		return found.advise(
			"Cổng TCP %s không trả lời: tường lửa chặn, mất mạng, hoặc máy kia tắt. Nếu máy kia đang chạy, hãy nhờ "+
				"người quản trị mạng mở cổng này giữa hai máy. Chúng phải gọi thẳng được nhau.",
			"TCP port %s doesn't answer: a firewall blocks it, the network is down, or that machine is off. "+
				"If it runs, have the network's administrator open this port between the two. "+
				"They have to reach each other directly.", port)
	}
	return found.advise(
		"Cổng TCP %s không trả lời: tường lửa chặn, mất mạng, hoặc máy kia tắt. Nếu vẫn vào được Internet, hãy nhờ "+
			"người quản trị mạng mở cổng này, hoặc dùng địa chỉ https:// của tỉnh, qua proxy nếu cần.",
		"TCP port %s doesn't answer: a firewall blocks it, the network is down, or that machine is off. "+
			"If the Internet works here, have the network's administrator open this port, "+
			"or use the province's https:// address, through a proxy if need be.", port)
}

// checkOwnNames looks up the names that a server has announced, and calls its reverse proxies.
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
	for _, address := range addresses {
		if ports.IsWeb(address) && s.cfg.State == Running && s.cfg.DialWeb != nil {
			checks = append(checks, checkOwnProxy(address, s.cfg.DialWeb(ctx, address)))
		}
	}
	return checks
}

// checkOwnProxy words the outcome of a server's call to its own reverse proxy. Silence is no fault, because many
// networks don't let a machine reach its own public address.
func checkOwnProxy(address string, err error) HealthCheck {
	const id = "port"
	switch {
	case err == nil:
		return check(id, OK, "Proxy ngược ở %s nhận kết nối WebSocket.", "The reverse proxy at %s accepts WebSocket.",
			address)
	case errors.Is(err, wstransport.ErrNoWebSocket), errors.Is(err, wstransport.ErrServerDown),
		osfile.IsError(err, syscall.ECONNREFUSED):
		return check(id, Warning, "Từ máy này, %s không dẫn tới Vùng Xa.", "From here, %s doesn't lead to Vùng Xa.",
			address).because(err).advise(
			"Hãy xem proxy ngược (nginx) có chạy và có chuyển WebSocket ở /vungxa/ tới cổng join trong node.json không.",
			"Check that the reverse proxy (nginx) runs, and passes WebSocket below /vungxa/ to the port join of node.json.")
	}
	return check(id, Note, "Từ máy này không tới được %s.", "%s can't be reached from here.", address).because(err).advise(
		"Có mạng không cho máy chủ tự gọi mình. Hãy chạy vungxa doctor ở một xã.",
		"Some networks don't let a server call itself. Run vungxa doctor at an office.")
}

// DialWeb opens and closes the WebSocket on which offices sync. It is the usual [Config.DialWeb].
func DialWeb(ctx context.Context, address string) error {
	conn, _, err := wstransport.Dial(ctx, address, wstransport.PathSync, nil)
	if err == nil {
		conn.Close()
	}
	return err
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
	return checks
}

func (s *Service) checkFirewall() []HealthCheck {
	if s.cfg.Firewall == nil {
		return nil
	}
	switch s.cfg.Firewall() {
	case firewall.Clear:
		return nil
	case firewall.Blocked:
		return []HealthCheck{declared(trouble.Firewall)}
	}
	// No rule opens the ports, but one may allow the program, or nobody may need to call.
	return []HealthCheck{check("listen", Note, "Tường lửa của Windows có thể không cho máy khác gọi vào máy này.",
		"Windows Firewall may keep other machines from calling this one.").adviseAs(trouble.Of(trouble.Firewall))}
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
