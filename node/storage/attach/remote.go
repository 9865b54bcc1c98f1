package attach

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"time"
)

// Remote is a second place for attachments, such as a province's object store. The directory then has only those that
// haven't moved there yet, and copies of those that were recently read.
type Remote interface {
	// Holds reports whether the attachment is known to be there. It doesn't use the network.
	Holds(Hash) (bool, error)
	// Fetch calls keep with the attachment's content. It returns node.NotFound for one that isn't there.
	Fetch(h Hash, keep func(io.Reader) error) error
}

// SetRemote makes the store read through to a second place. Call it before the store is used.
func (s *Store) SetRemote(r Remote) { s.remote = r }

// Has reports whether a whole attachment is in the directory or at the remote. It doesn't read it.
func (s *Store) Has(h Hash) (bool, error) {
	here, err := s.HasLocal(h)
	if err != nil || here || s.remote == nil {
		return here, err
	}
	return s.remote.Holds(h)
}

// fetch copies an attachment from the remote into the directory.
func (s *Store) fetch(h Hash) error {
	err := s.remote.Fetch(h, func(content io.Reader) error {
		_, _, err := s.receive(context.Background(), content, func(got Hash) error {
			if got != h {
				return errOther
			}
			return nil
		})
		return err
	})
	if err != nil {
		return err
	}
	held, err := s.remote.Holds(h)
	if err == nil && !held { // It was erased meanwhile.
		err = s.Evict(h)
	}
	return err
}

// Usage counts the attachments in the directory, and their bytes on the disk.
func (s *Store) Usage(ctx context.Context) (files int, bytes int64, err error) {
	err = s.walk(ctx, func(_ string, _ name, size int64) error {
		files, bytes = files+1, bytes+size
		return nil
	}, func(string) {})
	return files, bytes, err
}

// Evict removes the directory's copy of an attachment that the remote holds.
func (s *Store) Evict(h Hash) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.remove(s.name(h))
}

// EachBefore calls f with each sound attachment in the directory that was written before a time.
func (s *Store) EachBefore(ctx context.Context, before time.Time, f func(Hash) error) error {
	return s.walk(ctx, func(path string, n name, _ int64) error {
		info, err := os.Lstat(path)
		if errors.Is(err, fs.ErrNotExist) || err == nil && !info.ModTime().Before(before) {
			return nil
		} else if err != nil {
			return err
		}
		h, err := s.readNamed(path, n)
		if err != nil {
			return nil // It was just removed, or it is damaged, which Verify reports.
		}
		return f(h)
	}, func(string) {})
}
