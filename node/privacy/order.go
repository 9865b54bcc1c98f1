package privacy

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/office/scores"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

const (
	maxRecords = 200 // that are chosen for one plan
	maxReason  = 300 // characters
)

// ErasurePlan is exactly what an order would erase.
type ErasurePlan struct {
	Records []PlannedRecord `json:"records" nullable:"false"`
	Refused []RefusedRecord `json:"refused" nullable:"false" doc:"Chosen records and possible copies that stay."`
	Mark    string          `json:"mark" doc:"The order must repeat it. It changes when one of the records does."`

	records []record          // of Records
	targets []erasures.Target // of records
	reasons []record          // of all books; they were compared with the names in records
}

// PlannedRecord is what would be erased of one record.
type PlannedRecord struct {
	RecordSummary
	Fields  []node.Text `json:"fields" nullable:"false" doc:"The personal fields with a value, now or in the history."`
	Files   int         `json:"files" doc:"Including those that were removed from the record."`
	Open    bool        `json:"open" doc:"The office hasn't finished it."`
	Derived bool        `json:"derived" doc:"It was created from a chosen record, and may quote it."`
}

func (p PlannedRecord) isEmpty() bool { return len(p.Fields) == 0 && p.Files == 0 }

// RefusedRecord is a record that can't be erased, or that only may be a copy of a chosen one.
type RefusedRecord struct {
	RecordSummary
	Reason node.Text `json:"reason"`
}

var erasedAlready = node.Text{VI: "Đã xóa rồi.", EN: "It is erased already."}

// refusal returns why a record can't be erased, or nil.
func (r record) refusal() *node.Text {
	switch keep := r.c.Privacy.Keep; {
	case keep == schema.KeepForever:
		return &node.Text{
			VI: "Sổ này phải lưu vĩnh viễn (" + r.c.Privacy.Source + ").",
			EN: "This register must be kept for ever (" + r.c.Privacy.Source + ").",
		}
	case keep == schema.KeepWhileOpen && r.unfinished():
		return &node.Text{VI: "Chưa giải quyết xong nên chưa xóa được.", EN: "It is still open, so it can't be erased yet."}
	case len(r.personalFields()) == 0:
		return &node.Text{VI: "Sổ này không có ô dữ liệu cá nhân.", EN: "This register has no personal fields."}
	case len(r.unerasedFields()) == 0:
		return &erasedAlready
	case r.locked:
		return &node.Text{
			VI: "Phiếu này đã được mã hóa. Hãy xóa ở một máy được đánh dấu.",
			EN: "This sheet is encrypted. Erase it on a marked machine.",
		}
	}
	return nil
}

// Plan returns what an order for some records would erase. It includes their families, also if a record itself is
// erased already. A possible copy is pointed out, and stays.
func (s *Service) Plan(ctx context.Context, refs []string) (plan ErasurePlan, err error) {
	if err := s.atOffice(); err != nil {
		return plan, err
	}
	if len(refs) == 0 || len(refs) > maxRecords {
		return plan, node.Errorf(node.Invalid, "Hãy chọn từ 1 đến %d hồ sơ.", "choose 1 to %d records", maxRecords)
	}
	var queue []record
	for _, ref := range refs {
		r, err := s.requested(ref)
		if err != nil {
			return plan, err
		}
		queue = append(queue, r)
	}
	if plan.reasons, err = s.bookReasons(); err != nil {
		return plan, err
	}
	plan.Records, plan.Refused = []PlannedRecord{}, []RefusedRecord{}
	desk := s.reportsDesk()
	seen, mark := map[string]bool{}, sha256.New()
	for i := 0; i < len(queue); i++ {
		r := queue[i]
		if seen[r.ref()] {
			continue
		}
		seen[r.ref()] = true
		reason := r.refusal()
		if reason == nil {
			reason, err = s.addToPlan(ctx, &plan, r, i >= len(refs))
		}
		var relatives []record
		if goes := err == nil && (reason == nil || reason == &erasedAlready); goes && r.phrase != nil {
			relatives, err = s.repeats(ctx, desk, r)
		} else if goes {
			relatives, err = s.erasedWith(r, plan.reasons)
		}
		if err != nil {
			return plan, err
		}
		if queue = append(queue, relatives...); reason != nil {
			plan.Refused = append(plan.Refused, RefusedRecord{s.summary(r), *reason})
		} else {
			fmt.Fprintln(mark, r.ref(), r.Version)
		}
	}
	copies, err := s.possibleCopies(ctx, plan.records)
	if err != nil {
		return plan, err
	}
	for _, c := range copies {
		if !seen[c.Ref] {
			plan.Refused = append(plan.Refused, c)
			fmt.Fprintln(mark, c.Ref) // One that arrives after the preview has to be shown too.
		}
	}
	plan.Mark = hex.EncodeToString(mark.Sum(nil)[:16])
	return plan, nil
}

// addToPlan adds a record to a plan, or returns why not: not even its history has anything left.
func (s *Service) addToPlan(ctx context.Context, plan *ErasurePlan, r record, derived bool) (*node.Text, error) {
	planned, targets, err := s.planTargets(ctx, r)
	if err != nil {
		return nil, err
	}
	if (r.erased() || r.c.Privacy.Reusable) && planned.isEmpty() {
		return &erasedAlready, nil
	}
	planned.Derived = derived
	plan.Records, plan.records = append(plan.Records, planned), append(plan.records, r)
	plan.targets = append(plan.targets, targets...)
	return nil, nil
}

func (s *Service) planTargets(ctx context.Context, r record) (PlannedRecord, []erasures.Target, error) {
	if !r.former {
		planned, err := s.planRecord(r)
		targets := []erasures.Target{r.target()}
		if r.isHamletForm() && err == nil {
			targets, err = s.formTargets(r)
		}
		return planned, targets, err
	}
	planned := PlannedRecord{RecordSummary: s.summary(r), Fields: []node.Text{}}
	targets, err := s.formerTargets(ctx, r)
	for _, t := range targets {
		f, _ := r.c.Field(t.Fields[0])
		planned.Fields = append(planned.Fields, f.Label)
	}
	return planned, targets, err
}

func (s *Service) planRecord(r record) (PlannedRecord, error) {
	planned := PlannedRecord{RecordSummary: s.summary(r), Fields: []node.Text{}, Open: r.unfinished() && !r.Deleted}
	written, err := s.cfg.Unfiltered.EverWritten(r.c.ID, r.ID)
	for _, f := range r.personalFields() {
		switch {
		case r.isStatement():
			planned.Fields = append(planned.Fields, statementLabel)
		case r.phrase != nil:
			planned.Fields = append(planned.Fields, phraseLabel)
		case f.Type == schema.Files:
			planned.Files += len(written[f.ID])
		case len(written[f.ID]) > 0 || r.Values[f.Name] != nil:
			planned.Fields = append(planned.Fields, f.Label)
		}
	}
	return planned, err
}

// ErasureOrdered is the answer to an order.
type ErasureOrdered struct {
	Records int      `json:"records" doc:"How many were erased."`
	Orders  []string `json:"orders" nullable:"false" doc:"The orders' numbers; many records take several."`
}

// Order erases what a plan has shown. The caller has checked the administrator's password.
func (s *Service) Order(
	ctx context.Context, by auth.Officer, refs []string, mark, reason string,
) (done ErasureOrdered, err error) {
	s.ordering.Lock()
	defer s.ordering.Unlock()
	heads, err := s.importHeads()
	if err != nil {
		return done, err
	}
	plan, err := s.Plan(ctx, refs)
	switch {
	case err != nil:
		return done, err
	case len(plan.records) == 0:
		return done, &node.Error{Code: node.Conflict, Message: plan.Refused[0].Reason}
	case plan.Mark != mark:
		return done, node.Errorf(node.Conflict, "Có hồ sơ vừa thay đổi. Chưa xóa gì; hãy xem lại những gì sẽ bị xóa.",
			"a record has just changed; nothing was erased, so look again at what would go")
	}
	if reason, err = checkReason(reason, plan.records); err != nil {
		return done, err
	}
	if err := s.announce(ctx, by, reason, plan); err != nil {
		return done, err
	}
	request := erasures.Request{Officer: by.ID, By: by.Name, Reason: reason, Targets: plan.targets}
	for _, r := range plan.records {
		if r.isStatement() {
			if err := scores.ReplaceStatement(ctx, s.cfg.Unfiltered, by.Name, r.ID); err != nil {
				return done, err
			}
		}
	}
	if err := s.erasePhrases(ctx, by.Name, plan); err != nil {
		return done, err
	}
	apart, err := s.heldApart(plan)
	if err != nil {
		return done, err
	}
	if err := s.saveItems(ctx, by, append(comparedReasons(plan), apart...)); err != nil {
		return done, err
	}
	orders, err := s.cfg.Erasures.Order(ctx, request)
	if slices.ContainsFunc(plan.records, record.lacksPortalCode) {
		// The order stands, so its caller must not be told that it has failed.
		if err := s.noteCompared(ctx, by, orders, heads); err != nil {
			s.cfg.Log.Error("nobody will be asked about late copies of an erased dossier", "error", err)
		}
	}
	done.Records = len(plan.records)
	for _, id := range orders {
		done.Orders = append(done.Orders, erasures.Number(id))
	}
	return done, err
}

// target names all personal fields, including the empty ones, which an edit on its way may fill.
func (r record) target() erasures.Target {
	t := erasures.Target{Collection: r.c.ID, Record: r.ID}
	if r.c.Privacy.Reusable || r.phrase != nil {
		t.Through = r.Version
	}
	counter, counts := r.c.Kept(schema.KeeperErasures)
	for _, f := range r.personalFields() {
		t.Fields = append(t.Fields, f.Name)
		files := fields.List(f.Name).Get(r.Values)
		if f.Type == schema.Files && counts && len(files) > 0 && !r.Deleted {
			t.Note = map[string]any{counter.Name: int64(len(files))}
		}
	}
	return t
}

// longNumber finds what may be an identity number or a telephone.
var longNumber = lazyregexp.New(`(\d[ .]?){9}`)

// checkReason refuses a reason that would put personal data into the audit log, which can't be erased. It doesn't
// compare with restricted records, since its answer would let the administrator guess a complainant's name.
func checkReason(reason string, records []record) (string, error) {
	reason = strings.Join(strings.Fields(reason), " ")
	if reason == "" || utf8.RuneCountInString(reason) > maxReason {
		return "", node.Errorf(node.Invalid, "Hãy ghi lý do, tối đa %d ký tự, ví dụ: theo đơn đề nghị ngày 3/12.",
			"give a reason of at most %d characters, such as: as requested on 3 December", maxReason)
	}
	personal := longNumber.MatchString(reason)
	for _, r := range records {
		personal = personal || r.phrase != nil && names.Mentions(reason, r.phrase.In(r.phrase.cell))
		for _, fields := range r.c.People() {
			name := r.person(fields).written
			personal = personal || !r.restricted() && len(fold.Words(name)) > 1 && names.Mentions(reason, name)
		}
	}
	if personal {
		return "", node.Errorf(node.Invalid,
			"Lý do được lưu mãi trong nhật ký, nên đừng ghi họ tên, số định danh hay số điện thoại của người dân.",
			"the reason stays in the log for ever, so leave out the citizen's name, identity number and telephone")
	}
	return reason, nil
}

// announce writes the audit event and tells the leaders. It comes first, so that nothing is erased untold.
func (s *Service) announce(ctx context.Context, by auth.Officer, reason string, plan ErasurePlan) error {
	var numbers []string
	for _, r := range plan.Records {
		numbers = append(numbers, strings.TrimSpace(r.Register.VI+" "+r.Number))
	}
	about := fmt.Sprintf("%d hồ sơ: %s", len(numbers), joinWithin(numbers, 270))
	if err := s.cfg.Audit(ctx, audit.Act{Kind: audit.Erase, By: by.Name, About: about, Why: reason}); err != nil {
		return err
	}
	return s.cfg.Notify(ctx, notices.Notice{Leaders: true, Text: node.Textf(
		"%.100s đã ra lệnh xóa vĩnh viễn dữ liệu cá nhân của %d hồ sơ (%s). Lý do: %s",
		"%.100s ordered personal data erased for good. Records: %d (%s). Reason: %s",
		by.Name, len(numbers), joinWithin(numbers, 120), reason)})
}

// joinWithin joins as many whole items as fit into some characters, and marks that others are left out.
func joinWithin(items []string, limit int) string {
	text := strings.Join(items, ", ")
	for n := len(items) - 1; n >= 0 && utf8.RuneCountInString(text) > limit; n-- {
		text = strings.Join(append(items[:n:n], "…"), ", ")
	}
	return text
}
