package portal

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/dossiers/submit"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file gives a system's usual channel to the dossiers for which its lists name none. It is saved in each dossier,
// because a province counts from the dossiers alone, whichever release it runs.

// usualField repeats a channel that a dossier has only from its system, so that a list or a new answer can replace it.
const usualField = fields.Text(facts.UsualChannelField)

// hasUsualChannel reports whether a dossier's channel is only its system's usual one.
func hasUsualChannel(values map[string]any) bool {
	return usualField.Has(values) && values[channelField] == usualField.Get(values)
}

// followedSystem returns the ID of the system whose usual channel a dossier takes, or "" if its own is known.
func followedSystem(c *schema.Collection, h engine.Held, systems []portallists.System) string {
	isOpen := facts.Lacks(c, h.Values, facts.Channel) || hasUsualChannel(h.Values)
	if !isOpen || h.Deleted || slices.Contains(h.ByHand, channelField) || !naturalkey.DossierOf(c, h.Values).FromList {
		return ""
	}
	unnamed := portallists.Former // A release up to 1.2.0 names no system in a dossier.
	if len(systems) == 1 {
		unnamed = systems[0].ID
	}
	return cmp.Or(strings.TrimPrefix(systemField.Get(h.Values), gone), unnamed)
}

// SetUsualChannel stores how a system's dossiers are usually handed in, and gives that channel to those of them that
// have none of their own. An empty code makes theirs unknown again.
func (im Importer) SetUsualChannel(ctx context.Context, system, code string) error {
	if err := portallists.SaveChannel(ctx, im.Store, im.Desk.Pack(), im.Officer, system, code); err != nil {
		return err
	}
	return im.applyUsualChannels(ctx)
}

// applyUsualChannels also follows each import, and so reaches what other machines have imported before they knew that
// an answer was given, changed or taken back. It leaves a dossier that can't change, such as one of a closed year.
func (im Importer) applyUsualChannels(ctx context.Context) error {
	systems, err := portallists.Systems(im.Store)
	if err != nil {
		return err
	}
	c, ok := im.Desk.Pack().Collection(submit.Collection)
	if !ok || !naturalkey.HasLists(c) {
		return nil
	}
	usual := map[string]any{}
	for _, s := range systems {
		if usual[s.ID] = nil; s.Channel != "" {
			usual[s.ID] = s.Channel
		}
	}
	var rows []engine.Row
	err = im.Store.EachHeld(c, "", func(h engine.Held) {
		code, follows := usual[followedSystem(c, h, systems)]
		was := h.Values[channelField]
		if !follows || code == was || !im.Sees(h.Values) {
			return
		}
		unchanged := func(stored, _ map[string]any) error {
			if stored[channelField] != was {
				return &node.Error{Code: node.Conflict, Message: changedMeanwhile}
			}
			return nil
		}
		rows = append(rows, engine.Row{
			Key: h.ID.String(), Values: map[string]any{channelField: code, usualField.Name(): code},
			Allow: unchanged, Overwrite: true, Reinterprets: true,
		})
	})
	if err != nil {
		return err
	}
	for batch := range slices.Chunk(rows, channelsPerSave) {
		if _, err := im.Store.Upsert(ctx, im.Officer, c.ID, batch, false); err != nil {
			return err
		}
	}
	return nil
}

// channelsPerSave is more than rowsPerSave, since each of these rows has only two codes.
const channelsPerSave = 50
