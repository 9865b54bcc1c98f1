package connections

import (
	"encoding/json"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/peers/connections/transport"
)

// The local items of this package. They are in the encrypted store and not in node.json, because one has a password.
const (
	itemKind    = "ways"
	itemProxy   = "proxy"   // a URL, with the user and password if there are any
	itemAddress = "address" // a public address
	itemLastWay = "last/"   // followed by a server's device: a lastWay
	itemLink    = "link/"   // followed by a peer's device: a transport.Memory
)

// Items keeps a node's local items. The engine implements it.
type Items interface {
	Local(kind, name string) ([]byte, error)
	StoreLocal(kind, name string, value []byte) error
}

// Settings are what an administrator has entered on this machine. A setting that can't be read counts as unset.
type Settings struct {
	Items Items
	// Environment returns the proxy that the environment names for a request. Nil means [http.ProxyFromEnvironment].
	Environment func(*http.Request) (*url.URL, error)
	// Inherited, unless it is nil or returns nil, has the settings of the main machine in whose place this PC calls.
	Inherited func() *Inherited
}

// Inherited are a main machine's settings, without the proxy's user and password. A PC's own come first.
type Inherited struct{ Address, Proxy string }

func (s Settings) inherited() *Inherited {
	if s.Inherited == nil {
		return nil
	}
	return s.Inherited()
}

func (s Settings) get(name string) string {
	if s.Items == nil {
		return ""
	}
	value, _ := s.Items.Local(itemKind, name)
	return string(value)
}

func (s Settings) set(name, value string) error {
	if s.get(name) == value {
		return nil
	}
	return s.Items.StoreLocal(itemKind, name, append([]byte{}, value...))
}

// Address returns the server's address as it was typed here, or "".
func (s Settings) Address() string { return s.get(itemAddress) }

// SetAddress stores a further address of the server. Empty removes it.
func (s Settings) SetAddress(typed string) error {
	address, err := parseAddress(typed)
	if err != nil {
		return err
	}
	return s.set(itemAddress, address)
}

func parseAddress(typed string) (string, error) {
	if strings.TrimSpace(typed) == "" {
		return "", nil
	}
	return ports.ParsePublic(typed, ports.ProvinceSync)
}

// Proxy returns the HTTP proxy that was entered here, or nil.
func (s Settings) Proxy() *url.URL {
	proxy, err := url.Parse(s.get(itemProxy))
	if err != nil || proxy.Host == "" {
		return nil
	}
	return proxy
}

// ProxyFor returns the HTTP proxy for a web address: the one that was entered here, or else the one that HTTPS_PROXY
// and NO_PROXY choose, or else the main machine's, or nil.
func (s Settings) ProxyFor(address string) *url.URL {
	if proxy := s.Proxy(); proxy != nil {
		return proxy
	}
	target, err := url.Parse(address)
	if err != nil {
		return nil
	}
	environment := s.Environment
	if environment == nil {
		environment = http.ProxyFromEnvironment
	}
	proxy, _ := environment(&http.Request{URL: target}) // A malformed variable names no proxy.
	if main := s.inherited(); proxy == nil && main != nil && main.Proxy != "" {
		return &url.URL{Scheme: "http", Host: main.Proxy}
	}
	return proxy
}

// errProxy doesn't repeat what was typed, which may have a password.
var errProxy = node.Errorf(node.Invalid,
	"Địa chỉ proxy phải gồm tên máy và cổng, ví dụ proxy.tinh.gov.vn:3128. Chỉ dùng được proxy HTTP.",
	"a proxy's address is a host and a port, such as proxy.example.vn:3128; only HTTP proxies are supported")

// ParseProxy reads "host:port" or "http://user:password@host:port". It returns nil for an empty text.
func ParseProxy(typed string) (*url.URL, error) {
	if typed = strings.TrimSpace(typed); typed == "" {
		return nil, nil
	}
	if !strings.Contains(typed, "://") {
		typed = "http://" + typed
	}
	proxy, err := url.Parse(typed)
	if err != nil || proxy.Scheme != "http" || strings.Trim(proxy.Path, "/") != "" {
		return nil, errProxy
	}
	host, portText, err := net.SplitHostPort(proxy.Host)
	port, portErr := strconv.ParseUint(portText, 10, 16)
	if err != nil || portErr != nil || port == 0 || host == "" || !ports.IsHost(host) {
		return nil, errProxy
	}
	return &url.URL{Scheme: "http", User: proxy.User, Host: proxy.Host}, nil
}

// SetProxy stores the HTTP proxy. Nil removes it.
func (s Settings) SetProxy(proxy *url.URL) error {
	if proxy == nil {
		return s.set(itemProxy, "")
	}
	return s.set(itemProxy, proxy.String())
}

// lastWay is the way on which a server was last reached.
type lastWay struct {
	Way   string `json:"way"`   // its dialAddress
	Among string `json:"among"` // the fingerprint of the ways that there were
}

func (s Settings) lastWay(server crdt.Device) (last lastWay) {
	_ = json.Unmarshal([]byte(s.get(itemLastWay+server.String())), &last) // Without one, the usual order applies.
	return last
}

func (s Settings) linkMemory(peer crdt.Device) (m transport.Memory) {
	_ = json.Unmarshal([]byte(s.get(itemLink+peer.String())), &m) // Without one, TCP goes first.
	return m
}

func (s Settings) setJSON(name string, value any) error {
	encoded, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return s.set(name, string(encoded))
}
