package rules

import (
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/dossiers/holidays"
	"github.com/vungxa/vungxa/node/records/engine"
)

const (
	daysCollection = "office_days"
	// wholeYear marks the content of a rule that [Book.ConfirmYear] wrote. It is no field, so a program that doesn't
	// know it still follows each day as an ordinary rule.
	wholeYear = "CaNam"
)

// YearDay is a day off in a year's calendar, or a day that is worked in exchange for one.
type YearDay struct {
	Day  string `json:"day" format:"date"`
	Work bool   `json:"work,omitempty"`
	Name string `json:"name" maxLength:"200"`
}

// ConfirmYear sends a year's days to all communes, where they replace the proposed days and an earlier confirmation.
// Each day is a rule, and a commune gets them together or not at all. The earlier ones are withdrawn after that, so the
// year stays confirmed, and a retry completes an interrupted call.
func (b *Book) ConfirmYear(ctx context.Context, by string, year int, days []YearDay, basis string) error {
	if err := b.checkYear(year, days); err != nil {
		return err
	}
	kept := map[string]bool{}
	var changes []engine.Change
	for _, day := range days {
		content := map[string]any{"Ten": strings.TrimSpace(day.Name), "LamViec": day.Work, wholeYear: true}
		values, err := b.record(Draft{Kind: daysCollection, Values: content, From: day.Day, Basis: basis})
		if err != nil {
			return err
		}
		edition := newEdition(append(values, stored.By.Set(by)))
		kept[edition.Key], changes = true, append(changes, edition)
	}
	kind, c, _ := b.kind(daysCollection)
	outdated, err := stored.Where(b.Engine, func(p engine.Placed) bool {
		w, ok := kind.ruled(c, p.Values)
		return ok && !w.isWithdrawn() && w.WholeYear && holidays.YearOf(w.From) == year && !kept[idOf(p.Values)]
	})
	if err != nil {
		return err
	}
	withdrawals := map[string][]engine.Change{}
	for _, p := range outdated {
		commune, last := downlink.CommuneOf(p.Scope), dayBefore(stored.From.Get(p.Values))
		withdrawals[commune] = append(withdrawals[commune], stored.Update(p.ID, stored.Until.Set(last)))
	}
	out := downlink.NewOutbox(stored, by)
	for _, commune := range b.Communes {
		scope := downlink.ScopeOf(commune.Code)
		out.Add(scope, changes...)
		for some := range slices.Chunk(withdrawals[commune.Code], crdt.MaxRecords) {
			out.Add(scope, some...)
		}
	}
	return out.Send(ctx, b.SaveIn)
}

func (b *Book) checkYear(year int, days []YearDay) error {
	if holidays.Announced(b.Pack, year) {
		return node.Errorf(node.Invalid, "Phần mềm đã có lịch nghỉ năm %d. Muốn đổi một ngày, hãy gửi quy định về ngày đó.",
			"the program already has the days off of %d; to change a day, send a rule about that day", year)
	}
	seen := map[string]bool{}
	for _, day := range days {
		switch {
		case holidays.YearOf(day.Day) != year:
			return node.Errorf(node.Invalid, "Ngày %s không thuộc năm %d.", "%s isn't in %d", day.Day, year)
		case seen[day.Day]:
			return node.Errorf(node.Invalid, "Ngày %s được ghi hai lần.", "%s is listed twice", day.Day)
		case strings.TrimSpace(day.Name) == "":
			return node.Errorf(node.Invalid, "Hãy ghi tên gọi của ngày %s.", "give %s a name", day.Day)
		}
		seen[day.Day] = true
	}
	if len(days) == 0 || len(days) > crdt.MaxRecords {
		return node.Errorf(node.Invalid, "Lịch cần có từ 1 đến %d ngày.", "a calendar needs 1 to %d days", crdt.MaxRecords)
	}
	return nil
}
