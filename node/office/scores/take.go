package scores

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
)

// allowed returns the kinds of step that somebody may take with an officer's sheet as it stands.
func (r *reading) allowed(who, officer string) []string {
	own, status := who == officer, r.state(officer).status()
	var kinds []string
	switch {
	case !r.sees(who, officer) || status == open && !r.isScored(officer):
	case own && status == open:
		kinds = []string{submit, stateWork, retract}
	case own && status == submitted:
		kinds = []string{reopen}
	case own:
		kinds = []string{object}
	case status == open && r.hasEnded: // Otherwise she could keep a bad month out of her year by not submitting it.
		kinds = []string{confirm, mark, split}
	case status == open:
		kinds = []string{mark, split}
	case status == submitted:
		kinds = []string{confirm, reopen, mark, split}
	default:
		kinds = []string{reopen}
	}
	return slices.DeleteFunc(append([]string{}, kinds...), func(kind string) bool {
		if r.isLocked(officer) && needsKey(who, officer, kind) {
			return true
		}
		return r.period.isYear() && slices.Contains([]string{stateWork, retract, mark, split}, kind)
	})
}

// needsKey reports whether a step depends on what the earlier ones say. To add work, submit or withdraw, an officer
// needs only her sheet's status, which isn't encrypted.
func needsKey(who, officer, kind string) bool {
	return who != officer || !slices.Contains([]string{stateWork, submit, reopen}, kind)
}

var (
	errNotNow = node.Errorf(node.Conflict,
		"Bạn không làm được bước này với phiếu ở tình trạng hiện nay. Không ai tự xác nhận phiếu của mình.",
		"you can't take this step with the sheet as it stands; nobody confirms her own")
	errChanged = node.Errorf(node.Conflict, "Phiếu vừa thay đổi. Hãy xem lại số liệu rồi xác nhận.",
		"the sheet has just changed; look at its numbers again, and then confirm it")
	errNoReason = invalid("Hãy ghi lý do.", "give a reason")
	errNoLine   = invalid("Việc này không có trong phiếu.", "the sheet has no such piece of work")
)

// Take stores a step, and returns the sheet after it.
func (o *Office) Take(ctx context.Context, caller route.Caller, path *SheetPath, in ScoreRequest) (ScoreSheet, error) {
	r, officer, err := o.open(ctx, caller, path)
	if err != nil {
		return ScoreSheet{}, err
	}
	if r.isLocked(officer.ID) && needsKey(caller.Officer.ID, officer.ID, in.Kind) {
		return ScoreSheet{}, engine.ErrLocked
	}
	if !slices.Contains(r.allowed(caller.Officer.ID, officer.ID), in.Kind) {
		return ScoreSheet{}, errNotNow
	}
	next := content{ScoreRequest: ScoreRequest{Kind: in.Kind, Reason: strings.TrimSpace(in.Reason)}, By: caller.Officer.ID}
	if next.Reason == "" && slices.Contains([]string{mark, split, reopen, object}, in.Kind) {
		return ScoreSheet{}, errNoReason
	}
	var changes []engine.Change
	switch in.Kind {
	case stateWork:
		next.Statement, err = in.Statement, r.checkStatement(in.Statement)
	case retract, mark:
		next.Line, next.Mark, err = in.Line, in.Mark, r.checkLine(officer.ID, in)
	case split:
		next.Line, next.To, next.Percent = in.Line, in.To, in.Percent
		changes, err = r.splitWork(caller.Officer.ID, officer.ID, in)
	case submit:
		next.Assessment, err = r.assessOwn(officer.ID, in.Assessment)
	case reopen:
		if next.ends = r.state(officer.ID).standing(); r.state(officer.ID).confirmation == nil {
			next.Kind = withdraw
		}
	case confirm:
		err = r.confirmInto(&next, officer.ID, in)
	}
	if err != nil {
		return ScoreSheet{}, err
	}
	change, err := newStep(sheetID{r.period, officer.ID}, r.state(officer.ID).nextPosition(), next)
	if err == nil {
		err = storedSteps.Save(ctx, o.Unfiltered, caller.Officer.Name, append(changes, change)...)
	}
	if err != nil {
		return ScoreSheet{}, err
	}
	return o.Sheet(ctx, caller, path)
}

func newStep(id sheetID, position int64, next content) (engine.Change, error) {
	c, grade := storedSteps, ""
	if next.Kind == confirm {
		grade = next.Assessment.Grade
	}
	packed, err := pack(next)
	return c.Create(
		c.Period.Set(int64(id.period)), c.Officer.Set(id.officer), c.Position.Set(position),
		c.Kind.Set(next.Kind), c.Grade.Set(grade), c.Content.Set(packed), c.Ends.Set(next.ends),
	), err
}

func (r *reading) checkStatement(s *ScoreStatement) error {
	if s != nil && strings.TrimSpace(s.Text) != "" && s.Quantity > 0 {
		if _, ok := r.catalogue.product(s.Product); ok {
			return nil
		}
	}
	return invalid("Hãy ghi việc đã làm, chọn sản phẩm trong danh mục và ghi số lượng.",
		"say what the work was, choose its product from the catalogue, and give its quantity")
}

func (r *reading) checkLine(officer string, in ScoreRequest) error {
	found := slices.ContainsFunc(r.shown(officer).Entries, func(e ScoreEntry) bool {
		return e.Key == in.Line && (in.Kind != retract || e.Stated)
	})
	switch {
	case !found:
		return errNoLine
	case in.Kind == mark && in.Mark == nil:
		return invalid("Hãy ghi nhận xét về việc này.", "say what was found about this work")
	case in.Kind == retract && r.state(officer).marks[in.Line] != ScoreMark{}:
		return invalid("Cấp trên đã nhận xét việc này, nên không bỏ được.", "your head has marked it, so it stays")
	}
	return nil
}

// splitWork returns the change that gives an officer a part of some work on a sheet, in that sheet's month. The parts
// never add up to more than the whole (art. 18.1.c).
func (r *reading) splitWork(who, officer string, in ScoreRequest) ([]engine.Change, error) {
	p, inRegister := r.pieces[in.Line]
	if !inRegister || r.checkLine(officer, in) != nil {
		return nil, errNoLine
	}
	if _, known := r.officer(in.To); !known || !r.judges(who, in.To) {
		return nil, invalid("Chỉ chia được cho người do bạn đánh giá.", "a part can only go to an officer whom you judge")
	}
	if holder := p.Holders[len(p.Holders)-1].Officer; !r.judges(who, holder) {
		return nil, invalid("Chỉ cấp trên của người giữ việc mới chia được việc này.",
			"only a head of the officer who holds this work can split it")
	}
	left := 100
	for _, part := range p.Parts {
		if part.Officer != in.To || part.Month != r.span.From {
			left -= part.Percent
		}
	}
	if in.Percent < 0 || in.Percent > max(0, left) {
		return nil, invalid("Việc này chỉ còn %d%% chưa chia.", "only %d%% of this work is left to split", max(0, left))
	}
	c := storedParts
	return []engine.Change{c.Put(fmt.Sprint(in.Line, "/", r.period, "/", in.To), c.Work.Set(in.Line),
		c.Period.Set(int64(r.period)), c.Officer.Set(in.To), c.Percent.Set(int64(in.Percent)))}, nil
}

// assess checks an assessment, and returns it complete. The program never enters a grade.
func (r *reading) assess(officer string, in *ScoreAssessment) (*ScoreAssessment, error) {
	var a ScoreAssessment
	if in != nil {
		a = *in
	}
	if r.period.isYear() {
		if a.General, a.Met = nil, nil; !r.pack.CodeLists["XepLoai"].Has(a.Grade) {
			return nil, invalid("Hãy chọn mức xếp loại.", "choose a grade")
		}
		a.Paper = slices.SortedFunc(slices.Values(a.Paper), func(x, y ScoreOnPaper) int { return x.Month - y.Month })
		for i, paper := range a.Paper {
			begins := (r.period + period(paper.Month)).span(r.pack.Zone()).From
			if !paper.isValid() || begins > r.span.To || i > 0 && a.Paper[i-1].Month == paper.Month {
				return nil, invalid("Tháng %d: chỉ ghi một điểm từ 0 đến 100, và không ghi cho tháng chưa tới.",
					"month %d: give one score from 0 to 100, and none for a month that hasn't begun", paper.Month)
			}
			if r.states[sheetID{r.period + period(paper.Month), officer}].status() == submitted {
				return nil, invalid("Phiếu tháng %d đã gửi và đang chờ xác nhận, nên không ghi điểm trên giấy cho tháng đó.",
					"month %d was submitted here and awaits confirmation, so it takes no score from paper", paper.Month)
			}
		}
		return new(r.complete(officer, a)), nil
	}
	if len(a.Paper) > 0 {
		return nil, invalid("Điểm chấm trên giấy được ghi ở phiếu năm.", "scores from paper belong on the year's sheet")
	}
	if a.Grade != "" {
		return nil, invalid("Tháng chỉ có điểm; xếp loại theo năm.", "a month has a score, and only a year has a grade")
	}
	if len(a.General) != len(r.rules.General) {
		return nil, invalid("Hãy chấm đủ các tiêu chí chung.", "give points for every general criterion")
	}
	for i, points := range a.General {
		if most := r.rules.General[i]; !(points >= 0 && points <= most) {
			return nil, invalid("Tiêu chí thứ %d được từ 0 đến %v điểm.", "criterion %d takes 0 to %v points", i+1, most)
		}
	}
	return new(r.complete(officer, a)), nil
}

// assessOwn is assess for the officer herself. She writes no comment in her head's name. A failure under her isn't
// stored as her own word, since that sheet may yet be corrected.
func (r *reading) assessOwn(officer string, in *ScoreAssessment) (*ScoreAssessment, error) {
	a, err := r.assess(officer, in)
	if err != nil {
		return nil, err
	}
	a.Comment = ""
	if len(a.Met) > 0 && r.hasFailedSubordinate(officer) {
		a.Met[0] = true
	}
	return a, nil
}

// confirmInto fills in a confirmation. It takes a reason to differ from the officer, to confirm what she hasn't
// submitted, and to enter the result of a body outside the office.
func (r *reading) confirmInto(next *content, officer string, in ScoreRequest) (err error) {
	if in.Version != r.version(officer) {
		return errChanged
	}
	if next.Assessment, err = r.assess(officer, in.Assessment); err != nil {
		return err
	}
	own, decided := r.complete(officer, r.state(officer).own), *next.Assessment
	agrees := own.agrees(decided) && r.state(officer).submission != nil
	if next.Reason == "" && r.scoredAs(officer) == asOutsideHead {
		return invalid("Phiếu này do cơ quan cấp trên đánh giá. Hãy ghi văn bản báo kết quả vào ô lý do.",
			"a body outside the office judges this sheet; give the document with its result as the reason")
	}
	if next.Reason == "" && !agrees {
		return errNoReason
	}
	next.DropsPaper = len(own.Paper) > 0 && len(decided.Paper) == 0
	next.Kept = new(r.live(officer, decided))
	return nil
}
