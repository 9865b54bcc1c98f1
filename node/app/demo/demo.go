// Package demo creates a demonstration setup: a certificate authority, a province, and one commune's box and laptop,
// with half a year of generated office work. Each node has its own data directory, keys and certificates. None of the
// data is about a real person or dossier.
//
// These are ordinary nodes, and each can be run on its own.
//
// A demo with a tour also has a centre, further provinces and simulated communes. A [Tour] serves its first page while
// it replays the past through the engines, and then does today's work through the API of the running nodes.
package demo

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync/atomic"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

// Node is one of the demo's nodes.
type Node struct {
	Name    string // name of its directory
	Title   string // display name, also used in its certificate
	Role    identity.Role
	Officer datadir.Officer
	calls   []string // nodes that it dials
	knows   []string // other nodes that may dial it
}

// Nodes are the demo's nodes, in the order in which they start.
var Nodes = []Node{
	{Name: "province", Title: "Máy chủ tỉnh", Role: identity.RoleHub, knows: []string{"box"},
		Officer: datadir.Officer{ID: "can-bo-tinh", Name: "Đàm Thị Liên"}},
	{Name: "box", Title: "Máy chính của xã", Role: identity.RoleBox, calls: []string{"province"}, knows: []string{"laptop"},
		Officer: datadir.Officer{ID: "mot-cua", Name: sample.Clerk}},
	{Name: "laptop", Title: "Máy tính xách tay", Role: identity.RoleLaptop, calls: []string{"box"},
		Officer: datadir.Officer{ID: "ho-tich", Name: sample.Registrar}},
}

// founder is the index in Nodes of the machine on which the office is founded.
const founder = 1

// The commune whose code and name the demo borrows from the national list.
var commune = datadir.Commune{Code: "01290", Name: "Xã Bảo Lâm"}

// Files of a demo's directory.
const (
	fileBegun = "demo-begun.json" // written first: marks the directory as a demo's
	fileDone  = "demo.json"       // written last: the demo is complete
)

// Ready reports whether dir holds a complete demo. An incomplete one has to be created again.
func Ready(dir string) (bool, error) {
	_, err := os.Stat(filepath.Join(dir, fileDone))
	if errors.Is(err, os.ErrNotExist) {
		return false, nil
	}
	return err == nil, err
}

// Fits returns an error if dir is inside a node's data directory or a set of backups.
func Fits(dir string) error {
	at, err := filepath.Abs(dir)
	if err != nil {
		return fmt.Errorf("where the demo is to lie: %w", err)
	}
	for ; ; at = filepath.Dir(at) {
		if datadir.IsNode(at) || backup.Exists(at) {
			return node.Errorf(node.Conflict,
				"Không tạo bộ dùng thử ở %s: %s là thư mục của một nút hoặc một bộ sao lưu. Hãy chọn --dir khác.",
				"can't make a demo in %s: %s is a node's directory, or a set of backups; choose another --dir", dir, at)
		}
		if at == filepath.Dir(at) {
			return nil
		}
	}
}

// Provision creates the nodes' data directories and founds the office, whose key certifies both the laptop and the
// province. [Make] instead gives the province its own key.
func Provision(dir string, rand io.Reader) error {
	return provision(dir, commune, Nodes, daemon.Options{Rand: rand})
}

// provision founds the office and creates a data directory, keys and certificate for each of nodes, which must include
// the founder.
func provision(dir string, commune datadir.Commune, nodes []Node, opts daemon.Options) error {
	rand := opts.Rand
	if err := vacant(dir); err != nil {
		return err
	}
	founder := slices.IndexFunc(nodes, func(n Node) bool { return n.Name == Nodes[founder].Name })
	box := filepath.Join(dir, nodes[founder].Name)
	founded, err := daemon.Found(context.Background(), box, founding.OfficeRequest{
		Commune: commune.Code, Machine: nodes[founder].Title, Officer: nodes[founder].Officer.Name, HTTP: "127.0.0.1:0",
		Practice: true,
	}, daemon.Options{Rand: rand, NoReserves: opts.NoReserves})
	if err != nil {
		return err
	}
	keys, certs := make([]datadir.Keys, len(nodes)), make([][]byte, len(nodes))
	certs[founder] = founded.Certificate
	for i, n := range nodes {
		if i == founder {
			continue
		}
		if keys[i], err = identity.NewKeys(rand); err == nil {
			certs[i], err = founded.Office.Certify(keys[i], n.Title, n.Role, rand)
		}
		if err != nil {
			return fmt.Errorf("certify %s: %w", n.Name, err)
		}
	}
	for i, n := range nodes {
		c := &datadir.Config{
			Scopes: []crdt.Scope{downlink.ScopeOf(commune.Code)}, Commune: &commune, Demo: true, Officers: []datadir.Officer{n.Officer}, Authority: founded.Office.Authority(),
		}
		at, others := filepath.Join(dir, n.Name), slices.Delete(slices.Clone(certs), i, i+1)
		if i == founder {
			err = errors.Join(datadir.Introduce(at, others...), c.Write(at))
		} else {
			err = enrol(at, c, keys[i], rand, certs[i], others)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// enrol creates a node's data directory with its own certificate and those of the others. Its data key is stored beside
// its data, so that a demo starts without a prompt.
func enrol(dir string, c *datadir.Config, k datadir.Keys, rand io.Reader, own []byte, others [][]byte) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	if err := datadir.Begin(dir, datadir.FileFounding); err != nil {
		return err
	}
	ring, err := keyring.Create(dir, keyring.BesideSecret(), "", rand)
	if err != nil {
		return err
	}
	if err := datadir.Enrol(dir, c, k, ring.Keys(), own, others...); err != nil {
		return err
	}
	return datadir.Finish(dir)
}

// Certify ensures that a demo's nodes are certified by their office's key. Earlier versions used an authority whose key
// was discarded. Their nodes get new certificates, and keep their names, keys and records.
func Certify(dir string, rand io.Reader) error {
	c, err := datadir.ReadConfig(filepath.Join(dir, Nodes[0].Name))
	if err != nil || c.Province != nil { // it certifies by itself
		return err
	}
	var machines []founding.Machine
	for _, n := range Nodes {
		machines = append(machines, founding.Machine{Dir: filepath.Join(dir, n.Name), Name: n.Title, Role: n.Role})
	}
	others := slices.Delete(slices.Clone(machines), founder, founder+1)
	return daemon.CertifyAnew(machines[founder], others, daemon.Options{Rand: rand})
}

// Scope is the scope of the demo's commune.
func Scope() crdt.Scope { return crdt.Scope("c/" + commune.Code) }

func finish(dir string, d done) error {
	b, err := json.Marshal(d)
	if err != nil {
		return err
	}
	return atomicfile.WriteFile(filepath.Join(dir, fileDone), append(b, '\n'))
}

// done is the JSON content of the file that marks a demo as complete.
type done struct {
	Format   int        `json:"format"`
	Communes int        `json:"communes,omitempty"`
	Tour     *tourState `json:"tour,omitempty"`
}

func readDone(dir string) (d done, err error) {
	b, err := os.ReadFile(filepath.Join(dir, fileDone))
	if err == nil {
		err = json.Unmarshal(b, &d)
	}
	if err != nil {
		return d, fmt.Errorf("read what demo this is: %w", err)
	}
	return d, nil
}

// Has returns an error if the complete demo in dir has a different number of communes. Zero accepts any number.
func Has(dir string, communes int) error {
	d, err := readDone(dir)
	if err != nil {
		return err
	}
	if is := max(1, d.Communes); communes != 0 && communes != is {
		return node.Errorf(node.Conflict,
			"Bộ dùng thử ở %s đã có, với %d xã. Hãy chọn --dir khác, hoặc bỏ --communes.", "the demo in %s was made with %d communes; choose another --dir, or leave --communes out", dir, is)
	}
	return nil
}

// vacant removes the node directories of an incomplete demo. It fails, and removes none, if a directory with one of
// these names may be anything else.
func vacant(dir string, more ...Node) error {
	_, begun := os.Stat(filepath.Join(dir, fileBegun))
	nodes := slices.Concat(Nodes, more)
	for _, n := range nodes {
		at := filepath.Join(dir, n.Name)
		if _, err := os.Lstat(at); !errors.Is(err, os.ErrNotExist) && (begun != nil || !isDisposable(at)) {
			return node.Errorf(node.Conflict,
				"Thư mục %s đã có và có thể không phải do lệnh demo tạo, nên chưa có gì bị xóa. Hãy chọn --dir khác.",
				"the directory %s exists and may not be a demo's, so nothing was deleted; choose another --dir", at)
		}
	}
	for _, n := range nodes {
		if err := os.RemoveAll(filepath.Join(dir, n.Name)); err != nil {
			return fmt.Errorf("clear what was left half made: %w", err)
		}
	}
	return atomicfile.WriteFile(filepath.Join(dir, fileBegun), []byte("{\"format\": 0}\n"))
}

// isDisposable reports whether dir is empty, is marked as a node that was never finished, or has a demo's node.
func isDisposable(dir string) bool {
	if datadir.MayFound(dir) == nil {
		return true
	}
	c, err := datadir.ReadConfig(dir)
	return err == nil && c.Demo
}

// portsWanted counts an HTTP port and a sync port for each node, and the province's ports for joining and the public.
var portsWanted = 2*len(Nodes) + 2

// Address assigns ports to every node. HTTP ports start at the port of listen, and sync ports follow. With port 0, free
// ports are chosen.
func Address(dir, listen string) error {
	host, first, err := split(listen)
	if err != nil {
		return err
	}
	ports, err := choose(host, first, portsWanted)
	if err != nil {
		return err
	}
	configs, devices := map[string]*datadir.Config{}, map[string]crdt.Device{}
	for i, n := range Nodes {
		at := filepath.Join(dir, n.Name)
		c, err := datadir.ReadConfig(at)
		if err != nil {
			return err
		}
		if devices[n.Name], err = datadir.ReadDevice(at); err != nil {
			return err
		}
		c.HTTP, c.Sync = net.JoinHostPort(host, ports[i]), net.JoinHostPort(host, ports[len(Nodes)+i])
		if c.Province != nil {
			c.Thin, c.Join = "", net.JoinHostPort(host, ports[portsWanted-2])
			if c.Public = net.JoinHostPort(host, ports[portsWanted-1]); first == 0 {
				c.Public = net.JoinHostPort(host, "0") // No slip names it, since each start takes another port.
			}
		}
		configs[n.Name] = c
	}
	for _, n := range Nodes {
		c := configs[n.Name]
		c.Peers = nil
		for _, name := range n.calls {
			c.Peers = append(c.Peers, datadir.Peer{Device: devices[name].String(), Address: configs[name].Sync})
		}
		for _, name := range n.knows {
			c.Peers = append(c.Peers, datadir.Peer{Device: devices[name].String()})
		}
		if err := c.Write(filepath.Join(dir, n.Name)); err != nil {
			return err
		}
	}
	return addressCentre(filepath.Join(dir, Centre.Name), host, first)
}

// Free returns an error if a port that Address would assign to [Nodes] is in use.
func Free(listen string) error {
	host, first, err := split(listen)
	if err != nil || first == 0 {
		return err
	}
	for i := range portsWanted {
		at := net.JoinHostPort(host, strconv.Itoa(first+i))
		l, err := net.Listen("tcp", at)
		if err != nil {
			return ports.Taken(at, "--listen", err)
		}
		if err := l.Close(); err != nil {
			return err
		}
	}
	return nil
}

func split(listen string) (host string, port int, err error) {
	host, p, err := net.SplitHostPort(listen)
	if err == nil {
		port, err = strconv.Atoi(p)
	}
	if ip := net.ParseIP(host); err != nil || ip == nil || !ip.IsLoopback() || port < 0 || port > 65535-portsWanted {
		return "", 0, node.Errorf(node.Invalid,
			"--listen %q: cần một địa chỉ loopback và cổng, ví dụ 127.0.0.1:8700; cổng 0 là cổng trống bất kỳ.",
			"--listen %q: give a loopback address and a port, such as 127.0.0.1:8700; port 0 takes any free one", listen)
	}
	return host, port, nil
}

// choose gives n ports from first on, or free ones.
func choose(host string, first, n int) (ports []string, err error) {
	for i := range n {
		if first != 0 {
			ports = append(ports, strconv.Itoa(first+i))
			continue
		}
		l, err := listenLow(host)
		if err != nil {
			return nil, fmt.Errorf("find a free port: %w", err)
		}
		defer l.Close() // kept open until return, so that all ports differ
		_, port, err := net.SplitHostPort(l.Addr().String())
		if err != nil {
			return nil, err
		}
		ports = append(ports, port)
	}
	return ports, nil
}

// listenLow takes a free port below those that systems give to outgoing connections. One of those
// could be taken by any connection while its node is stopped.
func listenLow(host string) (l net.Listener, err error) {
	const from, to, tries = 10_000, 32_000, 100
	for range tries {
		port := from + (uint32(os.Getpid())*977+portsTried.Add(1))%(to-from)
		if l, err = net.Listen("tcp", net.JoinHostPort(host, fmt.Sprint(port))); err == nil {
			break
		}
	}
	return l, err
}

// portsTried keeps one process from choosing a port twice. Other processes begin elsewhere.
var portsTried atomic.Uint32
