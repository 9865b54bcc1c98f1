// Package visit opens a tunnel to another device's web page over existing connections. The caller asks a connected
// device, which either is the target or relays the call towards it.
//
// Relays can't read the traffic, because the two ends authenticate each other and encrypt inside the tunnel. A device
// admits callers that are certified for one of its own scopes, or for a province's or the national scope. To do
// anything on the page, an officer must still sign in.
//
// A call begins with one message in each direction, in canonical CBOR with a two-byte big-endian length prefix. A Noise
// handshake follows.
//
//	call:   [1, to: text, passes: relay hops left, certificates: of the caller and its issuers]
//	answer: [1, found: [[device, name, certificates], ...]]
//
// If exactly one device is found, the call continues with that device. If none or several are found, it ends.
package visit

import (
	"context"
	"crypto/ed25519"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/link"
)

const (
	format    = 1
	maxItem   = 60 << 10
	maxPasses = 2 // from a laptop over its office's box and the province, say
	maxFound  = 20
	patience  = 30 * time.Second // timeout for the answer, across all relays
)

// Errors of Dial, for errors.Is.
var (
	ErrNobody  = errors.New("no device that can be reached is called so")
	ErrSeveral = errors.New("several devices are called so")
	ErrRefused = errors.New("the device lets nobody of this one's scopes in")
)

// Config gives Visits this device's identity and transport, and the neighbours through which it reaches others.
type Config struct {
	Host        *link.Host
	Directory   *identity.Directory
	Certificate []byte // this device's own
	// Lines returns the devices that may be dialled, connected ones first.
	Lines func() []Line
	// Named reports whether a text names the device with these claims.
	Named func(text string, c identity.Claims) bool
	// Summon, unless nil, prepares the connection with a neighbour before a tunnel is relayed to it.
	Summon func(context.Context, ed25519.PublicKey)
	Log    *slog.Logger
}

// Line is a neighbouring device through which a tunnel may be opened.
type Line struct {
	Key     ed25519.PublicKey
	Address string // "" to use only an existing connection
}

// Found is a device that matched the name given to Dial.
type Found struct {
	Device crdt.Device
	Name   string
}

// Visits opens tunnels to other devices' pages, relays them, and accepts those for this device.
type Visits struct {
	Config
	own     identity.Claims
	certs   [][]byte // this device's certificate, after its issuers'
	callers chan net.Conn
	ctx     context.Context
	cancel  context.CancelFunc
}

type call struct {
	_            struct{} `cbor:",toarray"`
	Format       uint
	To           string
	Passes       uint
	Certificates [][]byte
}

type answer struct {
	_      struct{} `cbor:",toarray"`
	Format uint
	Found  []found
}

type found struct {
	_            struct{} `cbor:",toarray"`
	Device       crdt.Device
	Name         string
	Certificates [][]byte
}

// New starts answering calls. The result is a net.Listener for the tunnels to this device; closing it leaves the host
// open.
func New(c Config) (*Visits, error) {
	own, err := c.Directory.Verify(c.Certificate)
	if err != nil {
		return nil, fmt.Errorf("visit: own certificate: %w", err)
	}
	way, err := c.Directory.Way(c.Certificate)
	if err != nil {
		return nil, fmt.Errorf("visit: own certificate: %w", err)
	}
	v := &Visits{Config: c, own: own, certs: append(way, c.Certificate), callers: make(chan net.Conn)}
	v.ctx, v.cancel = context.WithCancel(context.Background())
	c.Host.ServePages(v.answer)
	return v, nil
}

// Accept waits for the next tunnel that another device opens to this device's web page.
func (v *Visits) Accept() (net.Conn, error) {
	select {
	case c := <-v.callers:
		return c, nil
	case <-v.ctx.Done():
		return nil, net.ErrClosed
	}
}

// Close stops accepting and relaying tunnels. It leaves the host open.
func (v *Visits) Close() error {
	v.cancel()
	return nil
}

// Addr returns this device's id as the listener's address.
func (v *Visits) Addr() net.Addr { return name(v.own.Device.String()) }

// name is a device as a net.Addr.
type name string

func (name) Network() string  { return "vungxa" }
func (n name) String() string { return string(n) }

// Dial opens a connection to the page of the device that to names, by its id or as Config.Named accepts. With
// ErrSeveral it returns the devices that match.
func (v *Visits) Dial(ctx context.Context, to string) (net.Conn, []Found, error) {
	why := error(ErrNobody)
	for _, l := range v.lines(to) {
		c, all, err := v.ask(ctx, l, to)
		if err == nil || errors.Is(err, ErrSeveral) || errors.Is(err, ErrRefused) {
			return c, all, err
		}
		if !errors.Is(err, ErrNobody) {
			why = err
		}
	}
	return nil, nil, why
}

// lines returns the neighbours to try, the target itself first.
func (v *Visits) lines(to string) []Line {
	all := v.Lines()
	slices.SortStableFunc(all, func(a, b Line) int { return v.rank(a, to) - v.rank(b, to) })
	return all
}

func (v *Visits) rank(l Line, to string) int {
	if c, ok := v.Directory.ByPeerKey(l.Key); ok && v.means(to, c) {
		return 0
	}
	return 1
}

func (v *Visits) means(to string, c identity.Claims) bool {
	return strings.EqualFold(to, c.Device.String()) || v.Named(to, c)
}

// ask tries to open a tunnel to the web page of the device named to, through the neighbour l.
func (v *Visits) ask(ctx context.Context, l Line, to string) (net.Conn, []Found, error) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	c, err := v.Host.DialPage(ctx, l.Address, l.Key)
	if err != nil {
		return nil, nil, err
	}
	proved, all, err := v.begin(ctx, c, to)
	if err != nil {
		return nil, all, errors.Join(err, c.Close())
	}
	return proved, all, nil
}

func (v *Visits) begin(ctx context.Context, c net.Conn, to string) (net.Conn, []Found, error) {
	stop := context.AfterFunc(ctx, func() { _ = c.Close() }) // interrupts the calls below
	defer stop()
	if err := write(c, call{Format: format, To: to, Passes: maxPasses, Certificates: v.certs}); err != nil {
		return nil, nil, err
	}
	var a answer
	if err := read(c, &a); err != nil {
		return nil, nil, err
	}
	var all []Found
	for _, f := range a.Found {
		all = append(all, Found{f.Device, f.Name})
	}
	switch {
	case len(all) == 0:
		return nil, nil, ErrNobody
	case len(all) > 1:
		return nil, all, ErrSeveral
	}
	v.learn(a.Found[0].Certificates)
	claims, ok := v.Directory.ByDevice(a.Found[0].Device)
	if !ok {
		return nil, all, fmt.Errorf("%s has no certificate that is believed here", a.Found[0].Device)
	}
	proved, err := v.Host.Prove(ctx, c, claims.PeerKey)
	if err != nil {
		err = fmt.Errorf("%w: %w", ErrRefused, err)
	}
	return proved, all, err
}

// learn adds certificates, issuers first. It skips untrusted ones, whose devices then stay unknown.
func (v *Visits) learn(certs [][]byte) {
	for _, cert := range certs {
		err := v.Directory.CheckFrom(crdt.Device{}, cert)
		if err == nil {
			err = v.Directory.Learn(cert)
		}
		if err != nil {
			v.Log.Debug("a certificate from a call was passed over", "error", err)
		}
	}
}

// answer serves a call for this device, or relays it to a neighbour.
func (v *Visits) answer(c net.Conn, from ed25519.PublicKey) {
	defer c.Close()
	if err := v.serve(c, from); err != nil {
		v.Log.Debug("a call for a page ended", "error", err)
	}
}

func (v *Visits) serve(c net.Conn, from ed25519.PublicKey) error {
	if err := c.SetDeadline(time.Now().Add(patience)); err != nil { // the socket's own time
		return err
	}
	var q call
	if err := read(c, &q); err != nil {
		return err
	}
	v.learn(q.Certificates)
	if v.means(q.To, v.own) {
		return v.receive(c)
	}
	asks, _ := v.Directory.ByPeerKey(from)
	var all []Line
	a := answer{Format: format}
	for _, l := range v.Lines() {
		claims, ok := v.Directory.ByPeerKey(l.Key)
		if ok && !l.Key.Equal(from) && v.means(q.To, claims) && mayVisit(&asks, &claims) && len(all) < maxFound {
			all = append(all, l)
			a.Found = append(a.Found, found{Device: claims.Device, Name: claims.Name})
		}
	}
	if len(all) != 1 {
		return write(c, a)
	}
	return v.pass(c, all[0], q)
}

// receive accepts a tunnel to this device, if the caller is certified and may visit.
func (v *Visits) receive(c net.Conn) error {
	if err := write(c, answer{Format: format, Found: []found{{Device: v.own.Device, Name: v.own.Name, Certificates: v.certs}}}); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(v.ctx, patience)
	defer cancel()
	proved, key, err := v.Host.Proved(ctx, c)
	if err != nil {
		return err
	}
	caller, known := v.Directory.ByPeerKey(key)
	if !known || !mayVisit(&caller, &v.own) {
		return fmt.Errorf("%w: %s", ErrRefused, caller.Device)
	}
	if err := c.SetDeadline(time.Time{}); err != nil {
		return err
	}
	ended := make(chan struct{})
	select {
	case v.callers <- &visitor{Conn: proved, who: name(caller.Device.String()), ended: sync.OnceFunc(func() { close(ended) })}:
	case <-v.ctx.Done():
		return net.ErrClosed
	}
	select {
	case <-ended:
	case <-v.ctx.Done():
	}
	return nil
}

// pass forwards a request for a tunnel to the neighbour to, and then relays its traffic in both directions.
func (v *Visits) pass(c net.Conn, to Line, q call) error {
	if q.Passes == 0 {
		return write(c, answer{Format: format})
	}
	q.Passes--
	ctx, cancel := context.WithTimeout(v.ctx, patience)
	defer cancel()
	if v.Summon != nil {
		v.Summon(ctx, to.Key)
	}
	next, err := v.Host.DialPage(ctx, to.Address, to.Key)
	if err != nil {
		return errors.Join(err, write(c, answer{Format: format}))
	}
	defer next.Close()
	if err := errors.Join(write(next, q), c.SetDeadline(time.Time{})); err != nil {
		return err
	}
	stop := context.AfterFunc(v.ctx, func() { _ = errors.Join(c.Close(), next.Close()) }) // ends both copies
	defer stop()
	ended := make(chan error, 2)
	for _, way := range [][2]net.Conn{{c, next}, {next, c}} {
		go func() {
			_, err := io.Copy(way[0], way[1])
			ended <- errors.Join(err, way[0].Close())
		}()
	}
	err = <-ended
	return errors.Join(err, next.Close(), c.Close(), <-ended)
}

// mayVisit reports whether caller may open host's page: they share a scope, or caller's is provincial or national.
func mayVisit(caller, host *identity.Claims) bool {
	return slices.ContainsFunc(caller.Scopes, func(s crdt.Scope) bool {
		return host.Covers(s) || s == "n" || strings.HasPrefix(string(s), "p/")
	})
}

// visitor is an accepted tunnel, which signals when it is closed.
type visitor struct {
	net.Conn
	who   name
	ended func()
}

// Close closes the tunnel.
func (c *visitor) Close() error {
	c.ended()
	return c.Conn.Close()
}

// RemoteAddr returns the caller's device id.
func (c *visitor) RemoteAddr() net.Addr { return c.who }

func write(c net.Conn, v any) error {
	b, err := wire.Marshal(v)
	if err != nil {
		return err
	}
	if len(b) > maxItem {
		return fmt.Errorf("an item of %d bytes; at most %d", len(b), maxItem)
	}
	_, err = c.Write(append(binary.BigEndian.AppendUint16(nil, uint16(len(b))), b...))
	return err
}

func read(c net.Conn, v any) error {
	var length [2]byte
	if _, err := io.ReadFull(c, length[:]); err != nil {
		return err
	}
	n := binary.BigEndian.Uint16(length[:])
	if n > maxItem {
		return fmt.Errorf("an item of %d bytes; at most %d", n, maxItem)
	}
	b := make([]byte, n)
	if _, err := io.ReadFull(c, b); err != nil {
		return err
	}
	return wire.Unmarshal(b, maxItem, v)
}
