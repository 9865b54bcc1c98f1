package recovery

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/attachrefs"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/sealed"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/hub"
)

// A key rotation writes all encrypted data again in a sibling directory, and then moves that into place:
//
//	the key file holds both keys -> next/ is made -> next/whole is written
//	-> each of next/ takes its place -> the key file holds the new key -> next/ goes
//
// next/whole is the commit point, since it is encrypted with the new key. A crash before it leaves the node as it
// was, and the next start abandons the rotation. After it, the next start finishes the rotation.
const (
	dirNext      = "next"
	fileWhole    = "whole"
	purposeWhole = "rotation: next is whole"
)

// underTheKey lists the files and directories of a node that the data key encrypts.
var underTheKey = []string{datadir.DirStore, datadir.DirAttachments, datadir.DirRaft, datadir.FileSealKey, datadir.FilePeerKey, datadir.FileNoiseKey, datadir.FileNoiseBefore, datadir.FileHPKEKey, datadir.FileOfficeKey}

// Rotate changes the data key of a node that isn't running, and re-encrypts its data. The key slots that n.Secrets open
// stay; drop allows removing the others. Meanwhile the disk needs room for a second copy of the node. started is called
// once nothing prevents the change.
func (n *Node) Rotate(ctx context.Context, drop bool, started func()) (p keyring.Protection, err error) {
	if err := n.mayDrop(drop); err != nil {
		return p, err
	}
	return n.rotate(ctx, n.Ring.Begin, started)
}

// RotateProtected is like [Node.Rotate], but drops every slot that no secret opens, and those whose key lies beside the
// data.
func (n *Node) RotateProtected(ctx context.Context) error {
	_, err := n.rotate(ctx, n.Ring.BeginProtected, func() {})
	return err
}

func (n *Node) rotate(
	ctx context.Context, begin func(...keyring.Secret) ([]int, error), started func(),
) (p keyring.Protection, err error) {
	for _, lacks := range n.Self.Lacking {
		return p, lacks // it would be unreadable under the new key, whatever is wrong with it
	}
	started()
	if _, err := begin(n.Secrets...); err != nil {
		return p, err
	}
	old, next, _ := n.Ring.Rotating()
	if err := n.makeNext(ctx, old, next); err != nil {
		return p, errors.Join(err, n.giveUp())
	}
	if err := n.writeWhole(next); err != nil {
		return p, err // the next start checks whether it was written
	}
	err = n.finishRotation()
	return n.Ring.Protection(), err
}

// mayDrop refuses a rotation that would remove key slots, unless drop allows that.
func (n *Node) mayDrop(drop bool) error {
	lacking, err := n.Ring.Lacking(n.Secrets...)
	if err != nil || len(lacking) == 0 || drop {
		return err
	}
	return node.Errorf(node.Conflict,
		"Các cách mở số %s không dùng bí mật nào đã đưa, nên sẽ mất khi đổi khóa dữ liệu. Hãy đưa thêm mật khẩu hoặc khóa của chúng, hoặc chạy lại với --drop.",
		"none of the secrets given opens the slots %s, so a change of the data key would drop them; give their passwords or keys too, or run again with --drop", listed(lacking))
}

func listed(numbers []int) string {
	words := make([]string, len(numbers))
	for i, n := range numbers {
		words[i] = strconv.Itoa(n)
	}
	return strings.Join(words, ", ")
}

// SettleRotation finishes or abandons a key rotation that was interrupted.
func (n *Node) SettleRotation() error {
	_, next, rotating := n.Ring.Rotating()
	_, err := os.Stat(filepath.Join(n.Dir, dirNext, fileWhole))
	whole := err == nil
	switch {
	case rotating && whole && n.isWhole(next):
		n.Log.Warn("finishing a change of the data key")
		return n.finishRotation()
	case rotating:
		n.Log.Warn("abandoning an unfinished change of the data key")
		return n.giveUp()
	case n.Ring.Protection().Rotating && whole:
		return node.Errorf(node.Unauthenticated,
			"Khóa dữ liệu đã đổi, và cách mở này không có khóa mới. Hãy mở bằng một cách được giữ lại.",
			"the data key was changed, and this slot doesn't have the new one; open with a slot that does")
	case !n.Ring.Protection().Rotating:
		return n.removeNext()
	case n.Ring.Protection().Has(keyring.Beside):
		// Protecting the node was interrupted. It goes on as it was, without anyone having to type a password.
		n.Log.Warn("abandoning an unfinished change of the data key")
		return errors.Join(n.removeNext(), n.Ring.Abandon())
	}
	return nil
}

func (n *Node) isWhole(next keyring.Keys) bool {
	b, err := os.ReadFile(filepath.Join(n.Dir, dirNext, fileWhole))
	if err == nil {
		_, err = sealed.Open(next, purposeWhole, b)
	}
	return err == nil
}

func (n *Node) writeWhole(next keyring.Keys) error {
	b, err := sealed.Seal(next, purposeWhole, nil)
	if err != nil {
		return err
	}
	return atomicfile.WriteFile(filepath.Join(n.Dir, dirNext, fileWhole), b)
}

func (n *Node) giveUp() error {
	return errors.Join(n.removeNext(), n.Ring.Settle(false))
}

func (n *Node) removeNext() error {
	return os.RemoveAll(filepath.Join(n.Dir, dirNext))
}

// makeNext writes a copy of all encrypted data under the new key.
func (n *Node) makeNext(ctx context.Context, old, next keyring.Keys) error {
	n.OnRotation("before next")
	if err := n.removeNext(); err != nil {
		return err
	}
	at := filepath.Join(n.Dir, dirNext)
	if err := os.Mkdir(at, 0o700); err != nil {
		return fmt.Errorf("change the data key: %w", err)
	}
	for name, key := range datadir.KeyFiles(n.Self.Keys) {
		b, err := datadir.SealKey(next, name, key)
		if err == nil {
			err = atomicfile.WriteFile(filepath.Join(at, name), b)
		}
		if err != nil {
			return fmt.Errorf("change the data key: %w", err)
		}
	}
	n.OnRotation("keys")
	if err := n.copyStore(ctx, old, next); err != nil {
		return fmt.Errorf("change the data key: %w", err)
	}
	n.OnRotation("store")
	if err := n.copyAttachments(ctx, old, next); err != nil {
		return fmt.Errorf("change the data key: %w", err)
	}
	err := hub.Reseal(filepath.Join(n.Dir, datadir.DirRaft), filepath.Join(at, datadir.DirRaft), datadir.RaftSealer{Keys: old}, datadir.RaftSealer{Keys: next}, n.Log)
	if err != nil {
		return fmt.Errorf("change the data key: %w", err)
	}
	n.OnRotation("raft")
	return atomicfile.SyncDir(at)
}

func (n *Node) copyStore(ctx context.Context, old, next keyring.Keys) (err error) {
	if err := datadir.MayMake(n.Dir); err != nil {
		return err
	}
	if _, err := os.Stat(filepath.Join(n.Dir, datadir.DirStore)); errors.Is(err, fs.ErrNotExist) {
		return nil // a node that has never run
	}
	open := func(dir string, keys keyring.Keys) (*store.Store, error) {
		return store.Open(dir, store.Options{Log: n.Log, Keys: keys, Now: n.Now})
	}
	from, err := open(filepath.Join(n.Dir, datadir.DirStore), old)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, from.Close()) }()
	if err := errors.Join(wholeStore(from), n.nothingAside()); err != nil {
		return err
	}
	if err := n.removeLostFiles(ctx, from, old); err != nil {
		return err
	}
	to, err := open(filepath.Join(n.Dir, dirNext, datadir.DirStore), next)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, to.Close()) }()
	return to.CopyAll(ctx, from)
}

// wholeStore refuses a store that is damaged or whose own logs have lost entries. A copy wouldn't carry that knowledge,
// so the device would continue under its old incarnation and fork its logs.
func wholeStore(s *store.Store) error {
	r := s.Recovered()
	if len(s.Damage()) == 0 && r.Commits == 0 && len(r.Behind) == 0 && !r.Unknown {
		return nil
	}
	return node.Errorf(node.Damaged,
		"Kho dữ liệu có chỗ hỏng hoặc thiếu phần mới nhất, nên chưa đổi được khóa dữ liệu. Khóa cũ vẫn dùng được. Hãy xem `vungxa verify`, chạy `vungxa repair`, rồi đổi khóa lại.",
		"the store is damaged or lacks its latest data, so its data key wasn't changed; the old key stays. See `vungxa verify`, run `vungxa repair`, and change the key again")
}

// nothingAside refuses a rotation while stores that were set aside (store.was-N) exist. The new key wouldn't open them,
// and anyone with the old key could still read them.
func (n *Node) nothingAside() error {
	aside, err := osfile.Match(n.Dir, datadir.DirStore+".was-*")
	if err != nil || len(aside) == 0 {
		return err
	}
	return node.Errorf(node.Conflict,
		"Các kho cũ %v còn nằm dưới khóa dữ liệu cũ: khóa mới không mở được chúng, còn ai có khóa cũ thì vẫn đọc được. Khi không cần nữa, hãy xóa chúng rồi đổi khóa lại.",
		"the old stores %v are encrypted with the old data key: the new one wouldn't open them, and whoever has the old one could still read them; when you no longer need them, delete them and change the key again", aside)
}

// removeScratch removes the temporary stores that unfinished work has left under the old key.
func (n *Node) removeScratch() error {
	var errs []error
	for _, suffix := range []string{".next", ".salvage"} {
		errs = append(errs, os.RemoveAll(filepath.Join(n.Dir, datadir.DirStore+suffix)))
	}
	return errors.Join(errs...)
}

// removeLostFiles removes the damaged attachments whose loss needs no more attention. They can't be encrypted again,
// and would stop every rotation. Any other damaged one still does, since the new key doesn't open the backups that may
// have it.
func (n *Node) removeLostFiles(ctx context.Context, s *store.Store, keys keyring.Keys) error {
	files, err := attach.OpenStore(filepath.Join(n.Dir, datadir.DirAttachments), attach.Options{Keys: keys})
	if err != nil {
		return err
	}
	if err := files.RereadDamaged(ctx); err != nil {
		return err
	}
	losses, err := (&attachrefs.Index{Store: s}).Losses(ctx, files.Has)
	for _, loss := range losses {
		isAwaited := func(l attachrefs.Loss) bool { return l.Hash == loss.Hash && l.Open() } // A server has several scopes.
		if files.IsDamaged(loss.Hash) && !slices.ContainsFunc(losses, isAwaited) && isCorrupt(files, loss.Hash) {
			err = errors.Join(err, files.Erase(loss.Hash))
		}
	}
	return err
}

// isCorrupt tells a file whose bytes are wrong from one that only can't be read now, which may still be sound.
func isCorrupt(files *attach.Store, h attach.Hash) bool {
	f, err := files.Open(h)
	if err == nil {
		err = f.Close()
	}
	return node.CodeOf(err) == node.Damaged
}

// copyAttachments re-encrypts the attachments, if the node has any.
func (n *Node) copyAttachments(ctx context.Context, old, next keyring.Keys) error {
	at := filepath.Join(n.Dir, datadir.DirAttachments)
	if _, err := os.Stat(at); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	from, err := attach.OpenStore(at, attach.Options{Keys: old})
	if err != nil {
		return err
	}
	to, err := attach.OpenStore(filepath.Join(n.Dir, dirNext, datadir.DirAttachments), attach.Options{Keys: next})
	if err != nil {
		return err
	}
	if err = to.CopyAll(ctx, from); node.CodeOf(err) == node.Damaged {
		return node.Errorf(node.Damaged,
			"Có tệp đính kèm bị hỏng, nên chưa đổi được khóa dữ liệu. Khóa cũ vẫn dùng được. "+
				"Hãy chạy `vungxa verify`, mở chương trình để lấy lại tệp hoặc chấp nhận đã mất, rồi làm lại: %w",
			"an attachment is damaged, so the data key wasn't changed; the old key stays. Run `vungxa verify`, "+
				"start the program to get the file back or accept its loss, and try again: %w", err)
	}
	return err
}

// finishRotation moves the contents of next/ into place. Each step may be repeated.
func (n *Node) finishRotation() error {
	for _, name := range underTheKey {
		n.OnRotation("placing " + name)
		made, place := filepath.Join(n.Dir, dirNext, name), filepath.Join(n.Dir, name)
		if _, err := os.Stat(made); errors.Is(err, fs.ErrNotExist) {
			continue // in its place already, or this node has none
		}
		if err := os.RemoveAll(place); err != nil {
			return fmt.Errorf("change the data key: %w", err)
		}
		n.OnRotation("between " + name)
		if err := osfile.Rename(made, place); err != nil {
			return fmt.Errorf("change the data key: %w", err)
		}
	}
	if err := errors.Join(n.removeScratch(), atomicfile.SyncDir(n.Dir)); err != nil {
		return err
	}
	n.OnRotation("placed")
	if err := n.Ring.Settle(true); err != nil {
		return err
	}
	n.OnRotation("settled")
	return n.removeNext()
}
