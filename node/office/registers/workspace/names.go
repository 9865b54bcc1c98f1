package workspace

import (
	"cmp"
	"context"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// TitleOf returns a record's title, or its code if it has none. A title from a code list is given in words.
func (w *Workspace) TitleOf(c *schema.Collection, values map[string]any) string {
	title := fields.Text(c.TitleField).Get(values)
	if f, ok := c.Field(c.TitleField); ok && w.Pack().CodeLists[f.List] != nil {
		item, _ := w.Pack().CodeLists[f.List].Item(title)
		title = cmp.Or(item.Label.VI, title)
	}
	return cmp.Or(title, fields.Text(c.CodeField).Get(values))
}

// CaptionOf is TitleOf for a row that anybody may glance at. A dossier goes by its subject, and a restricted record by
// its number, since its title may name somebody.
func (w *Workspace) CaptionOf(c *schema.Collection, values map[string]any) string {
	if c.IsSecret(values) {
		return cmp.Or(c.ShownCode(values), c.Label.VI)
	}
	subject, _ := facts.Subject(w.Pack(), c, values)
	return cmp.Or(subject, w.TitleOf(c, values))
}

// About returns a record's subject: its procedure, or else its first value in a list.
func (w *Workspace) About(v *engine.View) string {
	c, _ := w.Pack().Collection(v.Collection)
	if c.Clock != nil {
		for _, f := range c.Fields {
			if f.LabelOf == c.Clock.Procedure {
				return fields.Text(f.Name).Get(v.Values)
			}
		}
	}
	return w.TitleOf(c, v.Values)
}

// NameIn returns the name of the officer or department that a field holds.
func (w *Workspace) NameIn(c *schema.Collection, field string, values map[string]any) string {
	code := fields.Text(field).Get(values)
	if f, ok := c.Field(field); ok && f.List != "" {
		item, _ := w.Pack().CodeLists[f.List].Item(code)
		return cmp.Or(item.Label.VI, code)
	}
	return code
}

// CommuneOf returns the name of the office whose record it is. It is empty for a province's own record.
func (w *Workspace) CommuneOf(v *engine.View) string {
	code, ok := strings.CutPrefix(string(v.Scope), "c/")
	if !ok {
		return ""
	}
	return overview.OfficeName(w.Pack(), code)
}

// communeOfficer returns the name of a commune's officer, or her sign-in name if that can't be found. A province's code
// list of officers is empty, because two communes can use the same sign-in name.
func (w *Workspace) communeOfficer(ctx context.Context, commune crdt.Scope, signInName string) string {
	if signInName == "" {
		return ""
	}
	return cmp.Or(w.OfficersOf(ctx, commune)[signInName], signInName)
}

// OfficersOf returns the names of the officers of an office or a server, by their sign-in names.
func (w *Workspace) OfficersOf(ctx context.Context, scope crdt.Scope) map[string]string {
	c, known := w.Pack().Collection(officers.Collection)
	if !known {
		return nil
	}
	// The filter would log this as the viewer's reading of the list of officers.
	page, err := w.unfiltered.Search(ctx, engine.Query{Collection: c.ID, Scope: scope, Limit: engine.MaxPage})
	if err != nil {
		w.Log.Warn("a commune's officers can't be read", "error", err)
	}
	names := map[string]string{}
	for _, officer := range page.Items {
		item := workflow.ItemOf(c, officer.Values)
		names[item.Code] = cmp.Or(names[item.Code], item.Label.VI)
	}
	return names
}

// OfficerNames returns the names of the commune's officers whom a record's fields name, by their sign-in names.
func (w *Workspace) OfficerNames(ctx context.Context, c *schema.Collection, v *engine.View) map[string]string {
	names, lists := map[string]string{}, w.Pack().CodeLists
	for _, f := range c.Fields {
		if list := lists[f.List]; list == nil || list.Records != officers.Collection || f.KeptBy != "" {
			continue
		}
		one, several := fields.Text(f.Name).Get(v.Values), fields.List(f.Name).Get(v.Values)
		for _, id := range append([]string{one}, several...) {
			if id != "" && names[id] == "" {
				names[id] = w.communeOfficer(ctx, v.Scope, id)
			}
		}
	}
	return names
}
