package rollback

import (
	"bytes"
	"time"

	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/store"
)

// namePlace names the fingerprint of the data directory. The engine keeps one too, but that has also been kept by
// releases which knew no rollbacks, and a directory that was moved in their time isn't one.
const namePlace = "place"

// RecordRestore notes, in a store that was just filled from a backup, that it has gone back to when that was made.
func RecordRestore(tx *store.Tx, madeMS, nowMS int64) error {
	if err := tx.DeleteLocal(Kind, namePlace); err != nil {
		return err
	}
	return Record(tx, Restored, madeMS, nowMS)
}

// CheckPlace notices a rollback if dir is a copy of the directory in which the store last ran.
func (s *Service) CheckPlace(dir string) error {
	kept, err := s.cfg.Unfiltered.Local(Kind, namePlace)
	if err != nil {
		return ignoreDamage(err)
	}
	place, moved, err := datadir.Elsewhere(dir, kept)
	if err != nil || bytes.Equal(place, kept) {
		return ignoreDamage(err)
	}
	return s.update(func(tx *store.Tx) error {
		if kept == nil && s.cfg.Member { // It may just have been restored. If nobody refills it, its recovery is noted.
			if err := tx.DeleteLocal(Kind, nameState); err != nil {
				return err
			}
		}
		if err := tx.PutLocal(Kind, namePlace, place); err != nil || !moved || s.cfg.Member {
			return err
		}
		return Record(tx, Copied, s.startedWithMS, s.cfg.Now().UnixMilli())
	})
}

// NewestMS returns the time of the newest entry or contact that an engine has.
func NewestMS(e *engine.Engine, now time.Time) (newest int64, err error) {
	devices, err := e.Devices()
	for _, device := range devices {
		for _, atMS := range []*int64{device.LastHeardMS, device.NewestEntryMS} {
			if atMS != nil && *atMS <= now.UnixMilli() {
				newest = max(newest, *atMS)
			}
		}
	}
	return newest, err
}
