package maintenance

import (
	"context"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
)

// The disk is checked often while Badger compacts by itself, and rarely while it rests.
const (
	diskBusyEvery    = 250 * time.Millisecond
	diskRestingEvery = 10 * time.Second
)

// diskLoop follows the free space even while nobody saves, so that the store notices a filling disk before one of
// Badger's own writes fails.
func (s *Service) diskLoop() loop.Loop {
	return loop.Loop{
		Name: "maintenance.disk", Delay: diskBusyEvery, Wake: s.cfg.Store.Stirs(),
		Backoff: loop.Backoff{Min: diskBusyEvery, Max: diskBusyEvery},
		Run: func(context.Context) error {
			if s.cfg.ReturnMemory {
				defer s.returnMemory()
			}
			return s.CheckDisk()
		},
		Next: func() time.Duration {
			if s.cfg.Store.Resting() {
				return diskRestingEvery
			}
			return diskBusyEvery
		},
	}
}

// CheckDisk lets the store react to the free space, and resumes what a full disk had stopped. A full disk is no
// error here, because whoever saves is told about it.
func (s *Service) CheckDisk() error {
	err := s.cfg.Store.Tend()
	if err == nil {
		s.cfg.Unfiltered.Resume()
		s.cfg.Writable()
	} else if node.CodeOf(err) == node.ReadOnly {
		return nil
	}
	return err
}
