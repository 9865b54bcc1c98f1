package recovery

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"hash"
	"io"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/backup"
)

// backupAttach is the prefix of an attachment's name in a backup. The hash follows it.
const backupAttach = "attachments/"

func storedFile(s *attach.Store, h attach.Hash) backup.File {
	return backup.File{Name: backupAttach + h.String(), Open: func() (io.ReadCloser, error) { return s.Open(h) }}
}

// copyAttachmentsOf copies some attachments from a backup. It reads only from the first of them to the last.
func copyAttachmentsOf(
	ctx context.Context, set *backup.Set, number uint64, to *attach.Store, wanted map[attach.Hash]bool,
) error {
	manifest, err := set.Manifest(number)
	if err != nil {
		return err
	}
	var names []string
	for h := range wanted {
		names = append(names, backupAttach+h.String())
	}
	last := slices.Max(names)
	sink := &attachSink{ctx: ctx, store: to, wants: func(h attach.Hash) bool { return wanted[h] }}
	pastLast := errors.New("past the last attachment")
	err = set.FilesFrom(ctx, manifest, slices.Min(names), func(name string, offset uint64, piece []byte) error {
		if name > last {
			return pastLast
		}
		return sink.piece(name, offset, piece)
	})
	if ended := sink.end(); err == nil || errors.Is(err, pastLast) {
		return ended
	}
	return err
}

// attachSink writes a backup's attachments, which arrive in pieces, to an attachment store.
type attachSink struct {
	ctx   context.Context
	store *attach.Store
	wants func(attach.Hash) bool // nil means all

	stored int // how many it has written
	gaps   int // how many parts of the backup were unreadable

	skip bool        // the current attachment isn't wanted, or has lost its beginning in a gap
	name string      // of the current attachment; "" between two
	want attach.Hash // by that name
	sum  hash.Hash   // of its pieces so far
	at   uint64      // the offset of the next piece
	pipe *io.PipeWriter
	done chan error
}

// piece writes one piece. An attachment ends when the next begins, or when end is called.
func (a *attachSink) piece(name string, offset uint64, piece []byte) (err error) {
	if name != a.name {
		if err := a.end(); err != nil {
			return err
		}
		if err := a.begin(name, offset); err != nil {
			return err
		}
	}
	if a.skip {
		return nil
	}
	if offset != a.at {
		return fmt.Errorf("the attachment %s of the backup lacks a piece", name)
	}
	a.at += uint64(len(piece))
	a.sum.Write(piece) // It never fails.
	if _, err := a.pipe.Write(piece); err != nil {
		return fmt.Errorf("restore an attachment: %w", errors.Join(err, a.end()))
	}
	return nil
}

func (a *attachSink) begin(name string, offset uint64) error {
	want, ok := attach.ParseHash(strings.TrimPrefix(name, backupAttach))
	if !ok {
		return fmt.Errorf("the backup names an attachment %q", name)
	}
	a.name, a.want, a.sum, a.at = name, want, sha256.New(), 0
	if a.skip = a.wants != nil && !a.wants(want) || a.gaps > 0 && offset > 0; a.skip {
		return nil
	}
	r, w := io.Pipe()
	a.pipe, a.done = w, make(chan error, 1)
	go func() {
		_, _, err := a.store.Put(a.ctx, r)
		a.done <- errors.Join(err, r.CloseWithError(err))
	}()
	return nil
}

var errOtherContent = errors.New("an attachment of the backup has another content than its name says")

// end waits until the attachment is durable. It stores nothing of one that isn't whole.
func (a *attachSink) end() error {
	waits := a.name != "" && !a.skip
	if a.name = ""; !waits {
		return nil
	}
	var cause error
	if attach.Hash(a.sum.Sum(nil)) != a.want {
		cause = errOtherContent
	}
	err := errors.Join(a.pipe.CloseWithError(cause), <-a.done)
	if err == nil {
		a.stored++
	}
	return err
}

// gap drops the attachments that have a piece in an unreadable part of the backup.
func (a *attachSink) gap() error {
	a.gaps++
	if err := a.end(); !errors.Is(err, errOtherContent) {
		return err
	}
	return nil
}
