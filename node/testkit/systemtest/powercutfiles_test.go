//go:build linux && integration

package systemtest

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/internal/testsize"
	"github.com/vungxa/vungxa/node/app/api"
	"github.com/vungxa/vungxa/node/testkit"
)

// scanBacklog is a dossier's attachments, each of which travels in many pieces.
type scanBacklog struct {
	path     string            // of the dossier
	contents map[string]string // by file name
}

func (c *commune) attachBacklog() scanBacklog {
	const files, repeats = 16, 20_000
	dossier := c.box.dossier(c.t, "Lò Văn Mẫu")
	b := scanBacklog{"collections/dossiers/records/" + dossier.ID, map[string]string{}}
	for i := range files {
		name := fmt.Sprintf("%d.txt", i)
		b.contents[name] = strings.Repeat(dossier.ID+name, repeats)
		c.must(c.box.page.ask("POST", b.path+"/files?name="+name, b.contents[name], nil))
	}
	return b
}

// confirmed returns the files that the box shows as held by the province.
func (c *commune) confirmed(b scanBacklog) (files []api.RecordFile) {
	var dossier struct{ Files []api.RecordFile }
	c.must(c.box.page.ask("GET", b.path, nil, &dossier))
	for _, f := range dossier.Files {
		if f.There {
			files = append(files, f)
		}
	}
	return files
}

func (c *commune) wantAtProvince(b scanBacklog, files []api.RecordFile) {
	c.t.Helper()
	for _, f := range files {
		var content string
		c.must(c.province.page.ask("GET", b.path+"/files/"+f.Hash, nil, &content))
		testkit.Equal(c.t, f.Name+" is whole at the province", content == b.contents[f.Name], true)
	}
}

// The box is off when the province comes back, so that it can't send again what the cut has taken.
func TestPowerCutKeepsEveryFileThatTheProvinceHasConfirmed(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	needLoop(t)
	rng := chance(t)
	d, c := newDisk(t), newShippedCommune(t)
	d.take(c.province)
	c.run(c.box)
	for range cutsOfANode() {
		backlog := c.attachBacklog()
		c.run(c.province)
		eventually(c.t, "a first file at the province", func() error {
			if len(c.confirmed(backlog)) == 0 {
				return errors.New("none is confirmed")
			}
			return nil
		})
		pause(rng, 100*time.Millisecond)
		d.powerCut(c.province)
		confirmed := c.confirmed(backlog)
		t.Logf("%d of %d files were confirmed at the cut", len(confirmed), len(backlog.contents))
		c.box.kill()
		c.run(c.province)
		c.wantAtProvince(backlog, confirmed)

		c.run(c.box)
		inTheEnd(c.t, "the other files at the province", func() error {
			if confirmed = c.confirmed(backlog); len(confirmed) < len(backlog.contents) {
				return fmt.Errorf("%d are confirmed", len(confirmed))
			}
			return nil
		})
		c.wantAtProvince(backlog, confirmed)
		c.province.kill()
	}
}
