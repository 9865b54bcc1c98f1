package daemon

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/vungxa/vungxa/node/home"
	"github.com/vungxa/vungxa/node/store/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

// Machine is a machine of an office, by the directory of its node.
type Machine struct {
	Dir  string
	Name string
	Role identity.Role
}

// machine is a machine of the office, with what its directory holds.
type machine struct {
	Machine
	config      *Config
	store       keyring.Keys
	keys        Keys
	certificate []byte
}

// CertifyAnew gives an office that has lost its authority's key a new one, which is kept
// at the founder's machine. The machines must not be running. They keep their own keys,
// and so their names and what they wrote. It does nothing if that is done already, and
// begins again when it is called after a crash.
func CertifyAnew(founder Machine, others []Machine, opts Options) error {
	var all []*machine
	for _, m := range append(slices.Clone(others), founder) { // who has the key is written last: then all is done
		c, err := ReadConfig(m.Dir)
		if err != nil {
			return err
		}
		all = append(all, &machine{Machine: m, config: c})
	}
	first := all[len(all)-1]
	done := func(m *machine) bool { return m.config.Authority == first.config.Authority }
	if home.IsThere(founder.Dir, home.FileOfficeKey) && !slices.ContainsFunc(all, func(m *machine) bool { return !done(m) }) {
		return nil
	}
	key, err := identity.NewKey(opts.Rand)
	if err != nil {
		return err
	}
	office := Office{Key: key, Commune: *first.config.Commune}
	for _, m := range all {
		if err := m.certifyAnew(office, opts); err != nil {
			return err
		}
	}
	first.keys.Office = key
	itself, err := office.certifyItself(opts.Rand)
	if err != nil {
		return err
	}
	for _, m := range all {
		var known [][]byte
		if m == first {
			known = append(known, itself)
		}
		for _, other := range all {
			if other != m {
				known = append(known, other.certificate)
			}
		}
		if err := m.write(office, known); err != nil {
			return err
		}
	}
	return nil
}

func (m *machine) certifyAnew(o Office, opts Options) error {
	ring, err := keyring.Open(m.Dir, opts.Rand, opts.Secrets...)
	if err != nil {
		return err
	}
	m.store = ring.Keys()
	if m.keys, err = home.KeysThere(m.Dir, m.store); err != nil {
		return err
	}
	m.certificate, err = o.Certify(m.keys, m.Name, m.Role, opts.Rand)
	return err
}

func (m *machine) write(o Office, known [][]byte) error {
	m.config.Authority = o.Authority()
	if err := os.RemoveAll(filepath.Join(m.Dir, home.DirCertificates)); err != nil {
		return fmt.Errorf("remove the old certificates: %w", err)
	}
	return Enrol(m.Dir, m.config, m.keys, m.store, m.certificate, known...)
}
