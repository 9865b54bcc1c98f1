package staff

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/imports/communes"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

var proposals = fields.Declare[struct {
	fields.Collection
	FullName  fields.Text `field:"HoTen"`
	Post      fields.Text `field:"ChucVu"`
	Roles     fields.List `field:"VaiTro"`
	Withdrawn fields.Flag `field:"DaRut"`
	Reviewed  fields.Flag `field:"DaXem"`
}]("officer_proposals", "stafflist")

// Province proposes officers to its communes.
type Province struct {
	part.Env
	Communes func() *communes.Index
	SaveIn   downlink.SaveIn
}

// Distribute returns what each commune gets of a list, and sends it if the list says so. A commune's rows replace its
// earlier proposals, so a corrected file withdraws what was wrong. Communes without rows keep theirs.
func (p *Province) Distribute(
	ctx context.Context, officer string, list communes.CommuneList,
) (d communes.Distribution, err error) {
	index := p.Communes()
	byCommune, err := p.divide(ctx, list, index, &d)
	if err != nil {
		return d, err
	}
	standing, err := p.standing()
	if err != nil {
		return d, err
	}
	out := downlink.NewOutbox(proposals, officer)
	for _, code := range slices.Sorted(maps.Keys(byCommune)) {
		scope := downlink.ScopeOf(code)
		share, changes := changesFor(scope, byCommune[code], standing[scope])
		share.Code, share.Name = code, index.Name(code)
		d.Communes = append(d.Communes, share)
		for part := range slices.Chunk(changes, crdt.MaxRecords) {
			out.Add(scope, part...)
		}
	}
	if !list.Send || out.Empty() {
		return d, nil
	}
	about := fmt.Sprintf("Đề xuất cán bộ cho %d xã", len(d.Communes))
	if err := p.Audit(ctx, audit.Act{Kind: audit.Officer, By: officer, About: about}); err != nil {
		return d, err
	}
	return d, out.Send(ctx, p.SaveIn)
}

// divide returns a file's usable rows by commune, and notes the others in d.
func (p *Province) divide(
	ctx context.Context, list communes.CommuneList, index *communes.Index, d *communes.Distribution,
) (map[string][]entry, error) {
	entries, sheets, err := read(ctx, list.Content, list.Sheets, p.Pack(), index)
	if err != nil {
		return nil, err
	}
	if list.Sheets == nil && !slices.ContainsFunc(entries, func(e entry) bool { return e.hasCommune }) {
		return nil, communes.ErrNoColumn
	}
	byCommune := map[string][]entry{}
	for _, e := range entries {
		switch code := e.commune.Code; {
		case e.fault.VI != "":
			d.Omit(e.row, "", e.fault)
		case e.doubt.VI != "":
			d.Omit(e.row, "", e.doubt)
		case !e.hasCommune:
			d.Omit(e.row, "", node.Text{VI: "trang tính này không có cột xã", EN: "its sheet has no column of communes"})
		case code == "":
			d.Omit(e.row, e.commune.Text, e.commune.Why)
		case len(byCommune[code]) == maxListed:
			d.Omit(e.row, index.Name(code), node.Textf("xã có hơn %d dòng", "it has over %d rows", maxListed))
		default:
			byCommune[code] = append(byCommune[code], e)
			continue
		}
		sheets.Sheet(e.sheet).Omit(e.row)
	}
	if d.Notes = sheets.Summary().All(); list.Sheets != nil {
		d.Layout = sheets.Layout()
	}
	return byCommune, nil
}

// standing returns each commune's proposals that aren't withdrawn.
func (p *Province) standing() (map[crdt.Scope][]engine.Placed, error) {
	records, err := proposals.List(p.Unfiltered)
	byScope := map[crdt.Scope][]engine.Placed{}
	for _, r := range records {
		if !proposals.Withdrawn.Get(r.Values) {
			byScope[r.Scope] = append(byScope[r.Scope], r)
		}
	}
	return byScope, err
}

// changesFor returns the changes that make a commune's proposals equal to its rows. A proposal's key is its content.
func changesFor(
	scope crdt.Scope, rows []entry, standing []engine.Placed,
) (share communes.CommuneShare, changes []engine.Change) {
	unlisted, alike := map[crdt.RecordID]bool{}, map[string]int{}
	for _, r := range standing {
		unlisted[r.ID] = true
	}
	for _, e := range rows {
		content := strings.Join(append([]string{e.name, e.post}, e.roles...), "\n")
		alike[content]++
		key := fmt.Sprint(downlink.Digest([]byte(content)), "/", alike[content])
		if id := proposals.IDOf(scope, key); unlisted[id] {
			delete(unlisted, id)
			continue
		}
		changes = append(changes, proposals.Put(key, proposals.FullName.Set(e.name), proposals.Post.Set(e.post),
			proposals.Roles.Set(e.roles), proposals.Withdrawn.Set(false)))
	}
	share = communes.CommuneShare{New: len(changes), Known: len(rows) - len(changes), Others: len(unlisted)}
	for _, r := range standing {
		if unlisted[r.ID] {
			changes = append(changes, proposals.Update(r.ID, proposals.Withdrawn.Set(true)))
		}
	}
	return share, changes
}
