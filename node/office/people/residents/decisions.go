package residents

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Verdict is what an officer has said of a proposal.
type Verdict string

// The verdicts.
const (
	Open      Verdict = "open" // nothing yet, or it was taken back
	Accepted  Verdict = "accepted"
	Dismissed Verdict = "dismissed"
)

// decisionCollection has one record for each dossier, whose ID is its key. So has the child whom a birth adds, so that
// two machines that accept one birth add one child.
const decisionCollection = "life_event_decisions"

// shownDays is how long a decision stays in the list. After that, it is taken back on the dossier's page.
const shownDays = 30

type decision struct {
	verdict  Verdict
	by       string
	atMS     int64
	resident string
	before   households.Resident // of a death: only her Status, Since and Dossier, as they were
}

func decisionOf(values map[string]any) decision {
	text := func(name fields.Text) string { return name.Get(values) }
	d := decision{
		verdict: Verdict(text("QuyetDinh")), by: text("CanBo"), resident: text("NhanKhau"),
		before: households.Resident{Status: households.Status(text("TinhTrangCu")), Since: text("TuNgayCu")},
	}
	d.before.Dossier, _ = crdt.ParseRecordID(text("HoSoCu")) // Most have none.
	d.atMS = fields.Number("Luc").Get(values)
	return d
}

// decisions are those that stand, by dossier.
type decisions map[households.ID]decision

func (s *Service) decisions() (decisions, error) {
	all := decisions{}
	err := s.cfg.Unfiltered.Each(decisionCollection, func(values map[string]any) error {
		d := decisionOf(values)
		dossier, err := crdt.ParseRecordID(fields.Text("HoSo").Get(values))
		if err == nil && (d.verdict == Accepted || d.verdict == Dismissed) {
			all[dossier] = d
		}
		return nil
	})
	return all, err
}

// since returns the dossiers that were decided after a moment, the latest first.
func (all decisions) since(moment time.Time) (ids []households.ID) {
	for id, d := range all {
		if d.atMS >= moment.UnixMilli() {
			ids = append(ids, id)
		}
	}
	slices.SortFunc(ids, func(a, b households.ID) int {
		return cmp.Or(cmp.Compare(all[b].atMS, all[a].atMS), slices.Compare(a[:], b[:]))
	})
	return ids
}

var errChanged = node.Errorf(node.Conflict, "Việc này vừa thay đổi. Chưa ghi gì; hãy xem lại.",
	"this proposal has just changed; nothing was saved, so look at it again")

// Decide accepts or dismisses a dossier's proposal, or takes that back. The decision and the change to the copy are
// saved together.
func (s *Service) Decide(
	ctx context.Context, records *visible.Records, by auth.Officer, dossier string, said LifeEventDecision,
) error {
	s.deciding.Lock()
	defer s.deciding.Unlock()
	current, err := s.Events(ctx, records, dossier)
	if err != nil {
		return err
	}
	if len(current.Events) != 1 || (current.Events[0].Verdict == Open) == (said.Verdict == Open) {
		return errChanged
	}
	r, err := s.reader(ctx, records)
	if err != nil {
		return err
	}
	record, err := r.open(dossiers, dossier)
	if err != nil {
		return err
	}
	event := current.Events[0]
	values := map[string]any{
		"HoSo": event.Dossier, "QuyetDinh": string(said.Verdict), "CanBo": by.Name, "Luc": s.cfg.Now().UnixMilli(),
		"NhanKhau": nil, "TinhTrangCu": nil, "TuNgayCu": nil, "HoSoCu": nil, "HoCuaTre": nil, "ChaMe": nil,
	}
	var changes []engine.Change
	switch {
	case said.Verdict == Accepted:
		changes, err = s.accept(r, event, record, said.Resident, values)
	case event.Verdict == Accepted:
		changes, err = s.takeBack(r, event, record.ID)
	}
	if err != nil {
		return err
	}
	changes = append(changes, engine.Change{Collection: decisionCollection, Key: event.Dossier, Values: values})
	_, err = households.Save(ctx, records, r.pack, by.Name, changes...)
	return err
}

// accept returns the change to the copy, and adds what taking it back needs to the decision's values.
func (s *Service) accept(
	r reader, event LifeEvent, dossier *engine.View, candidate string, values map[string]any,
) ([]engine.Change, error) {
	id, err := crdt.ParseRecordID(candidate)
	if err != nil || !slices.ContainsFunc(event.Candidates, func(c ResidentCard) bool { return c.ID == candidate }) {
		return nil, node.Errorf(node.Invalid, "Hãy chọn một người trong số được gợi ý.", "choose one of the candidates")
	}
	if event.Kind == birth {
		parent, err := r.person(id)
		values["NhanKhau"] = households.IDOf(s.cfg.Scope, households.Residents, event.Dossier).String()
		values["HoCuaTre"], values["ChaMe"] = parent.Household.String(), candidate
		return []engine.Change{households.Create(event.Dossier, child(event, dossier, parent))}, err
	}
	chosen, err := r.resident(r.recordWithNumber(id, event.Number))
	values["NhanKhau"] = chosen.ID.String()
	values["TinhTrangCu"], values["TuNgayCu"] = string(chosen.Status), chosen.Since
	if chosen.Dossier != (households.ID{}) {
		values["HoSoCu"] = chosen.Dossier.String()
	}
	dead := chosen
	dead.Status, dead.Since, dead.Dossier = households.Died, event.Died, dossier.ID
	return []engine.Change{households.Update(chosen, dead)}, err
}

// recordWithNumber returns the record of a merged resident that has an identity number, or else the given one. A death
// is recorded there, so that it stays with the right person if the merge turns out to be wrong.
func (r reader) recordWithNumber(id households.ID, number string) households.ID {
	for _, m := range r.merges.Members(duplicates.Resident(id)) {
		if m.IsResident() && !m.Deleted && number != "" && schema.Number(m.Number) == number {
			return m.ID
		}
	}
	return id
}

// takeBack returns the changes that undo an acceptance. It leaves alone what officers have corrected since. Machines
// that were out of touch may each have chosen another resident for one death, and all of those are restored.
func (s *Service) takeBack(r reader, event LifeEvent, dossier households.ID) ([]engine.Change, error) {
	decided, err := s.decisions()
	if err != nil {
		return nil, err
	}
	changed, err := r.changedBy(dossier)
	if err != nil {
		return nil, err
	}
	return undo(event.Kind == birth, changed, decided[dossier])
}

// undo returns the changes that put back some residents whom the decisions on a dossier have changed.
func undo(isBirth bool, changed []households.Resident, decided ...decision) (changes []engine.Change, err error) {
	for _, p := range changed {
		switch {
		case isBirth && p.Copy != (households.ID{}):
			return nil, node.Errorf(node.Conflict,
				"Trẻ đã có tên trong một danh sách mới hơn. Nếu vẫn cần bỏ, hãy xóa ở trang của trẻ.",
				"a newer list names the child; if she has to go all the same, delete her on her own page")
		case isBirth:
			changes = append(changes, engine.Change{Collection: households.Residents, Record: &p.ID, Delete: true})
		case hasDied(p):
			restored := p
			restored.Status, restored.Since, restored.Dossier = households.Present, "", households.ID{}
			for _, d := range decided {
				if d.resident == p.ID.String() {
					restored.Status, restored.Since, restored.Dossier = d.before.Status, d.before.Since, d.before.Dossier
				}
			}
			changes = append(changes, households.Update(p, restored))
		}
	}
	return changes, err
}

// changedBy returns the residents whom a dossier has added or marked as dead.
func (r reader) changedBy(dossier households.ID) (people []households.Resident, err error) {
	found, err := r.where(households.Residents, households.FieldDossier, dossier)
	for _, v := range found {
		people = append(people, households.ResidentOf(v.ID, v.Values))
	}
	return people, err
}
