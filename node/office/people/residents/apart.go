package residents

import (
	"context"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file asks in the inbox about a birth or a death that one machine accepted and another dismissed, or that they
// accepted for different residents or households.

var decisionFields = []string{
	"QuyetDinh", "NhanKhau", "HoCuaTre", "ChaMe", "CanBo", "Luc", "TinhTrangCu", "TuNgayCu", "HoSoCu",
}

// decidedApart is the rule. While there is no such decision, it costs one look at the index.
func (s *Service) decidedApart(ctx context.Context) (all []findings.Finding, err error) {
	records, err := findings.Conflicted(ctx, s.cfg.Unfiltered, decisionCollection, decisionFields...)
	if err != nil || len(records) == 0 {
		return nil, err
	}
	r, err := s.reader(ctx, s.cfg.Unfiltered)
	if err != nil {
		return nil, err
	}
	for _, v := range records {
		dossier, err := crdt.ParseRecordID(fields.Text("HoSo").Get(v.Values))
		if err != nil {
			continue // Such a decision counts nowhere.
		}
		changed, err := r.changedBy(dossier)
		if err != nil {
			return nil, err
		}
		d := dispute{v, dossier, findings.Sides(v, decisionFields...), changed, map[any]households.Resident{}}
		if err := d.findParents(r); err != nil {
			return nil, err
		}
		all = append(all, s.askAbout(d))
	}
	return all, nil
}

// dispute is the differing decisions on one dossier, with the residents whom they have added or marked as dead.
type dispute struct {
	record  *engine.View
	dossier households.ID
	sides   []findings.Side
	changed []households.Resident
	parents map[any]households.Resident // by a side's ChaMe, if the sides differ in the child's household
}

func (d dispute) findParents(r reader) error {
	for _, side := range d.sides {
		id, err := crdt.ParseRecordID(fields.Text("ChaMe").Get(side.Values))
		if err != nil || !slices.Contains(d.record.Conflicts, "HoCuaTre") {
			continue
		}
		if parent, err := r.person(id); err == nil {
			d.parents[side.Values["ChaMe"]] = parent
		} else if node.CodeOf(err) != node.NotFound {
			return err
		}
	}
	return nil
}

// isBirth reports whether an acceptance has added its resident. That of a death notes her earlier status.
func (d dispute) isBirth() bool {
	return slices.ContainsFunc(d.sides, func(side findings.Side) bool {
		decided := decisionOf(side.Values)
		return decided.verdict == Accepted && decided.before.Status == ""
	})
}

func (s *Service) askAbout(d dispute) findings.Finding {
	f := findings.Finding{
		Kind: "life_event", Fields: decisionFields,
		Records: []findings.Record{{Collection: dossiers, ID: d.dossier}, {Collection: decisionCollection, ID: d.record.ID}},
		Question: node.Textf("Hai nơi quyết định khác nhau về việc ghi hồ sơ này vào sổ nhân khẩu. Giữ quyết định nào?",
			"Two places have decided differently what this dossier changes among the residents. Which decision stands?"),
	}
	for _, p := range d.changed {
		f.Records = append(f.Records, findings.Record{Collection: households.Residents, ID: p.ID})
	}
	for i, side := range d.sides {
		outcome, values := s.outcome(d, side)
		at := time.UnixMilli(side.AtMS).In(s.cfg.Pack().Zone()).Format("15:04 02/01/2006")
		f.Choices = append(f.Choices, findings.Choice{
			ID: strconv.Itoa(i), Text: node.Textf("%s ghi lúc %s: %s", "%s at %s: %s", side.Officer, at, outcome),
			Check: func(ctx context.Context, caller route.Caller) error {
				if err := caller.Need(ctx, schema.SeeResidents); err != nil {
					return err
				}
				_, err := d.settling(values)
				return err
			},
			Apply: func(ctx context.Context, caller route.Caller) error {
				changes, err := d.settling(values)
				if err == nil {
					_, err = households.Save(ctx, caller.Records, s.cfg.Pack(), caller.Officer.Name, changes...)
				}
				return err
			},
		})
	}
	return f
}

// outcome describes a side, and returns the decision that choosing it saves. If an acceptance has been undone in its
// resident meanwhile, the dossier proposes its change again.
func (s *Service) outcome(d dispute, side findings.Side) (node.Text, map[string]any) {
	decided, values := decisionOf(side.Values), maps.Clone(side.Values)
	i := slices.IndexFunc(d.changed, func(p households.Resident) bool { return p.ID.String() == decided.resident })
	switch {
	case decided.verdict == Dismissed:
		return node.Textf("Bỏ qua, không sửa sổ", "Dismiss it, and change nobody"), values
	case decided.verdict != Accepted || i < 0:
		values["QuyetDinh"], values["NhanKhau"] = string(Open), nil
		return node.Textf("Mở lại đề xuất để chọn từ đầu", "Open the proposal again, to decide again"), values
	}
	p := d.changed[i]
	parent, isPlaced := d.parents[values["ChaMe"]]
	if isPlaced {
		p = livingWith(parent, p)
	}
	who := p.Name
	for _, detail := range []string{households.ShowDay(string(p.Born)), households.HamletName(s.cfg.Pack(), p.Hamlet)} {
		if detail != "" {
			who += ", " + detail
		}
	}
	if isPlaced {
		return node.Textf("Thêm trẻ %s, cùng hộ với %s", "Add the child %s, in the household of %s", who,
			strings.TrimSpace(parent.Name+" "+parent.Born.Year())), values
	}
	if d.isBirth() {
		return node.Textf("Thêm trẻ %s", "Add the child %s", who), values
	}
	return node.Textf("Người mất là %s", "The deceased is %s", who), values
}

// settling returns the changes that save one decision, and undo the others. All its fields are written again, so that
// it conflicts with another choice that is made meanwhile.
func (d dispute) settling(chosen map[string]any) ([]engine.Change, error) {
	var decided []decision
	for _, side := range d.sides {
		decided = append(decided, decisionOf(side.Values))
	}
	isChosen := func(p households.Resident) bool { return p.ID.String() == decisionOf(chosen).resident }
	changes, err := undo(d.isBirth(), slices.DeleteFunc(slices.Clone(d.changed), isChosen), decided...)
	for _, p := range d.changed {
		if parent, isPlaced := d.parents[chosen["ChaMe"]]; isPlaced && isChosen(p) && p != livingWith(parent, p) {
			changes = append(changes, households.Update(p, livingWith(parent, p)))
		}
	}
	return append(changes, engine.Change{
		Collection: decisionCollection, Record: &d.record.ID, Seen: d.record.Version, Values: chosen, Anew: true,
	}), err
}
