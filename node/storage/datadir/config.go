package datadir

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

// configFormat is the format version of node.json and the files beside it. In format 0 the keys were unencrypted.
const configFormat = 1

// Config is node.json: what a node is, and which others it talks to. Keys and
// certificates are in files beside it.
type Config struct {
	Format  int          `json:"format"`
	Scopes  []crdt.Scope `json:"scopes"`            // the first is the one that it writes
	Commune *Commune     `json:"commune,omitempty"` // a commune's node: which
	// Province is the province that a hub serves, and Join the host:port at which offices ask to join it.
	Province *Commune `json:"province,omitempty"`
	Join     string   `json:"join,omitempty"`
	Group    *Group   `json:"group,omitempty"` // a hub that is one of several members
	HTTP     string   `json:"http"`            // host:port of the page, loopback
	Sync     string   `json:"sync"`            // host:port for other nodes
	// Proxy is the name under which a proxy on this machine serves the page by HTTPS.
	Proxy string `json:"proxy,omitempty"`
	// Public is the host:port at which a province's server answers citizens; "" leaves that off. PublicProxies are the
	// addresses of reverse proxies in front of it that run on other machines.
	Public        string   `json:"public,omitempty"`
	PublicProxies []string `json:"public_proxies,omitempty"`
	// Thin is the host:port (UDP) of the thin link, for slow, long-distance connections; "" turns it off.
	Thin string `json:"thin,omitempty"`
	// MDNSOff keeps the node from announcing itself on the local network, and from
	// looking for the office's other devices there. One whose Sync is loopback never does.
	MDNSOff   bool      `json:"mdns_off,omitempty"`
	Authority string    `json:"authority"` // the pinned authority's Ed25519 public key, hexadecimal
	Peers     []Peer    `json:"peers"`
	Officers  []Officer `json:"officers"` // become records of the commune; the first gets the printed link
	Demo      bool      `json:"demo"`     // connections can be switched off from the page
	// RetentionDays is accepted in a configuration and has no effect: a node keeps every entry.
	RetentionDays uint16 `json:"retention_days,omitempty"`
	// CheckpointMinutes is the least time between two checkpoints of a province's server. The default is an hour.
	CheckpointMinutes uint16 `json:"checkpoint_minutes,omitempty"`
	// Protected is set once the machine has been made fit for real data: its key isn't stored beside the data, and
	// the stricter rules for signing in apply.
	Protected bool `json:"protected,omitempty"`
	// Practice marks a node that was founded for made-up data. It needs no protection, and joins only others like it.
	Practice bool `json:"practice,omitempty"`
	// AwaitsProtection marks a node that was founded without a recovery sheet, and not for practice. It can only be
	// protected, which removes the mark. Release 1.3.0 refuses a key that it doesn't know, so it can't run it either.
	AwaitsProtection bool `json:"awaits_protection,omitempty"`
	// Organisation marks a server of the Party or the Front, and Write derives it from Province. Release 1.1.0 would
	// read such a server's store and backups with the commune's pack, but refuses a key that it doesn't know.
	Organisation string `json:"organisation,omitempty"`
}

// IsPractice reports whether the node holds only made-up data: it is a practice node, or belongs to the demo.
func (c *Config) IsPractice() bool { return c.Practice || c.Demo }

// CheckUsable returns an error that names the next command if the node in dir awaits protection.
func (c *Config) CheckUsable(dir string) error {
	if !c.AwaitsProtection {
		return nil
	}
	return node.Errorf(node.Conflict, "Máy này chỉ làm việc sau khi được bảo vệ. Hãy chạy: %s",
		"this machine works only once it is protected; run: %s", c.ProtectCommand(dir))
}

// ProtectCommand returns the command that protects the new node in dir.
func (c *Config) ProtectCommand(dir string) string {
	if c.Province != nil {
		return "vungxa protect --dir " + osfile.Quote(dir)
	}
	return "vungxa protect --shared --dir " + osfile.Quote(dir)
}

// Group is what a member of a hub needs to find the others, also when its store is gone. A program
// that knows of no groups refuses a node.json with one.
type Group struct {
	HubEpoch uint64 `json:"hub_epoch"`
	Serial   uint64 `json:"serial"`  // of the list of members
	Members  []Peer `json:"members"` // the others
}

// Commune is the commune or province that a node serves, as in the national list.
type Commune struct {
	Code string `json:"code"`
	Name string `json:"name"`
}

// Peer is another node to sync with. One without an address connects to this node instead.
type Peer struct {
	Device  string `json:"device"`
	Address string `json:"address,omitempty"`
	Thin    string `json:"thin,omitempty"` // its host:port on the thin link: instead, or when Address can't be reached
	Terms   *Terms `json:"terms,omitempty"`
}

// Officer is someone who may sign in at a node.
type Officer struct {
	ID   string `json:"id"`
	Name string `json:"name"`
}

// ReadDevice returns the id of the device that a data directory belongs to.
func ReadDevice(dir string) (crdt.Device, error) {
	s, err := ReadPublic(dir)
	if err != nil {
		return crdt.Device{}, err
	}
	return s.Claims.Device, nil
}

// Files of a node's directory.
const (
	FileConfig      = "node.json"
	FileControl     = "control.json"
	FileCertificate = "certificate.cose"
	FileSealKey     = "seal-key.sealed"
	FilePeerKey     = "peer-key.sealed"
	FileNoiseKey    = "noise-key.sealed" // these two where the certificate has them
	FileHPKEKey     = "hpke-key.sealed"
	FileNoiseBefore = "noise-key-before.sealed" // once there was another
	FileOfficeKey   = "office-key.sealed"       // where the office was founded
	DirCertificates = "certificates"
	DirStore        = "store"
	DirRaft         = "raft"
	DirAttachments  = "attachments" // package attach's
	AllCertificates = "*.cose"
)

// ReadConfig reads the directory's node.json.
func ReadConfig(dir string) (*Config, error) {
	b, err := os.ReadFile(filepath.Join(dir, FileConfig))
	if within := nodesIn(dir); errors.Is(err, fs.ErrNotExist) && len(within) > 0 {
		return nil, node.Errorf(node.NotFound,
			"Thư mục %s không phải là một nút, nhưng chứa các nút: %s. Hãy chọn một trong số đó (--dir).",
			"%s isn't a node but contains some: %s; choose one of them (--dir)", dir, strings.Join(within, ", "))
	}
	if errors.Is(err, fs.ErrNotExist) && IsThere(dir, DirStore) && !IsThere(dir, FileRestoring) && !IsThere(dir, FileFounding) {
		return nil, node.Errorf(node.Damaged,
			"Thư mục %s có kho dữ liệu nhưng thiếu node.json. Dữ liệu vẫn còn đó: đừng xóa gì. Hãy chép node.json trở lại từ một bản cất giữ, hoặc khôi phục bản sao lưu vào thư mục khác bằng vungxa restore.",
			"%s has records but no node.json. They are still there: remove nothing. Put node.json back from a copy, or restore a backup to another directory with vungxa restore", dir)
	}
	if errors.Is(err, fs.ErrNotExist) {
		return nil, node.Errorf(node.NotFound,
			"Thư mục %s chưa có nút nào (thiếu node.json). Lệnh `vungxa new` lập một văn phòng, `vungxa demo` tạo một bộ dùng thử.",
			"there is no node in %s (node.json is missing); `vungxa new` founds an office, `vungxa demo` makes a set to try", dir)
	}
	if err != nil {
		return nil, fmt.Errorf("read the configuration: %w", err)
	}
	d := json.NewDecoder(bytes.NewReader(b))
	d.DisallowUnknownFields()
	c := &Config{}
	if err := d.Decode(c); err != nil {
		return nil, node.Errorf(node.Invalid, "node.json không đọc được: %w", "node.json can't be read: %w", err)
	}
	if c.Format != configFormat || len(c.Scopes) == 0 {
		return nil, node.Errorf(node.Invalid,
			"node.json trong %s có định dạng %d; chương trình này đọc định dạng %d. Hãy dùng phiên bản chương trình đã ghi nó, hoặc chọn --dir khác.",
			"node.json in %s has format %d and this program reads format %d; use the version of the program that wrote it, or another --dir", dir, c.Format, configFormat)
	}
	return c, nil
}

// IsNode reports whether a directory is a node's data directory, that is, has a node.json.
func IsNode(dir string) bool { return IsThere(dir, FileConfig) }

func IsThere(dir, name string) bool {
	_, err := os.Stat(filepath.Join(dir, name))
	return err == nil
}

// nodesIn returns the subdirectories of dir that are nodes' data directories.
func nodesIn(dir string) (nodes []string) {
	names, err := osfile.Match(dir, "*")
	if err != nil {
		return nil // the list is only a hint in another error
	}
	for _, name := range names {
		if IsNode(name) {
			nodes = append(nodes, name)
		}
	}
	return nodes
}

// Write atomically writes the configuration to the directory's node.json.
func (c *Config) Write(dir string) error {
	if err := CheckProgram(c.IsPractice()); err != nil {
		return err
	}
	c.Format = configFormat
	if c.Province != nil {
		_, c.Organisation, _ = strings.Cut(c.Province.Code, "/")
	}
	b, err := json.MarshalIndent(c, "", "  ")
	if err != nil {
		return err
	}
	return atomicfile.WriteFile(filepath.Join(dir, FileConfig), append(b, '\n'))
}

// Keys are a device's own keys.
type Keys = identity.Keys

// Enrol makes a directory a node: it writes the configuration, the device's keys sealed
// with the store's, its own certificate and its peers'. The directory must already have
// its key file (keyring.Create).
func Enrol(dir string, c *Config, k Keys, store keyring.Keys, own []byte, peers ...[]byte) error {
	files := map[string][]byte{FileCertificate: own}
	for i, cert := range peers {
		files[CertificateFile(i)] = cert
	}
	if err := WriteKeys(dir, k, store); err != nil {
		return err
	}
	for name, b := range files {
		if err := atomicfile.WriteFile(filepath.Join(dir, name), b); err != nil {
			return fmt.Errorf("enrol: %w", err)
		}
	}
	return c.Write(dir) // last: with it the directory is a node
}

// WriteKeys writes a device's keys, sealed with the store's.
func WriteKeys(dir string, k Keys, store keyring.Keys) error {
	for name, key := range KeyFiles(k) {
		sealed, err := SealKey(store, name, key)
		if err == nil {
			err = atomicfile.WriteFile(filepath.Join(dir, name), sealed)
		}
		if err != nil {
			return fmt.Errorf("write the device's keys: %w", err)
		}
	}
	return nil
}

// CertificateFile returns the path of another machine's certificate number i, relative to the data directory.
func CertificateFile(i int) string {
	return filepath.Join(DirCertificates, fmt.Sprintf("%02d.cose", i))
}

// Introduce adds other machines' certificates to the data directory of a node that isn't running.
func Introduce(dir string, certs ...[]byte) error {
	known, err := osfile.Match(filepath.Join(dir, DirCertificates), AllCertificates)
	for i, cert := range certs {
		if err == nil {
			err = atomicfile.WriteFile(filepath.Join(dir, CertificateFile(len(known)+i)), cert)
		}
	}
	return err
}
