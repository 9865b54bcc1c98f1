//go:build integration

package daemon_test

import (
	"errors"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/app/demo"
	"github.com/vungxa/vungxa/node/records/engine"
)

const wordsPack = `
collections:
  - id: test_words
    label: {vi: Lời nhắn, en: Words}
    from: province
    title: text
    columns: [text]
    sort: {field: text}
    sections: [{label: {vi: Chung, en: General}, fields: [text]}]
    fields:
      - {id: 1, name: text, label: {vi: Lời, en: Text}, type: text, required: true, sortable: true}
`

// The province's server commits what it saves for a commune, and a stick brings it there.
func TestAStickBringsWhatTheProvinceSaved(t *testing.T) {
	t.Parallel()
	c := newCarried(t)
	stick := t.TempDir()
	with := func(machine string, do func(*daemon.Daemon)) {
		opts := restOptions()
		opts.Packs = append(opts.Packs, fstest.MapFS{"words.yaml": {Data: []byte(wordsPack)}})
		d, err := daemon.OpenSticks(filepath.Join(c.dir, machine), opts)
		if err != nil {
			t.Fatal(err)
		}
		do(d)
		closed(t, d)
	}
	word := func(scope crdt.Scope, text string) engine.Save {
		return engine.Save{Officer: "tinh", Scope: scope, Class: crdt.ClassRecords, Changes: []engine.Change{{Collection: "test_words", Values: map[string]any{"text": text}}}}
	}
	with("province", func(d *daemon.Daemon) {
		ids, err := d.SaveIn(t.Context(), []engine.Save{word(demo.Scope(), "một"), word(demo.Scope(), "hai")})
		if err != nil || len(ids) != 2 || len(ids[1]) != 1 || ids[0][0] == ids[1][0] {
			t.Fatalf("%v, %v", ids, err)
		}
		if _, err := d.SaveIn(t.Context(), []engine.Save{word("c/99999", "ba")}); node.CodeOf(err) != node.Forbidden {
			t.Errorf("a scope that the certificate doesn't cover: %v", err)
		}
	})
	c.swap("province", stick, "box")
	c.imports("box", stick) // by a program without the collection
	with("box", func(d *daemon.Daemon) {
		n := 0
		err := d.Engine().Each("test_words", func(map[string]any) error { n++; return nil })
		if err != nil || n != 2 {
			t.Errorf("the office has %d of 2, %v", n, err)
		}
		if _, err := d.SaveIn(t.Context(), []engine.Save{word(demo.Scope(), "bốn")}); err == nil {
			t.Error(errors.New("an office saves as the province"))
		}
	})
}
