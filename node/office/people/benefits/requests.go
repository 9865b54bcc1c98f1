package benefits

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/schema/lineage"
	"github.com/vungxa/vungxa/node/records/views/search"
)

const (
	dossierCollection = "dossiers"
	// procedureCode is the national code of the request for the social pension.
	procedureCode = "1.014027"
	// deathCode is that of the registration of a death.
	deathCode = "1.000656"
	// newlyRegistered is the status of a dossier that hasn't been received. Its term begins with the move that does.
	newlyRegistered = "1"
	// graceMonths is how long a payment list may take to include a pension that was granted.
	graceMonths = 2
)

// openStatuses are those of a dossier that is neither finished nor dropped.
var openStatuses = []string{newlyRegistered, "2", "4", "5", "6"}

var dossiers = fields.Declare[struct {
	fields.Collection
	Code          fields.Text   `field:"MaHoSo"`
	Procedure     fields.Text   `field:"MaTTHC"`
	ProcedureName fields.Text   `field:"TenTTHC"`
	Status        fields.Text   `field:"TrangThaiHoSo"`
	PreparedFor   fields.Text   `field:"SoanCho"`
	Channel       fields.Text   `field:"KenhThucHien"`
	ApplicantKind fields.Text   `field:"LoaiDoiTuong"`
	Name          fields.Text   `field:"ChuHoSo"`
	Number        fields.Text   `field:"MaDoiTuong"`
	Born          fields.Text   `field:"NgaySinh"`
	Year          fields.Number `field:"NamSinh"`
	Phone         fields.Text   `field:"SoDienThoai"`
	Address       fields.Text   `field:"DiaChi"`
	Hamlet        fields.Text   `field:"Thon"`

	// The procedure's questions. The beneficiary needn't be who hands the dossier in.
	Beneficiary       fields.Text   `field:"TenDuongSu"`
	BeneficiaryNumber fields.Text   `field:"SoDinhDanhDuongSu"`
	BeneficiaryBorn   fields.Text   `field:"NgaySinhDuongSu"`
	BeneficiaryYear   fields.Number `field:"NamSinhDuongSu"`
	Class             fields.Text   `field:"LoaiHo"`
	Benefits          fields.Text   `field:"CheDoDangHuong"`

	Deceased       fields.Text   `field:"TenNguoiMat"`
	DeceasedNumber fields.Text   `field:"SoDinhDanhNguoiMat"`
	DeceasedBorn   fields.Text   `field:"NgaySinhNguoiMat"`
	DeceasedYear   fields.Number `field:"NamSinhNguoiMat"`
}](dossierCollection, "")

// PensionDossier names a dossier that asks for the social pension.
type PensionDossier struct {
	ID   string `json:"id"`
	Code string `json:"code"`
}

// request is a dossier for the social pension that wasn't refused, withdrawn or stopped. It may have been prepared here
// or received at the counter. The registrations of deaths are kept with them, because they speak against a request.
type request struct {
	PensionDossier
	preparedFor        string // the id of a resident
	name, number, year string // of the beneficiary, as they are compared
	received, finished string // days; may be empty
	open               bool
	death              bool // it asks for no pension, but registers the death of the person named
}

func noneHidden(request) bool { return false }

func requestOf(pack *schema.Pack, id crdt.RecordID, v map[string]any) (r request, ok bool) {
	c, _ := pack.Collection(dossierCollection)
	procedure := pack.Successors.Procedures.Among(dossiers.Procedure.Get(v), procedureCode, deathCode)
	_, dropped := c.KPI.Dropped[dossiers.Status.Get(v)]
	if dropped || procedure == "" {
		return r, false
	}
	name, number, born, year := dossiers.Name, dossiers.Number, dossiers.Born, dossiers.Year
	switch {
	case procedure == deathCode:
		name, number = dossiers.Deceased, dossiers.DeceasedNumber
		born, year = dossiers.DeceasedBorn, dossiers.DeceasedYear
	case dossiers.Beneficiary.Has(v):
		name, number = dossiers.Beneficiary, dossiers.BeneficiaryNumber
		born, year = dossiers.BeneficiaryBorn, dossiers.BeneficiaryYear
	}
	day := func(ms *int64) string {
		if ms == nil {
			return ""
		}
		return time.UnixMilli(*ms).In(pack.Zone()).Format(time.DateOnly)
	}
	received, resolved, _ := c.Fact(v)
	r = request{
		PensionDossier: PensionDossier{ID: id.String(), Code: dossiers.Code.Get(v)},
		preparedFor:    dossiers.PreparedFor.Get(v),
		name:           names.Key(name.Get(v)), number: schema.Number(number.Get(v)),
		year:     households.Born(born.Get(v)).Year(),
		received: day(received), finished: day(cmp.Or(resolved, received)), open: !c.Done(v),
		death: procedure == deathCode,
	}
	if r.year == "" && year.Has(v) {
		r.year = strconv.FormatInt(year.Get(v), 10)
	}
	return r, true
}

// isMissedBy reports whether a payment list of a date should have had the pension that this request was granted.
func (r request) isMissedBy(paymentDate string) bool {
	return monthOf(paymentDate) > addMonths(monthOf(r.finished), graceMonths)
}

// requestCache keeps the requests. After an ordinary save it reads only the dossier that has changed.
type requestCache struct {
	all      []request // those that were finished last come first
	revision uint64
	valid    bool
	lineage  *lineage.Map // by which they were recognized

	onlyPrepared bool // it keeps just the open requests that were prepared for a resident
}

func (rc *requestCache) current(ctx context.Context, e *engine.Engine, pack *schema.Pack) (all []request, err error) {
	changed, revision, known := e.ChangedSince(dossierCollection, rc.revision)
	switch {
	case !rc.valid || !known || !rc.lineage.Equal(pack.Successors.Procedures):
		all, err = rc.search(ctx, e, pack)
	case len(changed) > 0:
		all, err = updateRequests(ctx, e, pack, rc.all, changed)
	default:
		return rc.all, nil
	}
	if err != nil {
		return nil, err
	}
	if rc.onlyPrepared {
		all = slices.Clone(slices.DeleteFunc(all, func(r request) bool { return !r.open || r.preparedFor == "" }))
	}
	slices.SortFunc(all, func(a, b request) int { return cmp.Or(cmp.Compare(b.finished, a.finished), cmp.Compare(a.ID, b.ID)) })
	rc.all, rc.revision, rc.valid, rc.lineage = all, revision, true, pack.Successors.Procedures
	return all, nil
}

func (rc *requestCache) search(ctx context.Context, e *engine.Engine, pack *schema.Pack) (all []request, err error) {
	codes := pack.Successors.Procedures.WithSuccessors
	query := engine.Query{Collection: dossierCollection, Limit: engine.MaxPage, Filters: []engine.Filter{
		{Field: dossiers.Procedure.Name(), Op: search.AnyOf, Value: codes(procedureCode, deathCode)},
	}}
	if rc.onlyPrepared {
		query.Filters = []engine.Filter{
			{Field: dossiers.Procedure.Name(), Op: search.AnyOf, Value: codes(procedureCode)},
			{Field: dossiers.Status.Name(), Op: search.AnyOf, Value: openStatuses},
		}
	}
	for {
		page, err := e.Search(ctx, query)
		for _, v := range page.Items {
			if r, ok := requestOf(pack, v.ID, v.Values); ok {
				all = append(all, r)
			}
		}
		if query.Cursor = page.Next; err != nil || page.Next == "" {
			return all, err
		}
	}
}

func updateRequests(
	ctx context.Context, e *engine.Engine, pack *schema.Pack, old []request, changed []crdt.RecordID,
) ([]request, error) {
	all := slices.Clone(old)
	for _, id := range changed {
		text := id.String()
		all = slices.DeleteFunc(all, func(r request) bool { return r.ID == text })
		v, err := e.Get(ctx, dossierCollection, id)
		if node.CodeOf(err) == node.NotFound { // It was deleted.
			continue
		}
		if err != nil {
			return nil, err
		}
		if r, ok := requestOf(pack, id, v.Values); ok && !v.Edited {
			all = append(all, r)
		}
	}
	return all, nil
}

// personsRequests are the requests that concern one person.
type personsRequests struct {
	open, finished []request
	namesakes      []request // which may be hers, but only an officer can tell
	deaths         []request // which may be hers too
}

func requestsOf(p *person, all []request) (hers personsRequests) {
	var ids []string
	for _, id := range p.records {
		ids = append(ids, id.String())
	}
	for _, r := range all {
		sameName := slices.Contains(p.names, r.name)
		sure := slices.Contains(ids, r.preparedFor) || sameName && slices.Contains(p.numbers, r.number)
		likely := slices.Contains(p.numbers, r.number) ||
			sameName && (r.year == "" || r.year == p.Born.Year()) && !households.NumbersDiffer(r.number, p.Number)
		switch {
		case r.death:
			if likely {
				hers.deaths = append(hers.deaths, r)
			}
		case sure && r.open:
			hers.open = append(hers.open, r)
		case sure:
			hers.finished = append(hers.finished, r)
		case likely && r.preparedFor == "":
			hers.namesakes = append(hers.namesakes, r)
		}
	}
	return hers
}

func dossiersOf(requests []request) (all []PensionDossier) {
	for _, r := range requests {
		all = append(all, r.PensionDossier)
	}
	return all
}

// newRequest returns the change that prepares a person's dossier. It has no time of receipt and no due date, because a
// request that she hasn't signed starts no term.
func (s *Service) newRequest(ctx context.Context, e entitled) (engine.Change, error) {
	desk := reception.Desk{Engine: s.cfg.Unfiltered, Pack: s.cfg.Pack, Now: s.cfg.Now}
	pack := s.cfg.Pack()
	code := pack.Successors.Procedures.CurrentOn(s.cfg.Now().In(pack.Zone()).Format(time.DateOnly), procedureCode)
	procedure, err := desk.Procedure(code)
	if err != nil {
		return engine.Change{}, err
	}
	address, err := s.addressOf(ctx, e.person)
	if err != nil {
		return engine.Change{}, err
	}
	const inPerson, citizen = "1", "0"
	d := dossiers
	values := []fields.Value{
		d.Procedure.Set(code), d.ProcedureName.Set(procedure.Name), d.Status.Set(newlyRegistered),
		d.PreparedFor.Set(e.ID.String()), d.Channel.Set(inPerson), d.ApplicantKind.Set(citizen),
		d.Name.Set(e.Name), d.Number.Set(e.Number), d.Phone.Set(e.Phone), d.Address.Set(address), d.Hamlet.Set(e.Hamlet),
		d.Beneficiary.Set(e.Name), d.BeneficiaryNumber.Set(e.Number),
	}
	if born := birthOf(e.Born); born.Day != "" {
		values = append(values, d.Born.Set(born.Day), d.BeneficiaryBorn.Set(born.Day))
	} else {
		values = append(values, d.Year.Set(int64(born.Year)), d.BeneficiaryYear.Set(int64(born.Year)))
	}
	return d.Create(values...), nil
}

// UnsignedAnswers returns her poverty class and her benefits, for the paper of a prepared request that she has yet to
// sign. The dossier doesn't keep them, because other officers, programs and the province read it. It returns nil for
// other records, and for a caller who doesn't see households.
func (s *Service) UnsignedAnswers(ctx context.Context, caller route.Caller, v *engine.View) (map[string]any, error) {
	if v.Collection != dossierCollection || dossiers.Status.Get(v.Values) != newlyRegistered {
		return nil, nil
	}
	resident, err := crdt.ParseRecordID(dossiers.PreparedFor.Get(v.Values))
	if err != nil || caller.Need(ctx, schema.SeeResidents) != nil {
		return nil, nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	survey, err := s.currentSurvey()
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(survey.entitled, func(e entitled) bool { return slices.Contains(e.records, resident) })
	if i < 0 {
		return nil, nil
	}
	e, answers := survey.entitled[i], map[string]any{}
	var benefits []string
	for _, p := range e.smaller {
		benefits = append(benefits, paid(p).VI)
	}
	if len(benefits) > 0 {
		answers[dossiers.Benefits.Name()] = strings.Join(benefits, "; ")
	}
	if e.Age < e.Rule.Age {
		answers[dossiers.Class.Name()] = classNames[e.class].VI
	}
	return answers, nil
}

// addressOf returns the address of a person's household, or else her hamlet and the commune.
func (s *Service) addressOf(ctx context.Context, p *person) (string, error) {
	pack := s.cfg.Pack()
	commune := cmp.Or(pack.Successors.OfficeName, s.cfg.Commune)
	address := verbatim(households.HamletName(pack, p.Hamlet)).join(", ", verbatim(commune))
	v, err := s.cfg.Unfiltered.Get(ctx, households.Households, p.Household)
	if node.CodeOf(err) == node.NotFound {
		return address.VI, nil
	}
	if err != nil {
		return "", err
	}
	return cmp.Or(households.HouseholdOf(v.ID, v.Values).Address, address.VI), nil
}
