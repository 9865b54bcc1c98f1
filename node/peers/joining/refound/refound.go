// Package refound founds a new office on a PC, after an office without a province has lost its main machine.
//
// The thief of a main machine has the office's key, and nobody can certify a successor. So the PC makes a new key, and
// stops trusting the old one. It keeps its store, and with it all records, files, officers and history. The new key
// certifies the former machines only as the authors of that history (see [blocklist.AsFormer]). Other PCs that have
// survived join the new office as new machines.
//
// An administrator who is signed in on the PC orders this. If none can sign in, the office's recovery sheet does.
package refound

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/node/peers/blocklist"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

// filePlan holds a plan from the moment at which it counts until all of it is written.
const filePlan = "refounding"

// plan is a machine's new identity.
type plan struct {
	Authority   string   `json:"authority"`
	OfficeKey   []byte   `json:"office_key"` // sealed, as in its own file
	Certificate []byte   `json:"certificate"`
	Others      [][]byte `json:"others"` // the key's own certificate, and then the former machines'
}

// newPlan draws an office's key, and certifies the machine as its main one.
func newPlan(self *datadir.Self, storeKeys keyring.Keys, rand io.Reader) (p plan, err error) {
	office := founding.OfficeKey{Commune: *self.Config.Commune}
	if office.Key, err = identity.NewKey(rand); err != nil {
		return p, err
	}
	p.Authority = office.Authority()
	if p.OfficeKey, err = datadir.SealKey(storeKeys, datadir.FileOfficeKey, office.Key); err != nil {
		return p, err
	}
	own := self.Claims
	own.Role = identity.RoleBox
	if p.Certificate, err = office.Issue(own, rand); err != nil {
		return p, err
	}
	selfSigned, err := office.SelfSign(rand)
	if err != nil {
		return p, err
	}
	p.Others = append(p.Others, selfSigned)
	for _, machine := range self.Directory.All() {
		if machine.Device == own.Device {
			continue
		}
		certificate, err := office.Issue(blocklist.AsFormer(machine), rand)
		if err != nil {
			return p, err
		}
		p.Others = append(p.Others, certificate)
	}
	return p, nil
}

// begin commits a closed node to the plan. After that, its next start finishes it.
func (p plan) begin(dir string) error {
	encoded, err := json.Marshal(p)
	if err != nil {
		return err
	}
	return atomicfile.WriteFile(filepath.Join(dir, filePlan), encoded)
}

// Finish writes the identity that a refounding has planned, if there is one. It can be interrupted and repeated. The
// caller holds the directory's lock.
func Finish(dir string) error {
	encoded, err := os.ReadFile(filepath.Join(dir, filePlan))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	var p plan
	if err == nil {
		err = json.Unmarshal(encoded, &p)
	}
	if err == nil {
		err = p.write(dir)
	}
	if err == nil {
		err = os.Remove(filepath.Join(dir, filePlan))
	}
	if err != nil {
		return fmt.Errorf("finish founding the new office: %w", err)
	}
	return atomicfile.SyncDir(dir)
}

func (p plan) write(dir string) error {
	config, err := datadir.ReadConfig(dir)
	if err != nil {
		return err
	}
	if err := os.RemoveAll(filepath.Join(dir, datadir.DirCertificates)); err != nil {
		return err
	}
	config.Authority, config.Peers = p.Authority, nil
	return errors.Join(
		datadir.Introduce(dir, p.Others...),
		atomicfile.WriteFile(filepath.Join(dir, datadir.FileOfficeKey), p.OfficeKey),
		atomicfile.WriteFile(filepath.Join(dir, datadir.FileCertificate), p.Certificate),
		config.Write(dir),
	)
}
