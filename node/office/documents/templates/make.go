package templates

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/docx"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/documents/templates/stock"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// The limits of one file.
const (
	MaxPages = 500  // records that each get their own copy of a template
	MaxRows  = 2000 // rows of a list that one document describes

	previewPages, previewRows = 3, 20
)

var (
	errNoRegister = node.Errorf(node.NotFound, "Không có sổ này.", "there is no such register")
	errNoRecord   = node.Errorf(node.NotFound, "Không có hồ sơ này trên máy này.", "there is no such record here")
	errLocked     = node.Errorf(node.Forbidden, "Hồ sơ này được mã hóa, máy này không đọc được.",
		"this record is encrypted, and this machine can't read it")
	errEmptyList = invalid("Danh sách không có dòng nào để lập văn bản.", "the list has no rows to make a file of")
	// One stock template would show documents under their numbers, but with another kind or text than was signed.
	errOutgoingList = invalid("Mỗi văn bản đi có mẫu riêng theo loại. Hãy mở từng văn bản để xuất, hoặc chọn Báo cáo.",
		"each outgoing document has the template of its kind; export them one by one, or choose the report")
)

func invalid(vi, en string, args ...any) error { return node.Errorf(node.Invalid, vi, en, args...) }

// WordRequest says what a file is made from.
type WordRequest struct {
	Template string            `json:"template,omitempty" maxLength:"64" doc:"Its id; absent: the one that fits best."`
	Values   map[string]any    `json:"values,omitempty" doc:"Unsaved values. Those that are invalid count as empty."`
	Search   *route.SearchBody `json:"search,omitempty" doc:"A list instead of a record. Cursor and limit are ignored."`

	Restricted bool `json:"restricted,omitempty" doc:"A list includes the restricted records that the officer sees."`
}

// WordFile is a Word file, with what the officer should know about it.
type WordFile struct {
	Name     string   `json:"name" doc:"A name for the file. It has no personal data."`
	Content  []byte   `json:"content"`
	Template string   `json:"template" doc:"The id of the template that was used."`
	Records  int      `json:"records" doc:"How many records the whole file covers."`
	Pages    bool     `json:"pages" doc:"Each record has a copy of the template to itself."`
	Partial  bool     `json:"partial" doc:"It is a preview of only the first records."`
	Skipped  int      `json:"skipped" doc:"Records that are left out, because this machine can't read them."`
	Secret   int      `json:"secret,omitempty" doc:"Restricted rows that are left out, because nobody asked for them."`
	Unknown  []string `json:"unknown" nullable:"false" doc:"Placeholders that stay as they were typed."`

	Changed []node.Text `json:"changed,omitempty" nullable:"false" doc:"Left out: it changed after the signing."`
}

// fileOrder is a request with what its route adds.
type fileOrder struct {
	WordRequest
	register, record string
	preview          bool
}

func (s *Service) register(id string) (*schema.Collection, error) {
	if c, ok := s.Pack().Collection(id); ok && c.KeptBy == "" {
		return c, nil
	}
	return nil, errNoRegister
}

func (s *Service) newJob(ctx context.Context, caller route.Caller) (*job, error) {
	office, err := s.Office()
	return &job{
		ctx: ctx, caller: caller, office: office, now: s.Now().In(s.Pack().Zone()), shownRows: MaxRows,
		origins: map[string]*engine.View{}, changed: map[*schema.Field]bool{},
	}, err
}

// make returns a file. Unless it is a preview, that is noted in the audit log first.
func (s *Service) make(ctx context.Context, caller route.Caller, o fileOrder) (file WordFile, err error) {
	register, err := s.register(o.register)
	if err != nil {
		return file, err
	}
	j, err := s.newJob(ctx, caller)
	if err != nil {
		return file, err
	}
	j.highlight = o.preview
	if o.Search == nil {
		file, err = s.makeOne(j, register, o)
	} else if o.record != "" || o.Values != nil {
		err = invalid("Hãy chọn một hồ sơ hoặc một danh sách.", "give either a record or a search")
	} else {
		file, err = s.makeList(j, register, o)
	}
	if err = cmp.Or(err, j.err); err == nil && !o.preview && file.Records > 0 {
		about := fmt.Sprintf("%s: %d dòng, docx", register.Label.VI, file.Records)
		err = s.Audit(ctx, audit.Act{Kind: audit.Export, By: caller.Officer.Name, About: about})
	}
	return file, err
}

func (s *Service) makeOne(j *job, register *schema.Collection, o fileOrder) (WordFile, error) {
	record, err := j.read(register, o)
	if err == nil && o.record != "" {
		record, err = s.completed(j, record)
	}
	if err != nil {
		return WordFile{}, err
	}
	if s.Province != nil && strings.HasPrefix(string(record.Scope), "c/") { // A commune's paper bears its own name.
		if j.office, err = s.Province.Letterhead(record.Scope); err != nil {
			return WordFile{}, err
		}
		if j.units, err = workflow.Items(inScope{s.Unfiltered, s.Pack(), record.Scope}, s.Pack(), ""); err != nil {
			return WordFile{}, err
		}
	}
	target := target{register: register}
	var outgoing, origin *engine.View
	if register.ID == outgoingRegister {
		outgoing = record
		target.origin, origin = s.originOf(j, register, record)
		target.drafted, target.wanted = true, stockFor(outgoing, target.origin, origin)
		target.preferred = fields.Text(fieldTemplate).Get(outgoing.Values)
	}
	chosen, err := s.choose(j, target, o.Template)
	if err != nil {
		return WordFile{}, err
	}
	if !o.preview && !s.isOwnWork(j.caller, register, chosen) {
		if err := j.caller.Need(j.ctx, schema.Export); err != nil {
			return WordFile{}, err
		}
	}
	subject, signed := record, j.signingOf(register, record)
	if j.catalogue.register != register {
		subject = j.asSigned(origin, signed)
	}
	j.rows = []*engine.View{subject}
	file := chosen.describe(j)
	code := fields.Text(register.CodeField).Get(record.Values)
	page := j.newPage(subject, outgoing, signed)
	file.Name, file.Records = fileName(page.Stamp(), chosen.Name.VI, code), 1
	file.Content, err = chosen.file.Fill(page)
	file.Changed = j.changedLabels(chosen.file.Placeholders)
	return file, err
}

// completed returns a record with those of its unsaved values for which it has none of its own.
func (s *Service) completed(j *job, v *engine.View) (*engine.View, error) {
	if s.Unsaved == nil {
		return v, nil
	}
	values, err := s.Unsaved(j.ctx, j.caller, v)
	if err != nil || len(values) == 0 {
		return v, err
	}
	for name, own := range v.Values {
		if own != nil {
			values[name] = own
		}
	}
	whole := *v
	whole.Values = values
	return &whole, nil
}

// inScope has only one commune's records of a province's.
type inScope struct {
	*engine.Engine
	pack  *schema.Pack
	scope crdt.Scope
}

func (e inScope) EachRecord(collection string, f subset.Visit) error {
	c, _ := e.pack.Collection(collection)
	return e.EachInScope(c, e.scope, f)
}

// isOwnWork reports whether one record's file is part of writing that record, and so needs no right to export: an
// outgoing document, or a dossier's declaration.
func (s *Service) isOwnWork(caller route.Caller, register *schema.Collection, c chosen) bool {
	return slices.Contains(s.Pack().Rights(caller.Officer.Roles), schema.Write) &&
		(register.ID == outgoingRegister || c.ID == stock.Declaration || c.Replaces == stock.Declaration)
}

// read returns the record of an order, with the unsaved values in place of its own.
func (j *job) read(register *schema.Collection, o fileOrder) (*engine.View, error) {
	record := engine.View{Collection: register.ID}
	if o.record != "" {
		id, err := crdt.ParseRecordID(o.record)
		if err != nil {
			return nil, errNoRecord
		}
		saved, err := j.caller.Records.Get(j.ctx, register.ID, id)
		if err != nil {
			return nil, err
		}
		if record = *saved; record.Locked {
			return nil, errLocked
		}
		if register.IsFrozen(record.Values) {
			return &record, nil // No unsaved value could ever become part of it.
		}
	}
	values := map[string]any{}
	maps.Copy(values, record.Values)
	for name, typed := range o.Values {
		f, ok := register.Field(name)
		if !ok {
			return nil, invalid("Sổ này không có trường %q.", "the register has no field %q", name)
		}
		var fault *node.FieldError
		if values[name], fault = register.Parse(f, typed); fault != nil {
			values[name] = nil // The officer is still typing it, and the form says what is wrong.
		}
	}
	if fee := register.Fee; fee != nil &&
		(record.Values[fee.Paid] == nil || values[fee.Amount] != record.Values[fee.Amount]) {
		record.Paid = feebook.PlainMoney(register, values) // The payment is still being typed.
	}
	record.Values = values
	return &record, nil
}

// originOf returns what an outgoing document answers, or nil if that is nothing that the officer can read.
func (s *Service) originOf(j *job, register *schema.Collection, v *engine.View) (*schema.Collection, *engine.View) {
	for _, f := range register.Fields {
		if f.Link == nil {
			continue
		}
		if origin := j.origin(f, v); origin.Values != nil && !origin.Locked {
			c, _ := s.Pack().Collection(f.Link.To)
			return c, origin
		}
	}
	return nil, nil
}

// stockFor returns the stock template for an outgoing document. A letter to a petition's sender is a reply.
func stockFor(outgoing *engine.View, answered *schema.Collection, origin *engine.View) string {
	kind := fields.Text(fieldKind).Get(outgoing.Values)
	if kind = cmp.Or(kind, kindLetter); kind == kindLetter {
		if answered != nil && fits(stock.Reply, answered) {
			sender := fields.Text(answered.Person.Name).Get(origin.Values)
			addressees := fields.List(fieldAddressees).Get(outgoing.Values)
			if sender != "" && strings.Contains(fold.Text(strings.Join(addressees, "\n")), fold.Text(sender)) {
				return stock.Reply
			}
		}
		return stock.Letter
	}
	if i := slices.IndexFunc(stock.All, func(t stock.Template) bool { return t.Kind == kind }); i >= 0 {
		return stock.All[i].ID
	}
	return stock.Notice
}

func (s *Service) makeList(j *job, register *schema.Collection, o fileOrder) (WordFile, error) {
	if !o.preview {
		if err := j.caller.Need(j.ctx, schema.Export); err != nil {
			return WordFile{}, err
		}
	}
	query, err := j.caller.Query(j.ctx, register.ID, *o.Search)
	if err != nil {
		return WordFile{}, err
	}
	chosen, err := s.choose(j, target{register: register, wanted: stock.Report}, o.Template)
	if err != nil {
		return WordFile{}, err
	}
	if register.ID == outgoingRegister && chosen.Owner == ownerStock && !j.coversList {
		return WordFile{}, errOutgoingList
	}
	var omitted int
	if j.caller.Records, omitted, err = j.caller.Records.ForExport(j.ctx, query, o.Restricted); err != nil {
		return WordFile{}, err
	}
	found, err := j.readList(query, o.preview)
	if err != nil {
		return WordFile{}, err
	}
	j.query, j.rows = &query, found.rows
	file := chosen.describe(j)
	file.Name, file.Pages = fileName(chosen.Name.VI, register.Label.VI), !j.coversList
	file.Records, file.Skipped, file.Secret = found.total-found.skipped, found.skipped, omitted
	file.Partial = file.Records > min(len(j.rows), j.shownRows)
	var pages []docx.Values
	if j.coversList {
		pages = append(pages, j.newPage(&engine.View{}, nil, nil))
	} else {
		for _, row := range j.rows {
			var outgoing *engine.View
			if register.ID == outgoingRegister {
				outgoing = row
			}
			if row, err = s.completed(j, row); err != nil {
				return WordFile{}, err
			}
			pages = append(pages, j.newPage(row, outgoing, j.signingOf(register, row)))
		}
	}
	file.Content, err = chosen.file.Fill(pages...)
	file.Changed = j.changedLabels(chosen.file.Placeholders)
	return file, err
}

// readList refuses a list that is too long before it reads it. A preview's figures cover the whole list too.
func (j *job) readList(query engine.Query, preview bool) (found, error) {
	limit := MaxPages
	if j.coversList {
		limit = MaxRows
	}
	first, err := j.search(query, previewPages)
	switch {
	case err != nil:
		return first, err
	case first.total > limit:
		return first, node.Errorf(node.TooLarge,
			"Danh sách có %d dòng, mà một tệp theo mẫu này chứa tối đa %d. Hãy lọc bớt, ví dụ theo tháng.",
			"the list has %d rows, and a file from this template holds at most %d; narrow it, for example to a month",
			first.total, limit)
	case len(first.rows) == 0 && !j.coversList:
		return first, errEmptyList
	case preview && !j.coversList:
		return first, nil
	case preview:
		j.shownRows = previewRows
	}
	return j.search(query, limit)
}

// fileName returns a name that every file system takes.
func fileName(parts ...string) string {
	words := strings.FieldsFunc(fold.Text(strings.Join(parts, " ")), func(r rune) bool {
		return (r < 'a' || r > 'z') && (r < '0' || r > '9')
	})
	name := strings.Join(words, "-")
	return cmp.Or(name[:min(len(name), 80)], "van-ban") + ".docx"
}
