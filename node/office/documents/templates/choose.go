package templates

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/docx"
	"github.com/vungxa/vungxa/node/office/documents/templates/stock"
	"github.com/vungxa/vungxa/node/records/schema"
)

var errNoTemplate = node.Errorf(node.NotFound, "Không có mẫu này cho sổ này; có lẽ mẫu vừa bị xóa hoặc thu hồi.",
	"this register has no such template; perhaps it has just been removed")

// target is what a template is chosen for.
type target struct {
	register *schema.Collection
	origin   *schema.Collection // the register of the record that an outgoing document answers; may be nil
	drafted  bool               // it is one outgoing document
	wanted   string             // the stock template that fits best; empty: the first that is offered
	// preferred is the template that an outgoing document names. If it has been removed, the wanted one serves.
	preferred string
}

// chosen is an opened template.
type chosen struct {
	WordTemplate
	file *docx.Template
}

// fits reports whether a stock template is offered for a register.
func fits(id string, register *schema.Collection) bool {
	switch id {
	case stock.Declaration:
		return register.ID == "dossiers"
	case stock.Reply:
		return register.ID == "petitions" || register.ID == "letters"
	}
	return true
}

// offered returns a register's templates: the office's own, the province's, and then the stock ones.
func (s *Service) offered(register *schema.Collection) ([]WordTemplate, error) {
	all, err := s.uploaded()
	all = slices.DeleteFunc(all, func(t WordTemplate) bool { return t.Register != register.ID })
	for _, t := range stock.All {
		if fits(t.ID, register) {
			all = append(all, WordTemplate{ID: t.ID, Name: t.Name, Register: register.ID, Owner: ownerStock})
		}
	}
	return all, err
}

// usualStock returns the stock template that a register's records are usually written with.
func usualStock(register *schema.Collection) string {
	for _, id := range []string{stock.Declaration, stock.Reply} {
		if fits(id, register) {
			return id
		}
	}
	if register.ID == "meetings" {
		return stock.Minutes
	}
	return stock.Letter
}

// pick returns the template with an id. Without one, it returns the wanted stock template or what replaces it.
func (s *Service) pick(t target, id string) (WordTemplate, error) {
	all, err := s.offered(t.register)
	if err != nil {
		return WordTemplate{}, err
	}
	if t.origin != nil {
		first, err := s.offered(t.origin)
		if err != nil {
			return WordTemplate{}, err
		}
		all = append(first, all...)
	}
	if id == "" && slices.ContainsFunc(all, func(one WordTemplate) bool { return one.ID == t.preferred }) {
		id = t.preferred
	}
	if id == "" {
		if id = t.wanted; id == "" {
			id = usualStock(t.register)
		}
		if i := slices.IndexFunc(all, func(t WordTemplate) bool { return t.Replaces == id }); i >= 0 {
			return all[i], nil
		}
	}
	if i := slices.IndexFunc(all, func(t WordTemplate) bool { return t.ID == id }); i >= 0 {
		return all[i], nil
	}
	return WordTemplate{}, errNoTemplate
}

// choose opens a template, and sets a job up for it. If none was asked for, and the one that replaces the stock
// template can't be used here, it takes the stock one. After all, an office can't remove a province's template.
func (s *Service) choose(j *job, t target, id string) (c chosen, err error) {
	if c.WordTemplate, err = s.pick(t, id); err != nil {
		return c, err
	}
	content, err := s.content(j.ctx, c.WordTemplate, t.drafted)
	if err == nil {
		c.file, err = docx.OpenStored(content)
	}
	if _, isStock := stock.Find(c.Replaces); err != nil && id == "" && isStock {
		return s.choose(j, t, c.Replaces)
	}
	if err != nil {
		return c, err
	}
	return c, s.use(j, c)
}

func (s *Service) use(j *job, c chosen) error {
	register, err := s.register(c.Register)
	if err != nil {
		return err
	}
	j.catalogue = newCatalogue(s.Pack().WithItems(j.units), register)
	j.coversList = j.catalogue.coversList(c.file.Placeholders)
	j.namesAddressees = slices.ContainsFunc(c.file.Placeholders, func(placeholder string) bool {
		e, _ := j.catalogue.find(placeholder)
		return e == j.catalogue.byKey[key("VanBan.KinhGui")]
	})
	if j.stock, _ = stock.Find(c.ID); c.Owner != ownerStock && fits(c.Replaces, register) {
		j.stock, _ = stock.Find(c.Replaces)
	}
	return nil
}

func (c chosen) describe(j *job) WordFile {
	return WordFile{Template: c.ID, Unknown: j.catalogue.unknown(c.file.Placeholders)}
}

// content returns a template's file.
func (s *Service) content(ctx context.Context, t WordTemplate, drafted bool) ([]byte, error) {
	if t.Owner != ownerStock {
		return t.shelf.files.Read(ctx, s.Unfiltered, t.scope, t.digest, docx.MaxBytes)
	}
	register, err := s.register(t.Register)
	if err != nil {
		return nil, err
	}
	// Over a list of outgoing documents, a report has the list's figures and rows like any other.
	drafted = drafted || register.ID == outgoingRegister && t.ID != stock.Report
	return stock.Build(t.ID, stock.Register{
		ID: register.ID, Drafted: drafted, Party: s.Pack().Layout == schema.LayoutParty,
		Details: stockFields(register, detailsOf(register)), Columns: fitted(stockFields(register, register.Columns)),
	})
}

// maxDetails is the most fields that a register may have for a stock template to show them all.
const maxDetails = 16

// detailsOf returns the fields that describe one record.
func detailsOf(register *schema.Collection) (names []string) {
	for _, section := range register.Sections {
		names = append(names, section.Fields...)
	}
	if len(names) <= maxDetails {
		return names
	}
	return slices.DeleteFunc(names, func(name string) bool {
		return !slices.Contains(register.Asks, name) && !slices.Contains(register.Columns, name)
	})
}

func stockFields(register *schema.Collection, names []string) (fields []stock.Field) {
	for _, name := range names {
		f, ok := register.Field(name)
		if !ok || !isShown(f) {
			continue
		}
		field := stock.Field{Name: name, Label: f.LabelWithUnit().VI, Width: 17, Number: f.Type.IsNumber()}
		switch {
		case f.Type == schema.Date || f.Type == schema.Datetime:
			field.Format = dayFormat
		case f.Type == schema.Multiline || f.Max >= 300:
			field.Width = 28
		case field.Number:
			field.Width = 13
		}
		fields = append(fields, field)
	}
	return fields
}

// The widths of a report's table, in millimetres.
const (
	columnsWidth = 154 // the page's text without the column of serial numbers
	dayWidth     = 23  // a date on one line

	dayFormat = "|ngày"
)

// fitted gives each date the width that it needs, and shares out the rest, unless the dates would leave too little.
func fitted(columns []stock.Field) []stock.Field {
	room, shares := columnsWidth, 0
	for _, column := range columns {
		if column.Format == dayFormat {
			room -= dayWidth
		} else {
			shares += column.Width
		}
	}
	if room < shares/2 {
		return columns
	}
	for i, column := range columns {
		if columns[i].Width = dayWidth; column.Format != dayFormat {
			columns[i].Width = column.Width * room / shares
		}
	}
	return columns
}
