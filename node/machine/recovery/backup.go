package recovery

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
)

// BackupOrder is a request to add a backup to a set.
type BackupOrder struct {
	To         string   `json:"to"`         // directory of the set of backups
	Recipients []string `json:"recipients"` // recovery keys (age1...) to add to the set's
	Keep       int      `json:"keep"`       // how many of the newest backups to keep; 0 keeps all
	Program    string   `json:"program"`    // version of the requesting program
}

// BackupReport is the result of a backup.
type BackupReport struct {
	backup.Report
	To         string    `json:"to"`
	Recipients []string  `json:"recipients"` // all recovery keys that open the set
	Expired    int       `json:"expired"`    // parts that were removed with old backups
	LeftOut    []Finding `json:"left_out"`   // lost or unreadable: records, attachments or the office's key
	// Carried are the attachments that have vanished from this machine, and were taken from an older backup.
	Carried []Finding `json:"carried,omitempty"`
}

// Backup adds a backup of the node to a set. The node may go on working: the backup shows
// the moment at which it began. Older backups are removed only if it lacks nothing and has been read back.
func (n *Node) Backup(ctx context.Context, o BackupOrder) (r BackupReport, err error) {
	keys := n.Ring.Keys()
	set, err := backup.Writable(o.To, keys, o.Recipients, n.Rand)
	if err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, set.Close()) }()
	attached, err := n.attachmentsToBackUp(ctx, set, &r)
	if err != nil {
		return r, fmt.Errorf("back up: %w", err)
	}
	if err := n.copyKeyFile(o.To); err != nil {
		return r, err
	}
	files, err := n.files()
	if err != nil {
		return r, err
	}
	if len(attached) > 0 {
		files = append(append(files, attached...), backup.Separator())
	}
	about := backup.About{
		MadeMS: n.Now().UnixMilli(), Program: o.Program, Device: n.Self.Claims.Device,
		StoreID: keys.StoreID, StoreFormat: store.Format, Certificate: n.Self.Certificate, Sign: n.Self.Sign,
	}
	mark := func(tx *store.Tx) error { return tx.MarkBackup(set.ID(), about.MadeMS) }
	// on a full disk, back up without the mark
	if err := n.Store.Update(mark); err != nil && node.CodeOf(err) != node.ReadOnly {
		return r, err
	}
	for _, lacks := range n.Self.Lacking {
		r.LeftOut = append(r.LeftOut, ofFile(lacks))
	}
	r.To, r.Recipients = o.To, set.Recipients()
	if r.Report, err = set.Add(ctx, about, n.throttled(ctx, backup.Node(files, n.export(&r)))); err != nil {
		return r, err
	}
	if err := readBack(ctx, set, r.Number, n.rester(ctx)); err != nil {
		return r, err
	}
	if o.Keep > 0 && n.Clock.Or(n.Now).Doubted() {
		n.Log.Warn("no old backup is removed while this machine's date is in doubt; run `vungxa clock`")
		return r, nil
	}
	if o.Keep > 0 && len(r.LeftOut) == 0 { // An older backup may be the only one that still has what is damaged.
		r.Expired, err = set.Expire(o.Keep)
	}
	return r, err
}

// restAfter is how many bytes a backup handles between two rests.
const restAfter = 4 << 20

// rester returns a function to call with each item of a backup. It throttles by calling n.Rest every restAfter bytes.
func (n *Node) rester(ctx context.Context) func(key, value []byte) error {
	handled := 0
	return func(key, value []byte) error {
		if handled += len(key) + len(value); handled >= restAfter && n.Rest != nil {
			handled = 0
			n.Rest(ctx)
		}
		return nil
	}
}

func (n *Node) throttled(ctx context.Context, items backup.Items) backup.Items {
	rest := n.rester(ctx)
	return func(yield func(key, value []byte) error) error {
		return items(func(key, value []byte) error { return errors.Join(rest(key, value), yield(key, value)) })
	}
}

// ReadBack reads a whole backup as a restore would, and returns an error if any of it is missing or damaged.
func ReadBack(ctx context.Context, set *backup.Set, number uint64) error {
	return readBack(ctx, set, number, func(_, _ []byte) error { return nil })
}

func readBack(ctx context.Context, set *backup.Set, number uint64, each func(key, value []byte) error) error {
	manifest, err := set.Manifest(number)
	if err == nil {
		err = set.Items(ctx, manifest, each)
	}
	if err != nil && ctx.Err() == nil {
		return node.Errorf(node.Damaged,
			"Bản sao lưu vừa ghi không đọc lại được; có lẽ ổ đĩa hoặc USB đã hỏng. Hãy dùng ổ khác. %w",
			"the backup can't be read back; the disk or USB drive may be failing, so use another one: %w", err)
	}
	return err
}

// copyKeyFile puts a protected node's key file beside its backups, so that whatever opens the node also opens them.
func (n *Node) copyKeyFile(to string) error {
	slots, err := keyring.Read(n.Dir)
	if !n.Self.Config.Protected || slots.Has(keyring.Beside) {
		return nil
	}
	if err == nil {
		err = keyring.Copy(n.Dir, to)
	}
	if err != nil {
		return fmt.Errorf("back up the key file: %w", err)
	}
	return nil
}

// Names of the files that a backup holds besides the store. Keys are in PKCS #8: the backup encrypts them, and the
// restored node encrypts them again with its own key.
const (
	backupSealKey  = "seal-key"
	backupPeerKey  = "peer-key"
	backupNoiseKey = "noise-key" // this and the next only if the certificate names them
	backupHPKEKey  = "hpke-key"

	backupNoiseBefore = "noise-key-before" // the previous key, if there was one
	backupOfficeKey   = "office-key"       // only on the machine that founded the office
)

// files returns the files that make a directory this node.
func (n *Node) files() (files []backup.File, err error) {
	for file, key := range datadir.KeyFiles(n.Self.Keys) {
		der, err := x509.MarshalPKCS8PrivateKey(key)
		if err != nil {
			return nil, err
		}
		files = append(files, backup.Bytes(strings.TrimSuffix(file, ".sealed"), der))
	}
	names, err := osfile.Match(filepath.Join(n.Dir, datadir.DirCertificates), datadir.AllCertificates)
	if err != nil {
		return nil, err
	}
	names = append(names, filepath.Join(n.Dir, datadir.FileConfig), filepath.Join(n.Dir, datadir.FileCertificate))
	for _, name := range datadir.ProvinceKeyFiles(n.Dir) {
		names = append(names, filepath.Join(n.Dir, name))
	}
	for _, name := range names {
		b, err := os.ReadFile(name)
		if err != nil {
			return nil, fmt.Errorf("back up: %w", err)
		}
		relative, err := filepath.Rel(n.Dir, name)
		if err != nil {
			return nil, err
		}
		files = append(files, backup.Bytes(filepath.ToSlash(relative), b))
	}
	return files, nil
}
