package care

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/attach"
	"github.com/vungxa/vungxa/node/store/backup"
)

// backupAttach is the prefix of an attachment's name in a backup. The hash follows it.
const backupAttach = "attachments/"

// attachments returns a node's attachments as files for a backup. Damaged ones are left out and reported, so that they
// don't prevent the backup.
func attachments(ctx context.Context, s *attach.Store) (files []backup.File, left []Finding, err error) {
	err = s.Each(ctx, func(h attach.Hash) error {
		files = append(files, storedFile(s, h))
		return nil
	}, func(f attach.Finding) { left = append(left, ofAttachments(f)) })
	return files, left, err
}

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

	skip bool   // the current attachment isn't wanted
	name string // of the current attachment; "" between two
	at   uint64 // the offset of the next piece
	pipe *io.PipeWriter
	done chan error
}

// piece writes one piece. An attachment ends when the next begins, or when end is called.
func (a *attachSink) piece(name string, offset uint64, piece []byte) (err error) {
	if name != a.name {
		if err := a.end(); err != nil {
			return err
		}
		if err := a.begin(name); err != nil {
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
	if _, err := a.pipe.Write(piece); err != nil {
		return fmt.Errorf("restore an attachment: %w", errors.Join(err, a.end()))
	}
	return nil
}

func (a *attachSink) begin(name string) (err error) {
	var want attach.Hash
	b, err := hex.DecodeString(strings.TrimPrefix(name, backupAttach))
	if err != nil || len(b) != len(want) {
		return fmt.Errorf("the backup names an attachment %q", name)
	}
	copy(want[:], b)
	a.name, a.at, a.skip = name, 0, a.wants != nil && !a.wants(want)
	if a.skip {
		return nil
	}
	r, w := io.Pipe()
	a.pipe, a.done = w, make(chan error, 1)
	go func() {
		h, _, err := a.store.Put(a.ctx, r)
		if err == nil && h != want {
			err = fmt.Errorf("the attachment %s of the backup has another content than its name says", name)
		}
		a.done <- errors.Join(err, r.CloseWithError(err))
	}()
	return nil
}

// end waits until the attachment is durable.
func (a *attachSink) end() error {
	waits := a.name != "" && !a.skip
	if a.name = ""; !waits {
		return nil
	}
	return errors.Join(a.pipe.Close(), <-a.done)
}
