package hamletquestions

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/queues"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// Service is the feature at an office. Only its routes check rights.
type Service struct {
	part.Env
	Erasures reports.Eraser // Only the loops need it.

	saving sync.Mutex // held from reading a grid until a change to it is saved
}

// New returns an office's service.
func New(env part.Env) *Service { return &Service{Env: env} }

// Part returns what the feature adds to a node.
func (s *Service) Part() part.Part {
	return part.Part{Name: "hamletquestions", Queues: []queues.Source{s.differing}, Loops: []loop.Loop{
		{Name: "hamletquestions.acknowledge", Run: s.Acknowledge, Watch: []string{answers.Name()}},
		{Name: "hamletquestions.follow", Run: s.FollowForms, Watch: []string{Collection, "erasures"}, Every: time.Hour},
	}}
}

// Acknowledge tells the phones that the office holds their answers. A sync receipt wouldn't do, because a machine of
// 1.3.0 signs one for answers that it shows to nobody.
func (s *Service) Acknowledge(ctx context.Context) error {
	fresh := fields.Candidates{Of: s.Unfiltered, Subsets: []subset.Subset{subset.Equal{Field: answers.Held.Name()}}}
	found, err := answers.Where(fresh, func(a engine.Placed) bool { return !answers.Held.Get(a.Values) })
	if err != nil {
		return err
	}
	var changes []engine.Change
	for _, a := range found {
		changes = append(changes, answers.Update(a.ID, answers.Held.Set(true)))
	}
	return answers.Save(ctx, s.Unfiltered, program, changes...)
}

// NewHamletRequest is what an officer asks. Without questions it is a notice.
type NewHamletRequest struct {
	Title     string           `json:"title" maxLength:"1000"`
	Text      string           `json:"text,omitempty" maxLength:"10000"`
	DueMS     int64            `json:"due_ms,omitempty" doc:"A notice needs none."`
	Hamlets   []string         `json:"hamlets" maxItems:"300" doc:"Their codes."`
	Questions []HamletQuestion `json:"questions,omitempty" maxItems:"8"`
	Report    string           `json:"report,omitempty" maxLength:"200"`
}

func invalid(vi, en string, args ...any) error { return node.Errorf(node.Invalid, vi, en, args...) }

// Ask saves a new request, and returns its ID.
func (s *Service) Ask(ctx context.Context, officer string, in NewHamletRequest) (string, error) {
	r := HamletRequest{
		Title: oneLine(in.Title), Text: in.Text, DueMS: in.DueMS, AskedMS: s.Now().UnixMilli(), Officer: officer,
		Report: in.Report,
	}
	for _, code := range in.Hamlets {
		code = s.Pack().Successors.Hamlets.Successor(code)
		if _, known := s.Pack().CodeLists[schema.HamletList].Item(code); !known {
			return "", invalid("Có thôn không còn trong danh sách. Hãy chọn lại các thôn.",
				"one of the hamlets is no longer listed; choose them again")
		} else if !slices.Contains(r.Hamlets, code) {
			r.Hamlets = append(r.Hamlets, code)
		}
	}
	for i, q := range in.Questions {
		q.Key, q.Label, q.Unit = strconv.Itoa(i+1), oneLine(q.Label), oneLine(q.Unit)
		if _, known := wanted[q.Kind]; !known || q.Label == "" {
			return "", invalid("Hãy ghi câu hỏi %d, hoặc bỏ nó đi.", "write question %d, or remove it", i+1)
		} else if q.Kind != Number {
			q.Unit = ""
		}
		r.Questions = append(r.Questions, q)
	}
	switch {
	case r.Title == "":
		return "", invalid("Hãy ghi tiêu đề.", "write a title")
	case len(r.Hamlets) == 0:
		return "", invalid("Hãy chọn ít nhất một thôn.", "choose at least one hamlet")
	case len(r.Questions) > MaxQuestions:
		return "", invalid("Mỗi lần chỉ hỏi được %d câu.", "ask at most %d questions at a time", MaxQuestions)
	case r.DueMS <= r.AskedMS && (r.DueMS != 0 || len(r.Questions) > 0):
		return "", invalid("Hãy ghi một hạn trả lời chưa qua.", "give a deadline that hasn't passed")
	}
	values, err := requests.Parse(s.Pack(), r.values()...)
	if err != nil {
		return "", err
	}
	ids, err := s.Unfiltered.Save(ctx, requests.NewSave(officer, requests.Create(values...)))
	if err != nil {
		return "", err
	}
	return ids[0].String(), nil
}

// HamletAnswerEntry is an answer that came by telephone or in person, or that settles differing ones.
type HamletAnswerEntry struct {
	Hamlet string            `json:"hamlet" maxLength:"200" doc:"Its code, as the grid's row has it."`
	Values map[string]string `json:"values,omitempty" maxProperties:"8" doc:"By the question's key. A notice has none."`
	Seen   []string          `json:"seen,omitempty" maxItems:"10000" doc:"The answers that she saw, which it replaces."`
}

// TypeIn saves an answer for a hamlet. One that arrived while she was typing isn't replaced.
func (s *Service) TypeIn(ctx context.Context, officer, id string, in HamletAnswerEntry) error {
	s.saving.Lock()
	defer s.saving.Unlock()
	grid, err := ReadGrid(s.Unfiltered, s.Pack(), id)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(grid.Rows, func(row HamletRow) bool { return row.Hamlet == in.Hamlet })
	isBlank := len(grid.Request.Questions) > 0
	for _, value := range in.Values {
		isBlank = isBlank && oneLine(value) == ""
	}
	switch {
	case i < 0:
		return invalid("Thôn này không được hỏi.", "this hamlet wasn't asked")
	case isBlank:
		return invalid("Hãy ghi ít nhất một câu trả lời. Không có thì ghi 0.", "answer at least one question; 0 is none")
	}
	// A phone's fraction is kept instead, because its head may have written it days ago and can't be asked now.
	for n, q := range grid.Request.Questions {
		if _, fraction, _ := strings.Cut(oneLine(in.Values[q.Key]), "."); q.Whole && strings.Trim(fraction, "0") != "" {
			return invalid("Câu %d: cần một số nguyên.", "question %d: write a whole number", n+1)
		}
	}
	a := HamletAnswer{Values: in.Values, ReceivedMS: s.Now().UnixMilli(), hamlet: in.Hamlet}
	a.replaces = slices.DeleteFunc(idsIn(grid.Rows[i]), func(id string) bool { return !slices.Contains(in.Seen, id) })
	values, err := grid.Request.answerValues(a)
	if err != nil {
		return err
	}
	return typed.Save(ctx, s.Unfiltered, officer, typed.Create(append(values, typed.Officer.Set(officer))...))
}

// idsIn returns the IDs of all answers of some hamlets.
func idsIn(rows ...HamletRow) (ids []string) {
	for _, row := range rows {
		for _, a := range slices.Concat(row.Answers, row.Replaced) {
			ids = append(ids, a.ID)
		}
	}
	return ids
}

// TakeBack cancels an answer that an officer has typed in by mistake. What it had replaced counts again.
func (s *Service) TakeBack(ctx context.Context, officer, id, answer string) error {
	found, err := typed.Where(having(s.Unfiltered, typed.Request, id), func(a engine.Placed) bool {
		return a.ID.String() == answer && typed.Request.Get(a.Values) == id
	})
	if err != nil {
		return err
	} else if len(found) == 0 {
		return invalid("Chỉ hủy được câu trả lời do cán bộ ghi thay.", "only an answer that was typed in can be taken back")
	}
	return typed.Save(ctx, s.Unfiltered, officer, typed.Update(found[0].ID, typed.TakenBack.Set(true)))
}

// Close takes a request off the phones for good. The answers to one that is withdrawn fill no report.
func (s *Service) Close(ctx context.Context, officer, id string, withdraw bool) error {
	s.saving.Lock()
	defer s.saving.Unlock()
	grid, err := ReadGrid(s.Unfiltered, s.Pack(), id)
	if err != nil {
		return err
	}
	var values []fields.Value
	if !grid.Request.Closed { // Closing again must leave a late answer late.
		values = append(values, requests.Closed.Set(true), requests.Known.Set(knownItems(idsIn(grid.Rows...))))
	}
	if withdraw {
		values = append(values, requests.Withdrawn.Set(true))
	}
	record, err := crdt.ParseRecordID(id)
	if err != nil || len(values) == 0 {
		return err
	}
	return requests.Save(ctx, s.Unfiltered, officer, requests.Update(record, values...))
}
