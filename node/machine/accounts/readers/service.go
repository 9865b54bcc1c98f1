package readers

import (
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Service lets a province's administrators choose the readers.
type Service struct {
	part.Env
	Office func() *officers.Office
	Notify func(context.Context, notices.Notice) error
}

// RestrictedReaders says who reads restricted records, and who could.
type RestrictedReaders struct {
	Needed   bool               `json:"needed" doc:"Nobody reads them, and no person has decided that."`
	Officers []RestrictedReader `json:"officers" nullable:"false" doc:"Those who work here and see records."`
}

// RestrictedReader is an officer who can be named.
type RestrictedReader struct {
	ID    string `json:"id"`
	Name  string `json:"name"`
	Reads bool   `json:"reads"`
}

// ReadersRequest replaces the list.
type ReadersRequest struct {
	Officers []string `json:"officers" maxItems:"32" nullable:"false" doc:"Sign-in names. It may be empty."`
}

var errNotEligible = node.Errorf(node.Invalid,
	"Chỉ giao được cho cán bộ của tỉnh đang làm việc và được xem hồ sơ. Hãy tải lại trang rồi chọn lại.",
	"a reader must be an officer who works at the province and sees records; reload the page and choose again")

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	get := func(context.Context, route.Caller, *struct{}) (RestrictedReaders, error) {
		_, state, err := s.load()
		return state, err
	}
	set := func(ctx context.Context, c route.Caller, in *struct{ Body ReadersRequest }) (RestrictedReaders, error) {
		if err := s.choose(ctx, c.Officer.Name, in.Body.Officers); err != nil {
			return RestrictedReaders{}, err
		}
		return get(ctx, c, nil)
	}
	return route.Group(route.TagOfficers, route.Province,
		route.New(route.Get("/province/readers", schema.Manage, "restricted-readers",
			"Who reads restricted records at the province."), get),
		route.New(route.Put("/province/readers", schema.Manage, "set-restricted-readers",
			"Name those who read restricted records. Each change goes into the audit log."), set),
	)
}

func (s *Service) load() (List, RestrictedReaders, error) {
	list, err := Load(s.Unfiltered, s.Scope)
	if err != nil {
		return nil, RestrictedReaders{}, err
	}
	all, err := s.Office().List()
	state := RestrictedReaders{Officers: []RestrictedReader{}}
	for _, o := range all {
		if s.Office().Works(o) && isEligible(s.Pack(), o) {
			state.Officers = append(state.Officers, RestrictedReader{o.ID, o.Name, list.reads(s.Pack(), o)})
		}
	}
	choseNobody := func(p engine.Placed) bool {
		return listRecords.By.Get(p.Values) != program && len(listRecords.Officers.Get(p.Values)) == 0
	}
	state.Needed = s.hasSecrets() && !slices.ContainsFunc(list, choseNobody) &&
		!slices.ContainsFunc(state.Officers, func(o RestrictedReader) bool { return o.Reads })
	return list, state, err
}

// hasSecrets is false for the Party and the Front, which have no restricted records.
func (s *Service) hasSecrets() bool {
	return slices.ContainsFunc(s.Pack().Collections, func(c *schema.Collection) bool { return c.Secret != nil })
}

// choose replaces the list. It writes the audit log and the notices first, so that nobody becomes a reader unnoticed.
func (s *Service) choose(ctx context.Context, by string, handles []string) error {
	list, state, err := s.load()
	if err != nil {
		return err
	}
	for _, handle := range handles {
		if !slices.ContainsFunc(state.Officers, func(o RestrictedReader) bool { return o.ID == handle }) {
			return errNotEligible
		}
	}
	for _, o := range state.Officers {
		if reads := slices.Contains(handles, o.ID); reads != o.Reads {
			if err := s.announce(ctx, by, o, reads); err != nil {
				return err
			}
		}
	}
	handles = slices.Compact(slices.Sorted(slices.Values(handles)))
	values := []fields.Value{listRecords.By.Set(by), listRecords.Officers.Set(handles)}
	if len(list) == 0 {
		return listRecords.Save(ctx, s.Unfiltered, by, listRecords.Create(values...))
	}
	var changes []engine.Change
	for _, record := range list {
		changes = append(changes, listRecords.Update(record.ID, values...))
	}
	return listRecords.Save(ctx, s.Unfiltered, by, changes...)
}

func (s *Service) announce(ctx context.Context, by string, o RestrictedReader, reads bool) error {
	who := o.Name + " (" + o.ID + ")"
	about := "Cho đọc hồ sơ hạn chế “" + who + "”"
	text := node.Textf("%s đã cho %s đọc hồ sơ hạn chế.", "%s has let %s read restricted records.", by, who)
	if !reads {
		about = "Thôi cho đọc hồ sơ hạn chế “" + who + "”"
		text = node.Textf("%s đã thôi cho %s đọc hồ sơ hạn chế.",
			"%s has stopped %s from reading restricted records.", by, who)
	}
	if err := s.Audit(ctx, audit.Act{Kind: audit.Officer, By: by, About: about}); err != nil {
		return err
	}
	return s.Notify(ctx, notices.Notice{Text: text, Leaders: true})
}

// Checklist asks who should read restricted records until a person has answered, if only with "nobody". It asks again
// when none of those who were named can read any more.
func (s *Service) Checklist(context.Context) ([]protection.ChecklistItem, error) {
	if !s.hasSecrets() {
		return nil, nil
	}
	_, state, err := s.load()
	var names []string
	for _, o := range state.Officers {
		if o.Reads {
			names = append(names, o.Name)
		}
	}
	item := protection.ChecklistItem{
		ID: "readers", Page: "officers",
		Title: node.Text{VI: "Chọn người được đọc đơn tố cáo", EN: "Choose who reads denunciations"},
		Detail: node.Text{
			VI: "hiện không ai ở tỉnh thấy hồ sơ hạn chế trên trang, kể cả khi quá hạn",
			EN: "the province's page shows restricted records to nobody, even overdue ones",
		},
	}
	if len(names) > 0 {
		item.Detail = node.Textf("đang đọc được hồ sơ hạn chế: %s", "restricted records are shown to: %s",
			strings.Join(names, ", "))
	}
	if item.Done = !state.Needed; item.Done {
		item.Title = node.Text{VI: "Đã quyết định ai được đọc đơn tố cáo", EN: "It is decided who reads denunciations"}
	}
	return []protection.ChecklistItem{item}, err
}
