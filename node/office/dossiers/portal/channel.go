package portal

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/fields"
)

// This file gives a system's usual channel to the dossiers for which its lists name none.

// usualField repeats a channel that a dossier has only from its system, so that a list or a new answer can replace it.
const usualField = fields.Text(facts.UsualChannelField)

// hasUsualChannel reports whether a dossier's channel is only its system's usual one.
func hasUsualChannel(values map[string]any) bool {
	return usualField.Has(values) && values[channelField] == usualField.Get(values)
}

// systemOf returns the ID of the system whose lists have had a dossier.
func (g *glossary) systemOf(values map[string]any) string {
	unnamed := portallists.Former // A release up to 1.2.0 names no system in a dossier.
	if len(g.systems) == 1 {
		unnamed = g.systems[0].ID
	}
	return cmp.Or(strings.TrimPrefix(systemField.Get(values), gone), unnamed)
}

// channelOf returns a dossier's channel, unless a list or an officer has given it one of its own.
func (g *glossary) channelOf(h engine.Held) (follower, bool) {
	c, id := g.dossiers, g.systemOf(h.Values)
	isOpen := facts.Lacks(c, h.Values, facts.Channel) || hasUsualChannel(h.Values)
	i := slices.IndexFunc(g.systems, func(s portallists.System) bool { return s.ID == id })
	if !isOpen || i < 0 || h.Deleted || slices.Contains(h.ByHand, channelField) ||
		!naturalkey.DossierOf(c, h.Values).FromList {
		return follower{}, false
	}
	f, usual := g.newFollower(h, channelField, id), g.systems[i].Channel
	if fields.Text(channelField).Get(h.Values) != usual {
		f.due = fields.Values(fields.Text(channelField).Set(usual), usualField.Set(usual))
	}
	return f, true
}

// SetUsualChannel stores how a system's dossiers are usually handed in, and gives that channel to those of them that
// have none of their own. An empty code makes theirs unknown again.
func (im Importer) SetUsualChannel(ctx context.Context, system, code string) error {
	if err := portallists.SaveChannel(ctx, im.Store, im.Desk.Pack(), im.Officer, system, code); err != nil {
		return err
	}
	g, err := im.readGlossary()
	if g != nil && err == nil {
		_, err = g.follow(ctx, nil)
	}
	return err
}
