package phone

import (
	"crypto/sha256"
	"errors"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/storage/attach"
)

// Unfinished photos are kept only in memory, at most 100 MB of them, so nothing unchecked reaches the disk. A phone
// whose photo was dropped is told to begin it again.
const (
	partialsInTotal = 512
	partialsPerSlip = 6
	// partialRest is how long a photo keeps its place against other slips without getting a piece.
	partialRest = 5 * time.Minute
)

var errOffset = errors.New("the piece doesn't continue the photo")

type partialKey struct {
	slip string
	hash attach.Hash
}

type partial struct {
	content []byte
	touched time.Time
}

type partials struct {
	mu  sync.Mutex // guards all
	all map[partialKey]partial
}

func (p *partials) length(key partialKey) int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return len(p.all[key].content)
}

// append adds a piece to a photo of some size, and returns how much of it is here. With the last piece it checks the
// hash, returns the whole photo, and forgets it.
func (p *partials) append(key partialKey, offset, size int, piece []byte, now time.Time) (int, []byte, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	photo, begun := p.all[key]
	switch {
	case offset != len(photo.content):
		return len(photo.content), nil, errOffset
	case offset+len(piece) > size:
		return 0, nil, hamletforms.ErrInvalid
	case !begun && !p.makeRoom(key.slip, now):
		return 0, nil, errLater
	case !begun:
		photo.content = make([]byte, 0, size)
	}
	content := append(photo.content, piece...)
	if len(content) < size {
		p.all[key] = partial{content, now}
		return len(content), nil, nil
	}
	delete(p.all, key)
	if sha256.Sum256(content) != key.hash {
		return 0, nil, hamletforms.ErrInvalid
	}
	return size, content, nil
}

// makeRoom reports whether a slip may begin another photo. It never drops one that another slip is still sending, or
// else in a crowd nobody would finish.
func (p *partials) makeRoom(slip string, now time.Time) bool {
	if p.all == nil {
		p.all = map[partialKey]partial{}
	}
	if oldest, count := p.oldest(func(key partialKey) bool { return key.slip == slip }); count >= partialsPerSlip {
		delete(p.all, oldest)
	}
	oldest, count := p.oldest(func(partialKey) bool { return true })
	if count >= partialsInTotal && now.Sub(p.all[oldest].touched).Abs() > partialRest {
		delete(p.all, oldest)
	}
	return len(p.all) < partialsInTotal
}

// oldest returns the photo that has rested longest among some, and how many those are.
func (p *partials) oldest(among func(partialKey) bool) (oldest partialKey, count int) {
	for key, photo := range p.all {
		if among(key) {
			if count++; count == 1 || photo.touched.Before(p.all[oldest].touched) {
				oldest = key
			}
		}
	}
	return oldest, count
}
