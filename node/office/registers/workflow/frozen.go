package workflow

import (
	"context"
	"slices"
	"strconv"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file has the rules of registers whose records are signed and numbered: the pack's keys frozen and numbering.

// checkStrictMove refuses a workflow move in a register with frozen statuses if the record has changed since version
// seen, or has conflicts. Other registers accept the move and leave a conflict, but nobody may sign an unseen text.
func (o *Office) checkStrictMove(c *schema.Collection, m *schema.Move, v *engine.View, seen string) error {
	if c.Frozen == nil {
		return nil
	}
	if seen != v.Version {
		return node.Errorf(node.Conflict, "Văn bản vừa thay đổi. Hãy xem lại rồi thử lại.",
			"the document has just changed; look at it, and try again")
	}
	if len(v.Conflicts) > 0 {
		return node.Errorf(node.Conflict, "Hai máy đã sửa văn bản này khác nhau. Hãy mở văn bản và chọn giá trị đúng trước.",
			"two machines have changed this document differently; open it, and choose the right values first")
	}
	if m.ForLeader() || !m.Approves {
		return nil
	}
	may, err := o.Approves(c, v.Values)
	if err == nil && !may {
		err = node.Errorf(node.Forbidden, "Chỉ người soạn, trưởng bộ phận hoặc lãnh đạo mới làm được bước này.",
			"only the drafter, the head of the department or a leader can take this step")
	}
	return err
}

// guardFrozen refuses changes to a frozen record, and changes of status that would go round the moves.
func (s *saving) guardFrozen(context.Context) error {
	if s.c.Frozen == nil {
		return nil
	}
	_, byMove := s.said[s.stepsField()]
	status := s.c.StatusField
	starts := s.id == nil && s.said[status] == s.c.Starts
	if s.changes(status) && !byMove && !starts {
		return refuse(status, "chỉ đổi được bằng các nút trên trang của văn bản", "changes only by the document's buttons")
	}
	if n := s.c.Numbering; n != nil && !byMove && s.c.ConsecutiveNumber(s.before) == "" {
		for _, name := range []string{n.Number, n.Date} {
			if s.changes(name) {
				return refuse(name, "chỉ có khi văn bản được ban hành; hãy để trống", "comes with the issue; leave it empty")
			}
		}
	}
	if s.id != nil && disputedSteps(s.view) != nil { // Choosing a field would put an unsigned text under the signature.
		return s.c.RefuseFrozen(s.before, s.said, nil)
	}
	return s.c.RefuseFrozen(s.before, s.said, s.conflicts)
}

// keepRestricted refuses to lift a document's restriction while the record that it answers and quotes is restricted.
func (s *saving) keepRestricted(ctx context.Context) error {
	if s.c.Frozen == nil || !s.c.IsSecret(s.before) {
		return nil
	}
	from, err := (&Office{Engine: s.Whole, Desk: s.Desk}).origin(ctx, s.c, s.before)
	if err != nil || from.View == nil {
		return err
	}
	for name, value := range secrecy(s.c, s.collection(from.View), from.View.Values) {
		if s.changes(name) && s.said[name] != value {
			return refuse(name, "việc gốc còn hạn chế người xem, nên hãy để như cũ", "what it answers is still restricted")
		}
	}
	return nil
}

func (s *saving) stepsField() string {
	if f, ok := s.c.Kept(schema.KeeperSteps); ok {
		return f.Name
	}
	return ""
}

// seal writes a record's text again as it is frozen. An edit that another machine has made meanwhile then conflicts
// with what was signed, instead of replacing it unnoticed.
func (s *saving) seal(ctx context.Context) error {
	if s.id == nil || s.c.IsFrozen(s.before) || !s.c.IsFrozen(s.after()) {
		return nil
	}
	s.anew = true
	for _, f := range s.c.Fields {
		_, given := s.said[f.Name]
		if !given && f.Policy == schema.PolicyReview && !slices.Contains(s.c.Frozen.Except, f.Name) {
			s.said[f.Name] = s.before[f.Name]
		}
	}
	return s.noteQuoted(ctx)
}

// receive registers a document that the province has delivered, as if it were entered now. Passing it on, filing it,
// making a task of it or typing its number does that too.
func (s *saving) receive(context.Context) error {
	n := s.c.Numbering
	if n == nil || s.before[n.Sender] == nil || s.before[n.Entered] != nil || s.before[n.Number] != nil {
		return nil
	}
	status := fields.Text(s.c.StatusField).Get(s.said)
	_, returns := s.c.KPI.Dropped[status]
	movesOn := s.changes(s.c.StatusField) && status != s.c.Starts && !returns
	if !movesOn && !s.changes(n.Entered) && !s.changes(n.Number) {
		return nil
	}
	now := s.Desk.Now().UnixMilli()
	s.said[n.Entered] = now
	s.fill(s.w.By, s.Me.ID)
	if s.before[s.c.CodeField] == nil {
		s.said[s.c.CodeField] = nil // The engine fills it with this machine's next number.
		if !s.changes(n.Date) {
			s.said[n.Date] = now
		}
	}
	if !s.timed() || s.c.Done(s.after()) {
		return nil
	}
	terms, err := s.terms()
	if err != nil {
		return err
	}
	due, err := terms.deadline(s.c, s.after())
	s.fill(s.c.KPI.Due, due)
	return err
}

// askForNumber marks a record as waiting for its consecutive number: when it enters the status for that, or, in a
// register without one, when it is created or received, unless another system gives the numbers.
func (s *saving) askForNumber(context.Context) error {
	n := s.c.Numbering
	if n == nil {
		return nil
	}
	asks := n.Waits != "" && s.changes(s.c.StatusField) && s.said[s.c.StatusField] == n.Waits
	if asks && s.before[s.stepsField()] == nil { // Its status came from an imported file.
		return node.Errorf(node.Conflict, "Chưa có ai ký văn bản này trên phần mềm. Hãy trả lại rồi trình ký.",
			"nobody has signed this document in the program; send it back, and submit it")
	}
	var err error
	if n.Waits == "" && (s.id == nil || s.changes(n.Entered)) && s.after()[n.Number] == nil {
		asks = true
		err = s.Engine.EachRecord("number_series", func(_ crdt.RecordID, _ int64, series map[string]any) error {
			asks = asks && (series["Ma"] != s.c.ID || series["NoiKhacCap"] != true)
			return nil
		})
	}
	if asks {
		s.said[n.Asked] = s.Desk.Now().UnixMilli()
	} else if n.Waits == "" && s.before[n.Asked] != nil && s.said[n.Number] != nil {
		s.said[n.Asked] = nil // The series may have no holder to see the typed number.
	}
	return err
}

// yearAtEnd matches the year of a machine's number, "12-1/2026", and of a series, "documents/2026".
var yearAtEnd = lazyregexp.New(`/(\d{4})$`)

// keepYear keeps an incoming document's arrival in the year of its numbers, since those never change.
func (s *saving) keepYear(context.Context) error {
	n := s.c.Numbering
	if n == nil || n.Waits != "" || s.said[n.Date] == nil {
		return nil
	}
	year, numbered := s.yearOf(s.said), ""
	if s.before[n.Date] != nil && year == s.yearOf(s.before) {
		return nil
	}
	for _, name := range []string{s.c.CodeField, n.Series} {
		if match := yearAtEnd.FindStringSubmatch(fields.Text(name).Get(s.before)); match != nil {
			if numbered = match[1]; numbered == strconv.Itoa(year) {
				return nil
			}
		}
	}
	if numbered == "" {
		return nil
	}
	return refuse(n.Date, "văn bản đã mang số của năm "+numbered+"; nếu sai năm, hãy xóa rồi vào sổ lại",
		"the document has a number of "+numbered+"; if that year is wrong, delete it and enter it again")
}

// checkTypedNumber keeps a number that a series has given, and refuses a typed one that is taken in its year.
func (s *saving) checkTypedNumber(ctx context.Context) error {
	n := s.c.Numbering
	if n == nil || !s.changes(n.Number) || slices.Contains(s.conflicts, n.Number) {
		return nil
	}
	typed := fields.Text(n.Number).Get(s.said)
	switch {
	case s.before[n.Series] != nil && s.before[n.Number] != nil:
		return refuse(n.Number, "số đã cấp thì không sửa được; hãy để như cũ", "a given number can't be changed")
	case typed == "":
		return nil
	case !schema.BeginsWithNumber(typed):
		return refuse(n.Number, "hãy ghi số trước, ví dụ 125", "begin with the number, such as 125")
	}
	same, err := s.Whole.Search(ctx, engine.Query{
		Collection: s.c.ID, Filters: []engine.Filter{{Field: n.Number, Op: engine.Equal, Value: typed}}, Limit: engine.MaxPage,
	})
	for _, other := range same.Items {
		if s.yearOf(other.Values) == s.yearOf(s.after()) {
			return refuse(n.Number, "một văn bản khác của năm đó đã mang số này", "another document of that year has it")
		}
	}
	return err
}

// yearOf returns the year of a numbered record's date, or this year if it has none.
func (s *saving) yearOf(values map[string]any) int {
	at := s.Desk.Now()
	if ms := s.c.Moment(s.c.Numbering.Date, values); ms != nil {
		at = time.UnixMilli(*ms)
	}
	return at.In(s.c.Zone()).Year()
}
