package hub

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"os"

	"github.com/hashicorp/raft"

	"github.com/vungxa/vungxa/crdt/wire"
)

// Reseal copies a closed member's directory to an empty one, decrypting with open and encrypting with seal. Indexes,
// terms, votes and the hub epoch are kept. It does nothing if from doesn't exist.
func Reseal(from, to string, open, seal Sealer, log *slog.Logger) (err error) {
	if _, err := os.Stat(from); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	defer func() {
		if err != nil {
			err = fmt.Errorf("hub: seal %s again: %w", from, err)
		}
	}()
	if err := makeDir(to); err != nil {
		return err
	}
	config := &raft.Config{Logger: newLogger(log)}
	var src, dst Hub
	defer func() { err = errors.Join(err, src.closeWAL(), dst.closeWAL()) }()
	if err := errors.Join(src.openWAL(Config{Dir: from}, config), dst.openWAL(Config{Dir: to}, config)); err != nil {
		return err
	}
	if err := resealSnapshots(from, to, open, seal, config); err != nil {
		return err
	}
	if err := copyStable(&src, &dst); err != nil {
		return err
	}
	return resealLog(&src, &dst, open, seal)
}

// copyStable copies a member's Raft term, last vote, hub epoch and filling flag from src to dst, for Reseal.
func copyStable(src, dst *Hub) error {
	for _, key := range []string{keyEpoch, keyFilling, "CurrentTerm", keyVoteTerm} {
		v, err := src.wal.GetUint64([]byte(key))
		if err != nil {
			return err
		}
		if err := dst.wal.SetUint64([]byte(key), v); err != nil {
			return err
		}
	}
	vote, err := src.wal.Get([]byte(keyVoteCandidate))
	if err != nil || vote == nil {
		return err
	}
	return dst.wal.Set([]byte(keyVoteCandidate), vote)
}

func resealLog(src, dst *Hub, open, seal Sealer) error {
	first, err := src.wal.FirstIndex()
	if err != nil {
		return err
	}
	last, err := src.wal.LastIndex()
	if err != nil || first == 0 {
		return err
	}
	var batch []*raft.Log // Each append is synced, and a member's log is long.
	for i := first; i <= last; i++ {
		var l raft.Log
		if err := src.wal.GetLog(i, &l); err != nil {
			return err
		}
		if l.Type == raft.LogCommand {
			if l.Data, err = reseal(open, seal, aboutCommand, l.Data); err != nil {
				return fmt.Errorf("%w %d: %w", ErrCommand, i, err)
			}
		}
		if batch = append(batch, &l); len(batch) < commandsAhead && i < last {
			continue
		}
		if err := dst.wal.StoreLogs(batch); err != nil {
			return err
		}
		batch = nil
	}
	return nil
}

func reseal(open, seal Sealer, about string, sealed []byte) ([]byte, error) {
	plain, err := open.Open(about, sealed)
	if err != nil {
		return nil, err
	}
	return seal.Seal(about, plain)
}

// resealSnapshots copies the newest Raft snapshot to the directory to, decrypting with open and encrypting with seal.
func resealSnapshots(from, to string, open, seal Sealer, config *raft.Config) error {
	src, err := openSnapshots(from, config.Logger)
	if err != nil {
		return err
	}
	dst, err := openSnapshots(to, config.Logger)
	if err != nil {
		return err
	}
	list, err := src.List()
	if err != nil || len(list) == 0 {
		return err
	}
	meta, source, err := src.Open(list[0].ID)
	if err != nil {
		return fmt.Errorf("%w: %w", ErrSnapshot, err)
	}
	_, transport := raft.NewInmemTransport("") // names the members in the snapshot's head
	sink, err := dst.Create(meta.Version, meta.Index, meta.Term, meta.Configuration, meta.ConfigurationIndex, transport)
	if err != nil {
		return errors.Join(err, source.Close())
	}
	if err := resealSnapshot(sink, bufio.NewReader(source), open, seal); err != nil {
		return errors.Join(err, sink.Cancel(), source.Close())
	}
	return errors.Join(sink.Close(), source.Close(), transport.Close())
}

func resealSnapshot(w io.Writer, r io.Reader, open, seal Sealer) error {
	from := &fsm{sealer: open}
	head, err := from.readItem(r, aboutHeader, headerBytes)
	if err != nil {
		return err
	}
	to := &snapshot{sealer: seal}
	if err := wire.Unmarshal(head, headerBytes, &to.header); err != nil {
		return fmt.Errorf("%w: header: %w", ErrSnapshot, err)
	}
	if err := to.writeItem(w, aboutHeader, head); err != nil {
		return err
	}
	for count := uint64(0); ; count++ {
		about := to.header.aboutSegment(count)
		b, err := from.readItem(r, about, wire.MaxLongSegment)
		if err != nil {
			return err
		}
		if b == nil {
			break
		}
		if err := to.writeItem(w, about, b); err != nil {
			return err
		}
	}
	if _, err := w.Write(make([]byte, 4)); err != nil {
		return err
	}
	end, err := from.readItem(r, to.header.aboutEnd(), endBytes)
	if err != nil {
		return err
	}
	return to.writeItem(w, to.header.aboutEnd(), end)
}
