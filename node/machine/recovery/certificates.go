package recovery

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/store"
)

func ofFile(b datadir.BadFile) Finding {
	if b.Name == datadir.FileOfficeKey {
		return Finding{Part: "certificates", Kind: "damaged", Place: b.Name, Do: certificateDo, What: node.Text{
			VI: "Khóa của văn phòng mất hoặc hỏng: mọi việc vẫn chạy, nhưng không thêm được máy mới.", EN: "The office's key is missing or damaged: everything goes on working, but no further machine can join.",
		}}
	}
	return Finding{Part: "certificates", Kind: "damaged", Place: b.Name, Do: certificateDo, What: node.Text{
		VI: "Chứng thư này mất hoặc hỏng nên không được tin.", EN: "This certificate is missing or damaged, so it isn't trusted.",
	}}
}

var certificateDo = node.Text{
	VI: "Dừng nút rồi chạy `vungxa repair --from BẢN_SAO_LƯU`, hoặc chép lại tệp từ nơi đã cấp vào chỗ của nó (của máy khác: thư mục certificates).",
	EN: "Stop the node and run `vungxa repair --from BACKUP`, or copy the file again from whoever issued it (another device's belongs in the directory certificates).",
}

// verifyCertificates reports damaged certificates, and missing ones for the devices that this node calls or whose
// entries it holds. Without a device's certificate, its seals can't be verified.
func (n *Node) verifyCertificates(count func(Finding)) error {
	now, err := datadir.ReadPublic(n.Dir) // reread, since a running node's files may have changed
	if finding := Unopened(err); finding != nil {
		count(*finding)
		return nil
	}
	if err == nil {
		err = datadir.AddStored(n.Store, now.Directory)
	}
	if err != nil {
		return err
	}
	if _, err := now.ReadOffice(n.Dir, n.Ring.Keys()); err != nil {
		return err
	}
	for _, bad := range append(now.Bad, now.Lacking...) {
		count(ofFile(bad))
	}
	wanted, err := named(n.Self.Config)
	if err != nil {
		return err
	}
	err = n.Store.View(func(tx *store.Tx) error {
		return tx.Logs(func(l store.Log) error {
			wanted[l.ID.Device] = true
			return nil
		})
	})
	if node.CodeOf(err) == node.Damaged {
		err = nil // the store's list of damage has it
	}
	for _, device := range slices.SortedFunc(maps.Keys(wanted), func(a, b crdt.Device) int {
		return slices.Compare(a[:], b[:])
	}) {
		if _, known := now.Directory.ByDevice(device); !known {
			count(Finding{Part: "certificates", Kind: "missing", Place: device.String(), Do: certificateDo, What: node.Text{
				VI: "Không có chứng thư của máy này, nên không kết nối được với nó và không kiểm được chữ ký niêm phong của nó.",
				EN: "There is no certificate for this device, so no connection to it opens " +
					"and its seals can't be checked.",
			}})
		}
	}
	return err
}

// named returns the devices that node.json names.
func named(c *datadir.Config) (map[crdt.Device]bool, error) {
	all := map[crdt.Device]bool{}
	for _, p := range c.Peers {
		device, err := crdt.ParseDevice(p.Device)
		if err != nil {
			return nil, err
		}
		all[device] = true
	}
	return all, nil
}

// MendCertificates restores damaged or missing certificates from a backup. Call it before opening anything that needs
// them. Those that it can't restore are reported by the code that needs them.
func (n *Node) MendCertificates(ctx context.Context, o RepairOrder) (mended []string, err error) {
	isSet, _, err := kindOf(o.From)
	if err != nil || !isSet || n.certificatesWhole() {
		return nil, err
	}
	config, err := datadir.ReadConfig(n.Dir)
	if err != nil {
		return nil, err
	}
	set, manifest, err := n.openSet(o)
	if err != nil {
		return nil, err
	}
	files := nodeFiles{}
	err = set.FilesFrom(ctx, manifest, afterAttachments, func(name string, offset uint64, piece []byte) error {
		if name != datadir.FileCertificate && name != backupOfficeKey && path.Dir(name) != datadir.DirCertificates {
			return nil
		}
		return files.piece(name, offset, piece)
	})
	if err == nil {
		mended, err = n.mendOffice(config, files)
	}
	directory, wrong := files.directory(config.Authority)
	err = errors.Join(err, wrong)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if err != nil {
			break
		}
		at := filepath.Join(n.Dir, filepath.FromSlash(name))
		current, readErr := os.ReadFile(at)
		if readErr != nil && !errors.Is(readErr, fs.ErrNotExist) {
			err = readErr
			break
		}
		if directory.Learn(current) == nil || directory.Learn(files[name]) != nil { // or damaged when it was backed up
			continue
		}
		err = atomicfile.WriteFile(at, files[name])
		mended = append(mended, name)
	}
	return mended, errors.Join(err, set.Close())
}

// mendOffice restores the office's key if it belongs on this machine and can't be read. It removes the key from files.
func (n *Node) mendOffice(config *datadir.Config, files nodeFiles) (mended []string, err error) {
	der, has := files[backupOfficeKey]
	delete(files, backupOfficeKey)
	s := &datadir.Self{Config: config, Founded: true}
	if _, err := s.ReadOffice(n.Dir, n.Ring.Keys()); err != nil || !has || len(s.Lacking) == 0 {
		return nil, err
	}
	key, err := datadir.ParseKey[ed25519.PrivateKey](der)
	if err != nil {
		return nil, fmt.Errorf("the office's key in the backup: %w", err)
	}
	b, err := datadir.SealKey(n.Ring.Keys(), datadir.FileOfficeKey, key)
	if err == nil {
		err = atomicfile.WriteFile(filepath.Join(n.Dir, datadir.FileOfficeKey), b)
	}
	return []string{datadir.FileOfficeKey}, err
}

// certificatesWhole reports whether no certificate needs to be restored.
func (n *Node) certificatesWhole() bool {
	s, err := datadir.ReadPublic(n.Dir)
	if err != nil || len(s.Bad) > 0 {
		return false
	}
	if _, err := s.ReadOffice(n.Dir, n.Ring.Keys()); err != nil || len(s.Lacking) > 0 {
		return false
	}
	peers, err := named(s.Config)
	for device := range peers {
		if _, known := s.Directory.ByDevice(device); !known {
			return false
		}
	}
	return err == nil
}
