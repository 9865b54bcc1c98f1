// Package visibletest gives a feature's tests the records of a caller, without a running node:
//
//	caller := route.Caller{Records: visibletest.As(box, pack, &schema.Viewer{Names: []string{"lan"}})}
package visibletest

import (
	"context"
	"slices"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

var communePack = sync.OnceValues(func() (*schema.Pack, error) { return packs.Commune() })

// All returns the records of a caller who sees everything in a commune's office.
func All(source visible.Source) *visible.Records {
	pack, err := communePack()
	if err != nil {
		panic(err) // The pack is built in.
	}
	return As(source, pack, nil)
}

// As returns the records that a viewer may see.
func As(source visible.Source, pack *schema.Pack, viewer *schema.Viewer) *visible.Records {
	return visible.New(Config(source, pack, viewer))
}

// Config describes a viewer who has no token, and whose reading isn't logged.
func Config(source visible.Source, pack *schema.Pack, viewer *schema.Viewer, withheld ...schema.Right) visible.Config {
	limits := visible.Limits{Withheld: slices.Clone(withheld)}
	if viewer != nil {
		limits.Fields = viewer.Limit
		if !viewer.SeesResidents {
			limits.Withheld = append(limits.Withheld, schema.SeeResidents)
		}
	}
	return visible.Config{
		Unfiltered: source,
		Pack:       func() *schema.Pack { return pack },
		HasCaller:  func(context.Context) bool { return true },
		Viewer:     func(context.Context) *schema.Viewer { return viewer },
		Limits:     func(context.Context) visible.Limits { return limits },
		Need: func(_ context.Context, right schema.Right, _ *schema.Collection) error {
			if slices.Contains(limits.Withheld, right) {
				return &node.Error{Code: node.Forbidden}
			}
			return nil
		},
		BeyondToken: func(context.Context, *schema.Collection) bool { return false },
		Saw:         func(context.Context, bool, ...*engine.View) {},
		Hid:         func(context.Context, crdt.RecordID, string) {},
		ResolveCode: func(_ context.Context, q engine.Query) (engine.Query, error) { return q, nil },
		CheckSave:   func(context.Context, []engine.Change) error { return nil },
	}
}
