package privacy

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/people/handouts"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file answers a citizen's request. She is named by one of her records, so that no address holds her data.

// The requests that officers pass on to the administrator.
const (
	requests     = "erasure_requests"
	fieldRecords = "HoSo"
	fieldBy      = "NguoiChuyen"

	recordsPerRequest = 64 // as many as a list holds
)

// sight reports whether an officer may see a record.
type sight func(record) bool

// recordsAbout returns the records that may be about the person of a record.
func (s *Service) recordsAbout(ctx context.Context, ref string, sees sight) ([]hit, error) {
	if err := s.atOffice(); err != nil {
		return nil, err
	}
	anchor, err := s.get(ref)
	if err != nil {
		return nil, err
	}
	if !sees(anchor) {
		return nil, errNoRecord
	}
	var her schema.PersonFields
	if anchor.c.Person != nil ||
		slices.Contains([]string{households.Residents, households.Payments, handouts.Entries}, anchor.c.ID) {
		her = anchor.c.People()[0]
	}
	if anchor.restricted() || anchor.text(her.Name) == "" {
		return nil, node.Errorf(node.NotFound,
			"Trang này mở từ hồ sơ hạn chế người xem hoặc không ghi tên. Hãy tìm hồ sơ khác của người này.",
			"this page was opened from a record that is restricted or names nobody; look for another record of hers")
	}
	all, err := s.readDirectory(ctx, namesPeople, func(record) {})
	if err != nil {
		return nil, err
	}
	hits, err := s.recordsOf(ctx, all, anchor.person(her))
	for i := range hits {
		if hits[i].ref() == anchor.ref() {
			hits[i].match, hits[i].as = matchSame, her
		}
	}
	if err == nil {
		hits, err = s.withDocuments(ctx, anchor.person(her), hits)
	}
	if err == nil {
		hits, err = s.withMerged(ctx, all, hits, matchSame)
	}
	if err == nil {
		hits, err = s.withHouseholds(ctx, all, anchor.person(her), hits)
	}
	for i, h := range hits {
		if (h.isStatement() || h.phrase != nil) && !sees(h.record) { // Its words might tell of a complaint.
			hits[i].mentions, hits[i].hidden = nil, true
		}
	}
	switch i := slices.IndexFunc(hits, func(h hit) bool { return !h.hidden && !sees(h.record) }); {
	case i >= 0 && (hits[i].c.Confidential || hits[i].isHamletForm()):
		return nil, node.Errorf(node.Forbidden,
			"Có thể còn dữ liệu trong danh sách hộ. Hãy nhờ cán bộ có quyền xem hộ dân trả lời yêu cầu này.",
			"there may be data in the list of households; ask an officer who may see them to answer this request")
	case i >= 0 && hits[i].Deleted:
		return nil, node.Errorf(node.Forbidden,
			"Có thể còn dữ liệu trong hồ sơ đã xóa. Hãy nhờ lãnh đạo hoặc cán bộ có quyền xem hộ dân trả lời yêu cầu này.",
			"there may be data in deleted records; ask a leader, or an officer who sees households, to answer this request")
	case i >= 0:
		return nil, node.Errorf(node.Forbidden,
			"Có thể còn hồ sơ ngoài lĩnh vực của bạn. Hãy nhờ cán bộ một cửa hoặc lãnh đạo trả lời yêu cầu này.",
			"there may be records outside your fields of work; ask a one-stop officer or a leader to answer this request")
	}
	slices.SortStableFunc(hits, surerFirst)
	return hits, err
}

// Holdings returns the records that may be about the person of a record, for an officer to choose from.
func (s *Service) Holdings(ctx context.Context, ref string, sees sight) (all []Candidate, err error) {
	hits, err := s.recordsAbout(ctx, ref, sees)
	for _, h := range hits {
		var details []string
		names := h.c.Details(h.as)
		if h.c.ID == households.Payments { // They have no number, and one person may have several.
			names = append(names, "Loai", "MucHuong", "TuNgay")
		}
		if h.c.ID == households.Residents {
			names = append(names, households.FieldHamlet)
		}
		for _, fact := range append(s.facts(h.record, names), h.mentions...) {
			details = append(details, fact.Value)
		}
		if head := s.headOfHousehold(h.record); head != "" { // One person may be listed in two households.
			details = append(details, "hộ "+head)
		}
		candidate := s.candidate(h)
		candidate.Details, candidate.Hidden = strings.Join(details, " · "), h.hidden
		all = append(all, candidate)
	}
	return all, err
}

// headOfHousehold returns the name of the head of a resident's household. It is empty for any other record, and if she
// has no household that can be read here.
func (s *Service) headOfHousehold(r record) string {
	if r.c.ID != households.Residents {
		return ""
	}
	home, err := s.get(households.Households + "/" + households.ResidentOf(r.ID, r.Values).Household.String())
	if err != nil {
		return ""
	}
	return households.HouseholdOf(home.ID, home.Values).Head
}

// chosen returns those of a person's records that an officer has chosen.
func (s *Service) chosen(ctx context.Context, ref string, refs []string, sees sight) ([]hit, error) {
	hits, err := s.recordsAbout(ctx, ref, sees)
	hits = slices.DeleteFunc(hits, func(h hit) bool { return !slices.Contains(refs, h.ref()) })
	if err == nil && (len(hits) == 0 || len(hits) != len(refs)) {
		err = node.Errorf(node.Conflict, "Danh sách hồ sơ của người này đã thay đổi. Hãy mở lại và chọn lại.",
			"the person's records have changed; open the list and choose again")
	}
	return hits, err
}

// DisclosedRecord is what a citizen is given of one record.
type DisclosedRecord struct {
	Register node.Text       `json:"register"`
	Deleted  bool            `json:"deleted" doc:"It was deleted from the lists, and is still stored."`
	Facts    []DisclosedFact `json:"facts" nullable:"false"`
	Withheld []node.Text     `json:"withheld" nullable:"false" doc:"Fields left out, which may be about other people."`
}

// DisclosedFact is a field's value, written out in Vietnamese.
type DisclosedFact struct {
	Label node.Text `json:"label"`
	Value string    `json:"value"`
}

// Extract returns what the chosen records hold about a person. Of a record that only mentions her, that is her own
// details, and of a document the lines that name her.
func (s *Service) Extract(
	ctx context.Context, ref string, refs []string, sees sight,
) (all []DisclosedRecord, err error) {
	hits, err := s.chosen(ctx, ref, refs, sees)
	if err != nil {
		return nil, err
	}
	for _, h := range hits {
		names := h.c.Details(h.as)
		disclosed := DisclosedRecord{Register: h.c.Label, Deleted: h.Deleted, Withheld: []node.Text{}}
		disclosed.Facts = []DisclosedFact{}
		if h.isSubject() || h.isDocument() {
			names = append(names, h.disclosed()...)
			for _, f := range h.c.PersonalFields() {
				given := slices.Contains(names, f.Name) || h.namesHerIn(f)
				if h.Values[f.Name] != nil && !given && (f.KeptBy == "" || f.Type == schema.Files) {
					disclosed.Withheld = append(disclosed.Withheld, f.Label)
				}
			}
		}
		switch {
		case h.hidden && h.phrase != nil:
			disclosed.Withheld = append(disclosed.Withheld, phraseLabel)
		case h.hidden:
			disclosed.Withheld = append(disclosed.Withheld, statementLabel)
		case h.phrase != nil: // Nothing says which of a row's other words are about her.
			h.mentions = []DisclosedFact{{phraseLabel, h.phrase.In(h.phrase.cell)}}
			disclosed.Withheld = append(disclosed.Withheld, restOfRowLabel)
		}
		classes, err := s.povertyClasses(h.record)
		if err != nil {
			return nil, err
		}
		for _, fact := range slices.Concat(s.facts(h.record, names), classes, h.mentions) {
			if !slices.Contains(disclosed.Facts, fact) {
				disclosed.Facts = append(disclosed.Facts, fact)
			}
		}
		all = append(all, disclosed)
	}
	return all, nil
}

func (s *Service) facts(r record, names []string) []DisclosedFact {
	facts, values := []DisclosedFact{}, r.Paid.Stated(r.c, r.Values)
	for _, name := range names {
		if f, ok := r.c.Field(name); ok && values[name] != nil {
			facts = append(facts, DisclosedFact{f.Label, s.writeOut(f, values[name])})
		}
	}
	return facts
}

func (s *Service) writeOut(f *schema.Field, value any) string {
	switch v := value.(type) {
	case bool:
		return map[bool]string{true: "có", false: "không"}[v]
	case int64:
		if f.Type == schema.Datetime {
			return time.UnixMilli(v).In(s.cfg.Pack().Zone()).Format("02/01/2006")
		}
		if f.Type == schema.Money && v != 0 {
			return reception.Money(v)
		}
	case []string:
		var items []string
		for _, item := range v {
			items = append(items, s.writeOut(f, item))
		}
		return strings.Join(items, "; ")
	case string:
		if day, err := time.Parse(time.DateOnly, v); err == nil && f.Type == schema.Date {
			return day.Format("02/01/2006")
		}
		return s.codeLabel(f, v).VI
	}
	return fmt.Sprint(value)
}

// PassOn asks the administrators to erase the chosen records of a person.
func (s *Service) PassOn(ctx context.Context, by auth.Officer, ref string, refs []string, sees sight) error {
	if _, err := s.chosen(ctx, ref, refs, sees); err != nil {
		return err
	}
	return s.request(ctx, by, refs)
}

func (s *Service) request(ctx context.Context, by auth.Officer, refs []string) error {
	if err := s.saveItems(ctx, by, refs); err != nil {
		return err
	}
	return s.cfg.Notify(ctx, notices.Notice{Officers: s.cfg.Administrators(), Text: node.Textf(
		"%s chuyển đề nghị xóa dữ liệu của một người dân. Hãy mở Cài đặt, Xóa dữ liệu cá nhân.",
		"%s passed on a citizen's request to erase. Open Settings, Erase personal data.", by.Name)})
}

func (s *Service) saveItems(ctx context.Context, by auth.Officer, items []string) error {
	for some := range slices.Chunk(items, recordsPerRequest) {
		values := map[string]any{fieldRecords: some, fieldBy: by.Name}
		if err := s.saveRequest(ctx, by, engine.Change{Values: values}); err != nil {
			return err
		}
	}
	return nil
}

// Dismiss removes a request from the administrator's list.
func (s *Service) Dismiss(ctx context.Context, by auth.Officer, request string) error {
	id, err := crdt.ParseRecordID(request)
	if err != nil {
		return errNoRecord
	}
	return s.saveRequest(ctx, by, engine.Change{Record: &id, Delete: true})
}

func (s *Service) saveRequest(ctx context.Context, by auth.Officer, change engine.Change) error {
	if err := s.atOffice(); err != nil {
		return err
	}
	change.Collection = requests
	_, err := s.cfg.Unfiltered.Save(ctx, engine.Save{
		Officer: by.ID, Class: crdt.ClassRecords, Keeper: schema.KeeperErasures, Changes: []engine.Change{change},
	})
	return err
}

// ErasureRequest is a citizen's request that waits for the administrator.
type ErasureRequest struct {
	ID      string          `json:"id"`
	AtMS    int64           `json:"at_ms"`
	By      string          `json:"by" doc:"The officer who passed it on."`
	Records []RecordSummary `json:"records" nullable:"false" doc:"Those that aren't erased yet."`
}

// Requests returns the requests with records that aren't erased yet, the oldest first.
func (s *Service) Requests() ([]ErasureRequest, error) {
	orders, err := s.cfg.Erasures.Orders()
	if err != nil {
		return nil, err
	}
	// A household can get a new head, so only an order shows that its former one was erased. Likewise, what an order
	// under an older pack has left waits only for a request that came after it.
	orderedMS := map[crdt.RecordID]int64{}
	for _, o := range orders {
		for _, rule := range o.Rules {
			orderedMS[rule.Record] = max(orderedMS[rule.Record], o.AtMS)
		}
	}
	var stored []engine.Placed
	err = s.cfg.Unfiltered.EachPlaced(requests, func(r engine.Placed) error {
		stored = append(stored, r)
		return nil
	})
	all := []ErasureRequest{}
	for _, r := range stored {
		request := ErasureRequest{ID: r.ID.String(), AtMS: r.MadeMS}
		request.By = fields.Text(fieldBy).Get(r.Values)
		for _, ref := range fields.List(fieldRecords).Get(r.Values) {
			// A record that hasn't arrived yet, or can't be read, is listed once it can be.
			held, err := s.requested(ref)
			if err != nil || held.whollyErased() {
				continue
			}
			if !held.erased() && !held.c.Privacy.Reusable || orderedMS[held.ID] < r.MadeMS {
				request.Records = append(request.Records, s.summary(held))
			}
		}
		if len(request.Records) > 0 {
			all = append(all, request)
		}
	}
	slices.SortFunc(all, func(a, b ErasureRequest) int { return cmp.Compare(a.AtMS, b.AtMS) })
	return all, err
}
