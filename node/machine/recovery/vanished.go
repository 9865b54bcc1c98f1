package recovery

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"io"
	"maps"
	"slices"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/drivefs"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/attachrefs"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/sync/identity"
)

// attachmentsToBackUp returns the node's attachments, with the set's own copies of those that have vanished or are
// damaged. It adds to the report what it carries forward and what it leaves out.
func (n *Node) attachmentsToBackUp(ctx context.Context, set *backup.Set, r *BackupReport) ([]backup.File, error) {
	files := map[attach.Hash]backup.File{}
	add := func(h attach.Hash) error {
		files[h] = storedFile(n.Attached, h)
		return nil
	}
	err := n.Attached.Each(ctx, add, func(attach.Finding) {}) // The search below finds a damaged one as a loss.
	if err != nil {
		return nil, err
	}
	index, sources := n.attachmentIndex(), map[attach.Hash]*backup.Manifest{}
	search := attachrefs.LossSearch{
		Damaged: n.Attached.IsDamaged,
		Has: func(h attach.Hash) (bool, error) {
			if _, added := files[h]; added {
				return true, nil
			}
			if here, err := n.Attached.HasLocal(h); err != nil {
				return false, err
			} else if here { // It has come since the directory was read.
				return true, add(h)
			}
			return n.Attached.Has(h)
		},
		BackedUp: func(absent []attach.Hash) (map[attach.Hash]bool, error) {
			found := map[attach.Hash]bool{}
			return found, FindCopies(ctx, set, absent, func(h attach.Hash, m *backup.Manifest, _ []byte) error {
				found[h], sources[h] = true, m
				return nil
			})
		},
	}
	if n.Self.Claims.Role != identity.RoleHub {
		search.Author = &n.Self.Claims.Device
	}
	losses, err := index.FindLosses(ctx, search)
	if node.CodeOf(err) == node.Damaged {
		r.LeftOut, err = append(r.LeftOut, attachedUnknown), nil
	}
	reported := map[attach.Hash]bool{}
	for _, loss := range losses {
		h, findings := loss.Hash, &r.LeftOut
		if source := sources[h]; source != nil {
			files[h], findings = carriedFile(ctx, index, set, source, loss), &r.Carried
		}
		if loss.Open() && !reported[h] {
			reported[h] = true
			found := attach.Finding{Kind: attach.Missing, File: n.Attached.FileOf(h)}
			if n.Attached.IsDamaged(h) {
				found.Kind = attach.Damaged
			}
			*findings = append(*findings, ofAttachments(found))
		}
	}
	return slices.Collect(maps.Values(files)), err
}

func (n *Node) attachmentIndex() *attachrefs.Index {
	if n.Engine != nil {
		return n.Engine.AttachmentIndex()
	}
	return &attachrefs.Index{Store: n.Store, Write: &sync.Mutex{}, Tell: func() {}} // The node is stopped.
}

func carriedFile(
	ctx context.Context, index *attachrefs.Index, set *backup.Set, m *backup.Manifest, l attachrefs.Loss,
) backup.File {
	return backup.File{Name: backupAttach + l.Hash.String(), Open: func() (io.ReadCloser, error) {
		content, found, err := readCopy(ctx, set, m, l.Hash)
		if err == nil && found {
			found, err = index.PointsTo([]crdt.Scope{l.Scope}, l.Hash)
		}
		if err == nil && !found {
			err = node.Errorf(node.Unavailable, "Một tệp đính kèm đã bị xóa trong lúc sao lưu. Hãy sao lưu lại.",
				"an attachment was erased during the backup; back up again")
		}
		return io.NopCloser(bytes.NewReader(content)), err
	}}
}

// FindCopies calls found once for each wanted attachment of which a set has a sound copy, with the newest such backup.
// It passes over what it can't read.
func FindCopies(
	ctx context.Context, set *backup.Set, wanted []attach.Hash,
	found func(h attach.Hash, in *backup.Manifest, content []byte) error,
) error {
	numbers, err := set.Manifests()
	if node.CodeOf(err) == node.NotFound {
		return nil // The set is new.
	}
	left := map[attach.Hash]bool{}
	for _, h := range wanted {
		left[h] = true
	}
	for _, number := range slices.Backward(numbers) {
		if len(left) == 0 {
			break
		}
		m, err := set.Manifest(number)
		if errors.Is(err, drivefs.ErrStalled) {
			return err
		} else if err != nil {
			continue // It is damaged, is on a bad sector, or has just expired. Another backup may have the files.
		}
		for h := range left {
			content, sound, err := readCopy(ctx, set, m, h)
			if node.CodeOf(err) == node.Damaged {
				continue
			}
			if err == nil && sound {
				delete(left, h)
				err = found(h, m, content)
			}
			if err != nil {
				return err
			}
		}
	}
	return err
}

func readCopy(
	ctx context.Context, set *backup.Set, m *backup.Manifest, h attach.Hash,
) (content []byte, found bool, err error) {
	wanted, sum, done := backupAttach+h.String(), sha256.New(), errors.New("the search is over")
	err = set.FilesFrom(ctx, m, wanted, func(name string, _ uint64, piece []byte) error {
		if name != wanted {
			return done
		}
		content = append(content, piece...)
		sum.Write(piece) // It never fails.
		if found = attach.Hash(sum.Sum(nil)) == h; found {
			return done
		}
		return nil
	})
	if errors.Is(err, done) {
		err = nil
	}
	return content, found, err
}
