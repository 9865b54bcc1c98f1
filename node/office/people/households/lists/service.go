package lists

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/people/benefits/pension"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// stepSize is how many records one request saves, so that it ends in time on a slow machine.
const stepSize = 4000

// Service imports lists into an office's registers.
type Service struct {
	part.Env
	Duplicates  *duplicates.Index // may be nil
	Unprotected bool              // the machine may not hold the registers

	step       int        // replaces stepSize in tests
	busy       sync.Mutex // lets one list at a time be in memory, and be compared with the registers
	unfinished *remainder // guarded by busy

	asking         sync.Mutex // guards the fields below, which serve the inbox
	listsOfSeveral memo.Cache[uint64, map[households.ID]households.Copy]
	asked          memo.Cache[askedVersion, []findings.Finding]
	compared       map[string]*storedRecords // kept while officers change residents
	comparedLately bool                      // since the last call of releaseIfIdle
}

// Part returns what the feature adds to an office's node.
func (s *Service) Part() part.Part {
	release := loop.Loop{Name: "lists.release", Every: 15 * time.Minute, Run: s.releaseIfIdle}
	return part.Part{Name: "household lists", Loops: []loop.Loop{release}, Findings: []findings.Rule{s.importedApart}}
}

// Routes returns the routes.
func (s *Service) Routes() []route.Route {
	op := func(path string, right schema.Right, id, summary string) route.Operation {
		return route.Operation{
			Method: http.MethodPost, Path: "/households/lists/" + path, Right: right, ID: id, Summary: summary,
			MaxFileBytes: MaxBytes,
		}
	}
	type input struct{ Body ListUpload }
	return route.Group(route.TagPeople, route.Office,
		route.New(op("preview", schema.SeeResidents, "preview-household-list", "Who is new, gone or changed."),
			func(ctx context.Context, _ route.Caller, in *input) (ListPreview, error) {
				return s.Preview(ctx, in.Body)
			}),
		route.New(op("import", schema.Write, "import-household-list", "Save the next part of a list."),
			func(ctx context.Context, caller route.Caller, in *input) (ListProgress, error) {
				if err := caller.Need(ctx, schema.SeeResidents); err != nil {
					return ListProgress{}, err
				}
				return s.Import(ctx, caller.Officer.Name, in.Body)
			}),
	)
}

// Preview says what importing a list would do.
func (s *Service) Preview(ctx context.Context, upload ListUpload) (ListPreview, error) {
	s.busy.Lock()
	defer s.busy.Unlock()
	p, err := s.plan(ctx, upload)
	if err != nil {
		return ListPreview{}, err
	}
	p.accountForFile()
	if !p.isImported() && p.preview.Problem == nil {
		p.preview.Saves = len(p.saves) + 1 // and the list's copy
	}
	return p.preview, nil
}

// Import saves the next part of a list. The list's copy comes first, and counts as finished after the last part.
func (s *Service) Import(ctx context.Context, officer string, upload ListUpload) (ListProgress, error) {
	if strings.TrimSpace(upload.Source) == "" || upload.Choices.Date == "" {
		return ListProgress{}, node.Errorf(node.Invalid, "Hãy ghi nguồn và ngày của danh sách.",
			"name the list's source and its date")
	}
	s.busy.Lock()
	defer s.busy.Unlock()
	left, err := s.remainderOf(ctx, upload)
	if err != nil || left == nil {
		return ListProgress{}, err
	}
	step := left.take(cmp.Or(s.step, stepSize))
	changes := append([]engine.Change{left.listCopy}, step...)
	if _, err := households.Save(ctx, bulk{s.Unfiltered}, left.pack, officer, changes...); err != nil {
		return ListProgress{}, err
	}
	progress := ListProgress{Saved: len(step), Remaining: len(left.saves)}
	if progress.Remaining > 0 {
		s.unfinished = left
		return progress, nil
	}
	finished := households.Create(left.listKey, households.Copy{ImportedMS: s.Now().UnixMilli(), ImportedBy: officer})
	_, err = households.Save(ctx, bulk{s.Unfiltered}, left.pack, officer, finished)
	return progress, err
}

// bulk marks even a small save as an import's.
type bulk struct{ *engine.Engine }

func (b bulk) Save(ctx context.Context, save engine.Save) ([]crdt.RecordID, error) {
	save.Class = crdt.ClassBulk
	return b.Engine.Save(ctx, save)
}

func (s *Service) plan(ctx context.Context, upload ListUpload) (*planner, error) {
	if s.Unprotected {
		return nil, engine.ErrUnprotected
	}
	pack, choices := s.Pack(), upload.Choices
	today := s.Now().In(pack.Zone())
	date, err := time.ParseInLocation(time.DateOnly, cmp.Or(choices.Date, today.Format(time.DateOnly)), pack.Zone())
	if err != nil || date.After(today) || date.Year() < 2000 {
		return nil, node.Errorf(node.Invalid, "Ngày của danh sách phải từ năm 2000 đến hôm nay.",
			"the list's date has to lie between the year 2000 and today")
	}
	f, err := readFile(ctx, upload.Content, choices)
	if err != nil {
		return nil, err
	}
	p := &planner{
		reader: &reader{file: f, vocabulary: newVocabulary(pack, choices.Words), today: today},
		engine: s.Unfiltered, scope: s.Scope, choices: choices, taken: map[string]bool{},
		date: date.Format(time.DateOnly),
	}
	if choices.Ethnicity {
		p.ethnicities = ethnicityCodes(pack)
	}
	for _, id := range choices.Take {
		p.taken[id] = true
	}
	outlook, err := pension.Read(s.Unfiltered, pack, today)
	if err != nil {
		return nil, err
	}
	if p.describe(date, outlook.Today()); p.preview.Problem != nil {
		return p, nil
	}
	if p.merged, err = s.Duplicates.Groups(); err != nil {
		return nil, err
	}
	return p, p.plan()
}

// proposedReview returns the review in force on a list's day, unless its title names an earlier year. Reviews are held
// from September on, so a list that then names this year or the next has this year's results, although they don't count
// yet. A title without a year is given as 0.
func proposedReview(titled int, date time.Time, rule pension.Rule) int {
	latest := rule.LatestRound(date)
	if titled != 0 && date.Month() >= time.September {
		latest = date.Year()
	}
	return min(cmp.Or(titled, latest), latest)
}

// describe decides what kind of list the file is, and shows its sheets and columns.
func (p *planner) describe(date time.Time, rule pension.Rule) {
	seems, view := p.likelyKind(), &p.preview
	p.kind = cmp.Or(p.choices.Kind, seems, households.ResidentList)
	view.Kind, view.Sheets = p.kind, p.sheets
	for _, c := range p.columns {
		view.Columns = append(view.Columns, *c)
	}
	if p.kind == households.PovertyList {
		view.Year = cmp.Or(p.choices.Year, proposedReview(p.year(), date, rule))
	}
	p.listKey = fmt.Sprint(p.kind, "/", view.Year, "/", p.digest)
	if seems != "" && seems != p.kind {
		item, _ := p.pack.CodeLists["LoaiDanhSach"].Item(string(seems))
		view.Notes = append(view.Notes, node.Textf("Tệp này có vẻ thuộc loại “%[1]s”. Hãy xem lại loại danh sách.",
			"This file seems to be of the kind “%[2]s”. Check the kind of list.", item.Label.VI, item.Label.EN))
	}
	if p.days.MaybeSwapped() {
		view.Notes = append(view.Notes, node.Textf("Có thể Excel đã đảo ngày và tháng ở một số ô. Hãy xem lại vài ngày sinh.",
			"Excel may have swapped day and month in some cells. Check a few dates of birth."))
	}
	switch {
	case len(p.tables) == 0:
		view.Problem = new(node.Textf("Không thấy cột họ và tên. Hãy xem có đúng tệp không, hoặc chọn ý nghĩa các cột.",
			"No column of names was found. Check that this is the right file, or say what its columns mean."))
	case p.kind == households.PovertyList && (view.Year < 2000 || view.Year > p.today.Year()):
		view.Problem = new(node.Textf("Năm rà soát phải từ 2000 đến năm nay.",
			"The review's year has to lie between 2000 and now."))
	}
}
