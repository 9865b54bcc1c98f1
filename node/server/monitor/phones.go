package monitor

import (
	"strings"
	"sync"

	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

const (
	settingsCollection             = "office"
	settingsPhone      fields.Text = "DienThoai"
)

// phoneBook holds the telephone numbers that the offices have entered in their own settings.
type phoneBook struct {
	mu    sync.Mutex // guards cache
	cache memo.Cache[uint64, map[string]string]
}

// read returns the numbers by commune code. The caller must not change the map.
func (b *phoneBook) read(records *engine.Engine, pack *schema.Pack) (map[string]string, error) {
	if _, ok := pack.Collection(settingsCollection); !ok {
		return nil, nil
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.cache.Get(records.Revision(settingsCollection), func() (map[string]string, error) {
		phones := map[string]string{}
		return phones, records.EachPlaced(settingsCollection, func(r engine.Placed) error {
			if phone := strings.TrimSpace(settingsPhone.Get(r.Values)); phone != "" && !r.Forged {
				phones[downlink.CommuneOf(r.Scope)] = phone
			}
			return nil
		})
	})
}
