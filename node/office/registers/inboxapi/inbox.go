package inboxapi

import (
	"context"
	"encoding/base64"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// The inbox lists what needs a person's attention: conflicts, which Search finds, and records that the engine keeps out
// of all lists until someone decides.

// countTo is the limit for counting each kind. Beyond it, the page says "and more".
const countTo = 1000

// inboxKinds are the kinds of items in display order: first devices that need attention, then records that are in no
// list.
var inboxKinds = []string{"fork", "refused", "edited", "late", "number", "overfull", "conflict"}

type inboxCounts struct {
	Forks     int `json:"forks" doc:"Devices that run in two places."`
	Refused   int `json:"refused" doc:"Records with something that a peer doesn't take, or that the province's word hides."`
	Edited    int `json:"edited" doc:"Records that were edited by someone who didn't know of their deletion."`
	Late      int `json:"late" doc:"Saves about records that were deleted everywhere before."`
	Numbers   int `json:"numbers" doc:"Records of which another one has the same number."`
	Overfull  int `json:"overfull" doc:"Records that rival versions have made too large. They aren't among the conflicts."`
	Conflicts int `json:"conflicts" doc:"Records in which a person has to settle a field."`
	CountedTo int `json:"counted_to" doc:"Each kind is counted no further."`
}

type inboxInput struct {
	Kind   string `query:"kind" enum:"fork,refused,edited,late,number,overfull,conflict" doc:"Only this kind."`
	Cursor string `query:"cursor" maxLength:"4096" doc:"The value of next in the previous page."`
	Limit  int    `query:"limit" minimum:"1" maximum:"100" default:"20"`
}

// InboxAnswer is one page of the inbox.
type InboxAnswer struct {
	Items jsontype.List[inboxItem] `json:"items"`
	Next  *string                  `json:"next"`
}

type inboxItem struct {
	Kind       string                        `json:"kind" enum:"fork,refused,edited,late,number,overfull,conflict"`
	ID         string                        `json:"id" doc:"Of a late or a refused one: what dismiss takes."`
	Collection string                        `json:"collection"`
	Record     string                        `json:"record"`
	Title      string                        `json:"title" doc:"Empty where nothing is known of the record any more."`
	Caption    string                        `json:"caption,omitempty" doc:"What a row shows for the title."`
	Version    string                        `json:"version" doc:"For restore and delete of an edited one."`
	Conflicts  jsontype.List[string]         `json:"conflicts" doc:"Fields of a conflict."`
	Number     string                        `json:"number,omitempty" doc:"That another record has too. Save null in its field, and the record gets another one."`
	Damaged    bool                          `json:"damaged,omitempty" doc:"The record can't be read here."`
	Officer    string                        `json:"officer" doc:"Who wrote it; of several the newest."`
	DeviceName string                        `json:"device_name" doc:"Empty of a conflict, which has several."`
	AtMS       int64                         `json:"at_ms" doc:"As its device's clock claimed; of a fork when both places were last in use; 0: not known any more."`
	Deleted    *workspace.Deletion           `json:"deleted,omitempty" doc:"Of an edited one: the deletion."`
	Paid       int64                         `json:"paid,omitempty" doc:"Of an edited one: the fee that was taken, in đồng."`
	Decided    bool                          `json:"decided,omitempty" doc:"Always false: a log has one history."`
	Twice      bool                          `json:"twice,omitempty" doc:"Of a fork: the device runs in two places, as after a restore."`
	Wrote      jsontype.List[workspace.Said] `json:"wrote" doc:"Of a late or a refused one: what it says."`
	Why        *jsontype.Label               `json:"why,omitempty" doc:"Of a refused one: the reason."`
	By         string                        `json:"by,omitempty" doc:"Of a refused one: which machine doesn't take it; empty where the province's word hides it."`
	Gone       bool                          `json:"gone,omitempty" doc:"Of a refused one: its record isn't shown, so a new one is to be made of it."`

	Frozen bool `json:"frozen,omitempty" doc:"Of an edited one: it was signed, so it can only be restored."`

	Commune string `json:"commune,omitempty" doc:"At a province: the name of the commune whose record it is."`

	Findings jsontype.List[openFinding] `json:"findings,omitempty" doc:"Of a conflict: what can be settled as a whole."`
}

type dismissInput struct {
	ID string `path:"id" maxLength:"512"`
}

func (h Handlers) inboxRoutes() []route.Route {
	op := route.Post("/inbox/{id}/dismiss", schema.Write, "dismiss",
		"Take a late save, or something refused, off this device's list. The save itself stays.")
	return route.Group(route.TagWork, route.Everywhere,
		route.New(route.Get("/inbox/counts", schema.Write, "inbox-counts",
			"How much waits for a person."), h.inboxCounts),
		route.New(route.Get("/inbox", schema.Write, "inbox", "What waits for a person, kind by kind.").
			With(route.Policy{Access: access.Search}), h.inbox),
		route.Raw(op, h.dismiss),
	)
}

func (h Handlers) inboxCounts(ctx context.Context, _ route.Caller, _ *struct{}) (inboxCounts, error) {
	w, err := h.Unfiltered.Waiting(countTo)
	if err == nil && w.Conflicts > 0 {
		w.Conflicts, err = h.conflictsInSight(ctx)
	}
	if err != nil {
		return inboxCounts{}, err
	}
	open, err := h.findingsInSight(ctx, anyFinding)
	if err != nil {
		return inboxCounts{}, err
	}
	overfull, conflicted, err := h.overfullInSight(ctx)
	if err != nil {
		return inboxCounts{}, err
	}
	w.Conflicts = min(max(w.Conflicts-conflicted, 0)+len(open), countTo)
	forks, err := h.allForks()
	if err != nil {
		return inboxCounts{}, err
	}
	stuck, _ := h.stuck()
	refused, err := h.Unfiltered.WaitingRefused(stuck, countTo)
	return inboxCounts{
		min(len(forks), countTo), refused, w.Edited, w.Late, w.Numbers, overfull, w.Conflicts, countTo,
	}, err
}

// conflictsInSight counts the records with conflicts that the caller may read, in the registers whose index is ready.
func (h Handlers) conflictsInSight(ctx context.Context) (n int, err error) {
	viewer := h.Viewer(ctx)
	for _, c := range h.Pack().Collections {
		// Only the total is used, so the access log has nothing to note.
		query := engine.Query{Collection: c.ID, Conflicted: true, Limit: 1, Viewer: viewer}
		page, err := h.Unfiltered.Search(ctx, query)
		if err != nil && node.CodeOf(err) != node.Unavailable {
			return 0, err
		}
		if !h.Limits(ctx).KeepOut(c) {
			n += page.Total
		}
	}
	covered, err := h.coveredConflicts(ctx)
	return max(n-len(covered), 0), err
}

func (h Handlers) dismiss(_ context.Context, _ route.Caller, in *dismissInput) (*struct{}, error) {
	if h.ReadOnly() {
		return nil, node.Errorf(node.ReadOnly, "Máy này chỉ xem; hãy làm việc này ở máy của xã.", "this node only shows records; do this on the commune's node")
	}
	return nil, h.Unfiltered.Dismiss(in.ID)
}

// place is the position at which the next page of the inbox starts: a source and its cursor.
type place struct {
	source int
	cursor string
}

// sources returns the functions that list the inbox's items, in order: one for each kind, and for conflicts one for
// each collection.
func (h Handlers) sources(kind string) (all []func(context.Context, string, int) ([]inboxItem, string, error)) {
	for _, k := range inboxKinds {
		switch {
		case kind != "" && kind != k:
		case k == "fork":
			all = append(all, h.forks)
		case k == "refused":
			all = append(all, h.refused, h.hidden, h.aside)
		case k != "conflict":
			all = append(all, h.waiting(engine.InboxKind(k)))
		default:
			for _, c := range h.Pack().Collections {
				all = append(all, func(ctx context.Context, cursor string, limit int) ([]inboxItem, string, error) {
					return h.conflicts(ctx, c.ID, cursor, limit)
				})
			}
			all = append(all, h.featureFindings)
		}
	}
	return all
}

func (h Handlers) inbox(ctx context.Context, _ route.Caller, in *inboxInput) (InboxAnswer, error) {
	at, err := parsePlace(in.Cursor)
	if err != nil {
		return InboxAnswer{}, err
	}
	out := InboxAnswer{}
	sources := h.sources(in.Kind)
	for ; at.source < len(sources) && len(out.Items) < in.Limit; at = (place{at.source + 1, ""}) {
		items, next, err := sources[at.source](ctx, at.cursor, in.Limit-len(out.Items))
		if err != nil {
			return InboxAnswer{}, err
		}
		for _, item := range items {
			if !h.Records.HidesSave(ctx, item.Collection, item.Record, h.valuesOf(item)) {
				item.Commune = h.communeOf(ctx, item)
				out.Items = append(out.Items, item)
			}
		}
		if next != "" {
			out.Next = jsontype.OrNull(place{at.source, next}.String())
			return out, nil
		}
	}
	if at.source < len(sources) {
		out.Next = jsontype.OrNull(at.String())
	}
	return out, nil
}

// communeOf names the commune of an item's record at a province. It is empty if the record can't be read.
func (h Handlers) communeOf(ctx context.Context, item inboxItem) string {
	id, err := crdt.ParseRecordID(item.Record)
	if err != nil || h.Communes == nil {
		return ""
	}
	// She hasn't asked for this record, so the access log has nothing to note.
	v, err := involvedRecord(ctx, h.Unfiltered, findings.Record{Collection: item.Collection, ID: id})
	if err != nil {
		return ""
	}
	return h.CommuneOf(v)
}

// valuesOf returns what an item's save wrote. The inbox decrypts nothing, so a complaint that names an officer counts
// as locked if there is no record to say whom.
func (h Handlers) valuesOf(item inboxItem) map[string]any {
	c, known := h.Pack().Collection(item.Collection)
	mayBeLocked := item.Gone && known && c.Secret != nil && c.Secret.About != ""
	values := map[string]any{}
	for _, said := range item.Wrote {
		values[said.Field] = said.Value
		if mayBeLocked && said.Field == c.Secret.About && said.What == "unread" {
			values[schema.LockedComplaint] = true
			values[said.Field] = schema.AnyOfficer
		}
	}
	return values
}

func (p place) String() string {
	return base64.RawURLEncoding.EncodeToString(append([]byte{byte(p.source)}, p.cursor...))
}

func parsePlace(s string) (place, error) {
	b, err := base64.RawURLEncoding.DecodeString(s)
	switch {
	case err != nil:
		return place{}, node.Errorf(node.Invalid, "Dấu trang không đọc được.", "the cursor can't be read")
	case len(b) == 0:
		return place{}, nil
	}
	return place{int(b[0]), string(b[1:])}, nil
}

func (h Handlers) conflicts(
	ctx context.Context, collection, cursor string, limit int,
) (items []inboxItem, next string, err error) {
	c, err := route.Collection(h.Pack(), collection)
	if err != nil {
		return nil, "", err
	}
	page, err := h.Records.Search(ctx, engine.Query{Collection: c.ID, Conflicted: true, Cursor: cursor, Limit: limit})
	if err != nil {
		return nil, "", err
	}
	var covered map[findings.Record]bool
	if len(page.Items) > 0 {
		if covered, err = h.coveredConflicts(ctx); err != nil {
			return nil, "", err
		}
	}
	for _, v := range page.Items {
		if v.Overfull || covered[findings.Record{Collection: c.ID, ID: v.ID}] {
			continue
		}
		item := h.itemOf(engine.InboxItem{Kind: "conflict", Collection: c.ID, Record: v.ID, View: v, Officer: v.UpdatedBy, AtMS: v.UpdatedMS})
		item.Conflicts = v.Conflicts
		if len(v.Disputes) > 0 {
			if v, err = h.Records.Get(ctx, c.ID, v.ID); err != nil {
				return nil, "", err
			}
			if item.Findings, err = h.presentFindings(ctx, h.Saver(ctx).Findings(c, v)); err != nil {
				return nil, "", err
			}
		}
		items = append(items, item)
	}
	return items, page.Next, nil
}

// forks lists the devices that run in two places.
func (h Handlers) forks(_ context.Context, cursor string, limit int) (items []inboxItem, next string, err error) {
	all, err := h.allForks()
	if err != nil {
		return nil, "", err
	}
	return pageOf(all, cursor, limit)
}

// pageOf returns one page of a list that is held in memory. The cursor is the ID of the previous page's last item.
func pageOf(all []inboxItem, cursor string, limit int) (items []inboxItem, next string, err error) {
	from := slices.IndexFunc(all, func(i inboxItem) bool { return i.ID == cursor }) + 1
	if from == 0 && cursor != "" {
		return nil, "", node.Errorf(node.Invalid, "Dấu trang không đọc được.", "the cursor can't be read")
	}
	to := min(len(all), from+limit)
	if to < len(all) {
		next = all[to-1].ID
	}
	return all[from:to], next, nil
}

func (h Handlers) allForks() (all []inboxItem, err error) {
	twins, err := h.Unfiltered.Twins()
	for _, t := range twins {
		all = append(all, inboxItem{Kind: "fork", ID: "fork." + t.Device.String(), DeviceName: h.DeviceName(t.Device), AtMS: t.AtMS, Twice: true})
	}
	return all, err
}

// waiting returns a function that lists, page by page, the items of one kind in the engine's inbox.
func (h Handlers) waiting(kind engine.InboxKind) func(context.Context, string, int) ([]inboxItem, string, error) {
	return func(ctx context.Context, cursor string, limit int) (items []inboxItem, next string, err error) {
		found, next, err := h.Unfiltered.Inbox(ctx, kind, cursor, limit)
		for _, i := range found {
			items = append(items, h.itemOf(i))
		}
		return items, next, err
	}
}

func (h Handlers) itemOf(i engine.InboxItem) inboxItem {
	out := inboxItem{
		Kind: string(i.Kind), ID: i.ID, Collection: i.Collection, Record: i.Record.String(), Number: i.Number, Officer: i.Officer, AtMS: i.AtMS,
	}
	if i.Device != (crdt.Device{}) {
		out.DeviceName = h.DeviceName(i.Device)
	}
	if i.Kind == engine.InboxEdited {
		out.Deleted = h.DeletionOf(i.Deletion)
	}
	c, ok := h.Pack().Collection(i.Collection)
	if !ok {
		return out
	}
	if i.View != nil {
		out.Title, out.Version, out.Damaged = h.TitleOf(c, i.View.Values), i.View.Version, i.View.Damaged
		out.Caption = h.CaptionOf(c, i.View.Values)
		out.Frozen = i.View.Edited && c.IsFrozen(i.View.Values)
	}
	if i.Kind == engine.InboxEdited && i.View != nil {
		out.Paid = i.View.Paid.Total()
	}
	for _, w := range i.Wrote {
		out.Wrote = append(out.Wrote, workspace.SaidOf(c, w))
		if text, _ := w.Value.(string); w.Field == c.TitleField {
			out.Title = text
		}
	}
	return out
}
