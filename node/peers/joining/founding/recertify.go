package founding

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

// Machine names a machine of an office by its data directory.
type Machine struct {
	Dir  string
	Name string
	Role identity.Role
}

// openedMachine is a machine with the contents of its directory.
type openedMachine struct {
	Machine
	config      *datadir.Config
	storeKeys   keyring.Keys
	keys        datadir.Keys
	certificate []byte
}

// Recertify gives an office that has lost its authority key a new one, which the founder's machine keeps. The machines
// keep their own keys, and therefore their identities and their logs. secrets open their key files.
//
// It does nothing if the office has its key. After a crash it starts again from the beginning.
func Recertify(founder Machine, others []Machine, rand io.Reader, secrets []keyring.Secret) error {
	var all []*openedMachine
	// The founder is written last, so an office that has its key has finished.
	for _, m := range append(slices.Clone(others), founder) {
		config, err := datadir.ReadConfig(m.Dir)
		if err != nil {
			return err
		}
		all = append(all, &openedMachine{Machine: m, config: config})
	}
	keeper := all[len(all)-1]
	differs := func(m *openedMachine) bool { return m.config.Authority != keeper.config.Authority }
	if datadir.IsThere(founder.Dir, datadir.FileOfficeKey) && !slices.ContainsFunc(all, differs) {
		return nil
	}
	key, err := identity.NewKey(rand)
	if err != nil {
		return err
	}
	office := OfficeKey{Key: key, Commune: *keeper.config.Commune}
	for _, m := range all {
		if err := m.certify(office, rand, secrets); err != nil {
			return err
		}
	}
	keeper.keys.Office = key
	selfSigned, err := office.SelfSign(rand)
	if err != nil {
		return err
	}
	for _, m := range all {
		var known [][]byte
		if m == keeper {
			known = append(known, selfSigned)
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

// certify reads the machine's keys, and issues its new certificate.
func (m *openedMachine) certify(office OfficeKey, rand io.Reader, secrets []keyring.Secret) error {
	ring, err := keyring.Open(m.Dir, rand, secrets...)
	if err != nil {
		return err
	}
	m.storeKeys = ring.Keys()
	if m.keys, err = datadir.KeysThere(m.Dir, m.storeKeys); err != nil {
		return err
	}
	m.certificate, err = office.Certify(m.keys, m.Name, m.Role, rand)
	return err
}

// write replaces the machine's certificate, and those that it knows of others.
func (m *openedMachine) write(office OfficeKey, known [][]byte) error {
	m.config.Authority = office.Authority()
	if err := os.RemoveAll(filepath.Join(m.Dir, datadir.DirCertificates)); err != nil {
		return fmt.Errorf("remove the old certificates: %w", err)
	}
	return datadir.Enrol(m.Dir, m.config, m.keys, m.storeKeys, m.certificate, known...)
}
