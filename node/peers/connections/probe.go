package connections

import (
	"context"
	"crypto/ecdh"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/peers/connections/transport"
	"github.com/vungxa/vungxa/node/peers/connections/wstransport"
	"github.com/vungxa/vungxa/node/peers/discovery"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/link"
	thinlink "github.com/vungxa/vungxa/sync/link/thin"
)

// Errors of [Router.Probe] that no other package defines.
var (
	ErrNotProbed = errors.New("the thin link can't be probed without its keys")
	ErrLocked    = errors.New("the main machine is locked")
	ErrHandshake = errors.New("something answers, but doesn't complete the handshake of a Vùng Xa server")
)

// Findings are what a probe has seen on a WebSocket's way, even if it failed later. They are zero for other ways.
type Findings struct {
	// ServerTime is the reverse proxy's clock, to the second. It isn't authenticated, and is zero if unknown.
	ServerTime time.Time
	// CertificateError is why a browser here would distrust the TLS certificate, or nil. It doesn't affect syncing.
	CertificateError error
}

// Probe tries one way, for at most 20 seconds, without disturbing a sync session. It returns nil if the right server
// answers and lets this machine in. [Explain] words an error for people. It wraps one of these:
//
//   - [wstransport.ErrName]: DNS doesn't know the name, or no DNS server answers.
//   - [wstransport.ErrUnreachable]: the port is closed or filtered, or there is no network.
//   - [wstransport.ErrProxyUnreachable]: the office's HTTP proxy can't be resolved or connected to.
//   - [wstransport.ErrProxyPassword]: that proxy wants a user name and password, or other ones.
//   - [wstransport.ErrProxyRefused]: that proxy forbids the server's address, or can't reach it.
//   - [wstransport.ErrTLS]: the port doesn't speak TLS, or a firewall cuts the handshake off.
//   - [wstransport.ErrServerDown]: the reverse proxy answers with 502 or above, so the server behind it is down or
//     busy.
//   - [wstransport.ErrNoWebSocket]: a web server answers but doesn't pass /vungxa/ on, or it is a network's sign-in
//     page.
//   - [ErrHandshake]: the connection opens, but what answers isn't a Vùng Xa server, or is too slow.
//   - [ErrLocked]: the office's main machine answers that it waits to be unlocked.
//   - [link.ErrWrongPeer]: another Vùng Xa machine has this address.
//   - [link.ErrRefused]: the right server answers, and refuses this machine, which is revoked or unknown there.
//   - [thinlink.ErrNoAnswer]: UDP is blocked, or the server is off, runs 1.3.0 or doesn't know this machine. A server
//     answers a revoked machine on the thin link too.
//   - [ErrNotProbed]: the way is the thin link, whose key is sealed or missing, so nothing was tried.
func (r *Router) Probe(ctx context.Context, way Way) (found Findings, err error) {
	device, err := crdt.ParseDevice(way.Server)
	server, known := r.cfg.Self.Directory.ByDevice(device)
	if err != nil || !known {
		return found, link.ErrNotAllowed
	}
	ctx, cancel := context.WithTimeout(ctx, transport.WayTimeout)
	defer cancel()
	var conn net.Conn
	switch way.Kind {
	case Thin:
		return found, r.probeThin(ctx, way.Address, server.PeerKey)
	case TCP:
		conn, err = wstransport.DialTCP(ctx, way.Address)
	case WebSocket:
		var seen wstransport.Handshake
		conn, seen, err = r.dialWeb(ctx, way.dialAddress())
		found = Findings{seen.Date, verify(seen.TLS.PeerCertificates, ports.HostOf(way.Address))}
	default:
		err = fmt.Errorf("unknown kind of way %q", way.Kind)
	}
	if err != nil {
		return found, err
	}
	err = link.Probe(ctx, r.cfg.Self.Keys.Peer, conn, server.PeerKey)
	if err != nil && !errors.Is(err, link.ErrRefused) && !errors.Is(err, link.ErrWrongPeer) {
		if server.Role == identity.RoleBox && discovery.IsLocked(ctx, way.Address, server.PeerKey) {
			return found, ErrLocked
		}
		err = fmt.Errorf("%w: %w", ErrHandshake, err)
	}
	return found, err
}

// thinProbeTimeout allows for three calls. It is short because many networks drop UDP.
const thinProbeTimeout = 10 * time.Second

func (r *Router) probeThin(ctx context.Context, address string, server ed25519.PublicKey) error {
	self := r.cfg.Self
	if self.Keys.Noise == nil {
		return ErrNotProbed
	}
	host, err := thinlink.NewHost(thinlink.HostConfig{
		Keys: []*ecdh.PrivateKey{self.Keys.Noise}, Directory: self.Directory, Now: r.cfg.PacketClock, Rand: rand.Reader,
	})
	if err != nil {
		return err
	}
	defer host.Close()
	ctx, cancel := context.WithTimeout(ctx, thinProbeTimeout)
	defer cancel()
	err = host.Probe(ctx, address, server)
	if _, isName := errors.AsType[*net.DNSError](err); isName {
		return fmt.Errorf("%w: %w", wstransport.ErrName, err)
	} else if errors.Is(err, thinlink.ErrNoKey) {
		return fmt.Errorf("%w: %w", ErrNotProbed, err)
	}
	return err
}

// Reaches reports whether a server answers at one of some addresses that are among its fast ways.
func (r *Router) Reaches(ctx context.Context, server string, addresses []string) bool {
	all, _ := r.List() // Without a list there is no way to try.
	return slices.ContainsFunc(all, func(way Way) bool {
		if way.Server != server || way.Kind == Thin || !slices.Contains(addresses, way.Address) {
			return false
		}
		_, err := r.Probe(ctx, way)
		return err == nil
	})
}

func verify(chain []*x509.Certificate, host string) error {
	if len(chain) == 0 {
		return nil
	}
	options := x509.VerifyOptions{DNSName: host, Intermediates: x509.NewCertPool()}
	for _, intermediate := range chain[1:] {
		options.Intermediates.AddCert(intermediate)
	}
	_, err := chain[0].Verify(options)
	return err
}

var explanations = []struct {
	err    error
	vi, en string
}{
	{wstransport.ErrName,
		"Không tra được tên miền. Hãy kiểm tra mạng và địa chỉ đã gõ.",
		"The name can't be resolved. Check the network and the spelling of the address."},
	{wstransport.ErrUnreachable,
		"Không tới được cổng của máy chủ. Có thể mất mạng, tường lửa chặn, hoặc cơ quan phải dùng proxy.",
		"The server's port can't be reached. The network may be down, or need a proxy, or a firewall blocks the port."},
	{wstransport.ErrProxyUnreachable,
		"Không tới được proxy. Hãy kiểm tra địa chỉ và cổng của proxy.",
		"The proxy can't be reached. Check its address and port."},
	{wstransport.ErrProxyPassword,
		"Proxy đòi tên đăng nhập và mật khẩu, hoặc không nhận mật khẩu đã nhập.",
		"The proxy wants a user name and password, or doesn't accept the ones given."},
	{wstransport.ErrProxyRefused,
		"Proxy không nối tới máy chủ: máy chủ đang tắt, hoặc proxy cấm địa chỉ này. " +
			"Hãy hỏi người quản trị máy chủ, rồi người quản trị mạng.",
		"The proxy doesn't connect to the server: the server is down, or the proxy forbids this address. " +
			"Ask the server's administrator, and then the network's."},
	{wstransport.ErrTLS,
		"Địa chỉ này không trả lời bằng HTTPS. Hãy kiểm tra cổng và tường lửa.",
		"This address doesn't answer by HTTPS. Check the port and the firewall."},
	{wstransport.ErrServerDown,
		"Máy chủ web trả lời, nhưng Vùng Xa phía sau đang tắt hoặc quá tải. " +
			"Nếu kéo dài, hãy báo người quản trị máy chủ.",
		"The web server answers, but Vùng Xa behind it is down or busy. If that lasts, tell its administrator."},
	{wstransport.ErrNoWebSocket,
		"Máy chủ web ở địa chỉ này không chuyển tiếp tới Vùng Xa. " +
			"Hãy kiểm tra địa chỉ, hoặc báo người quản trị máy chủ.",
		"The web server there doesn't pass on to Vùng Xa. Check the address, or tell the server's administrator."},
	{link.ErrWrongPeer,
		"Ở địa chỉ này là một máy Vùng Xa khác.",
		"Another Vùng Xa machine answers at this address."},
	{link.ErrRefused,
		"Máy chủ trả lời nhưng từ chối máy này. Hãy hỏi người quản trị máy chủ xem máy có bị thu hồi không.",
		"The server answers, but refuses this machine. Ask its administrator whether the machine was revoked."},
	{ErrLocked,
		"Máy chính đang khóa. Người có mật khẩu riêng của máy đó cần mở khóa tại đó.",
		"The main machine is locked. Someone who has a password of that machine has to unlock it there."},
	{ErrHandshake,
		"Có máy trả lời, nhưng không phải máy chủ Vùng Xa, hoặc đường truyền quá chậm.",
		"Something answers, but it isn't a Vùng Xa server, or the connection is too slow."},
	{ErrNotProbed,
		"Chưa có khóa của đường truyền chậm (UDP), nên không thử được.",
		"The thin link (UDP) can't be tested without its keys."},
	{thinlink.ErrNoAnswer,
		"Có thể tường lửa chặn UDP, mất mạng, hoặc máy chủ tắt. Máy chủ chạy bản 1.3.0 trở về trước không trả lời " +
			"phép thử này.",
		"A firewall may block UDP, the network may be down, or the server off. A server on 1.3.0 or earlier doesn't " +
			"answer this test."},
}

// Explain says what an error of a way means, and what to do. ok is false for any other error.
func Explain(err error) (text node.Text, ok bool) {
	for _, e := range explanations {
		if errors.Is(err, e.err) {
			return node.Text{VI: e.vi, EN: e.en}, true
		}
	}
	return text, false
}
