package definitions

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"slices"
	"testing/fstest"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Packs returns the node's built-in pack with some overlays.
type Packs func(overlays ...fs.FS) (*schema.Pack, error)

// Files returns the texts of overlays as one directory.
func Files(overlays ...string) fs.FS {
	files := fstest.MapFS{}
	for i, overlay := range overlays {
		files[fmt.Sprintf("register-%03d.yaml", i)] = &fstest.MapFile{Data: []byte(overlay)}
	}
	return files
}

// Selection has one version of each register, by the register's ID. Together they make a sound pack.
type Selection map[string]selected

type selected struct {
	version
	definition Definition
}

// Overlays returns the YAML of each register.
func (s Selection) Overlays(builtIn *schema.Pack) (overlays []string) {
	for _, id := range slices.Sorted(maps.Keys(s)) {
		overlays = append(overlays, string(Overlay(s[id].definition, builtIn)))
	}
	return overlays
}

func (s Selection) pack(packs Packs) (*schema.Pack, error) {
	builtIn, err := packs()
	if err != nil {
		return nil, err
	}
	return packs(Files(s.Overlays(builtIn)...))
}

func (s Selection) equal(other Selection) bool {
	return maps.EqualFunc(s, other, func(a, b selected) bool { return a.same(b.version) })
}

// with returns the selection with another version of a register. It doesn't try whether they make a pack.
//
// It holds the version to the rules of change once more, although the province has, because only this node knows under
// which version its records were written. The other checks are the province's alone: they may differ between releases.
func (s Selection) with(v version) (Selection, error) {
	d, err := v.decode()
	if err != nil {
		return s, err
	}
	c := &checker{Definition: d}
	if c.changes(s[d.ID].definition); len(c.problems) > 0 {
		return s, fmt.Errorf("it contradicts version %d: %s", s[d.ID].Number, c.problems[0].Message.EN)
	}
	next := Selection{}
	maps.Copy(next, s)
	next[d.ID] = selected{v, d}
	return next, nil
}

// refused is a version that a node can't use.
type refused struct {
	version
	reason error
}

// advance returns the selection with the newest usable version of each register, and the newest version of each that
// it had to refuse. The candidates are in the order of [newestFirst]. No register goes back to an earlier version.
func (s Selection) advance(candidates []version, packs Packs) (Selection, map[string]refused) {
	// Loading a pack takes a while, and nearly always all is well. So the first attempt tries only the result.
	next, refusals := s.try(candidates, func(Selection) error { return nil })
	usable := func(s Selection) error { _, err := s.pack(packs); return err }
	if next.equal(s) || usable(next) == nil {
		return next, refusals
	}
	return s.try(candidates, usable)
}

func (s Selection) try(candidates []version, usable func(Selection) error) (Selection, map[string]refused) {
	refusals := map[string]refused{}
	for _, v := range candidates {
		if current := s[v.Register]; v.Number == draftNumber || v.Number < current.Number || v.same(current.version) {
			continue
		}
		next, err := s.with(v)
		if err == nil {
			err = usable(next)
		}
		if _, newerRefused := refusals[v.Register]; err == nil {
			s = next
		} else if !newerRefused {
			refusals[v.Register] = refused{v, err}
		}
	}
	return s, refusals
}

// localKind is the kind of the local items that hold the selection, one for each register.
const localKind = "registers"

// Load returns the stored selection and its pack, which is nil if the node has no register of the province's. It leaves
// out a register that this program can't use, so that the node opens all the same. The [Loader] then looks for
// another version, and tells the province.
func Load(st *store.Store, packs Packs, log *slog.Logger) (*schema.Pack, Selection, error) {
	stored, err := storedVersions(st)
	if node.CodeOf(err) == node.Damaged { // The store has noted it, and the records give the selection again.
		err = nil
	}
	if err != nil || len(stored) == 0 {
		return nil, nil, err
	}
	var pack *schema.Pack // the last one that was loaded, which is the selection's
	selection, refusals := Selection{}.advance(stored, func(overlays ...fs.FS) (*schema.Pack, error) {
		loaded, err := packs(overlays...)
		if err == nil {
			pack = loaded
		}
		return loaded, err
	})
	for id, r := range refusals {
		log.Warn("the node opens without a register that it can't use", "register", id, "error", r.reason)
	}
	return pack, selection, nil
}

func storedVersions(st *store.Store) (stored []version, err error) {
	err = st.View(func(tx *store.Tx) error {
		return tx.Locals(localKind, func(_ string, value []byte) error {
			if v := (version{}); json.Unmarshal(value, &v) == nil {
				stored = append(stored, v)
			}
			return nil
		})
	})
	return stored, err
}

// store writes the selection and reads it back. A node whose [Load] can't read it would reopen again and again.
func (s Selection) store(st *store.Store) error {
	for id, one := range s { // Each has a transaction of its own, which it may nearly fill.
		value, err := json.Marshal(one.version)
		if err != nil {
			return err
		}
		if err := st.Update(func(tx *store.Tx) error { return tx.PutLocal(localKind, id, value) }); err != nil {
			return err
		}
	}
	_, err := storedVersions(st)
	return err
}
