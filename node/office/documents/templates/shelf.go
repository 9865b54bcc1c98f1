package templates

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/docx"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/documents/templates/stock"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// keeper is the name under which this package alone writes its collections.
const keeper = "templates"

// maxTemplates is how many templates an office or a province may keep.
const maxTemplates = 100

// Whose a template is.
const (
	ownerOffice   = "office"
	ownerProvince = "province"
	ownerStock    = "stock"
)

// records describes a collection of templates.
type records struct {
	fields.Collection
	ID       fields.Text   `field:"Ma"`
	Name     fields.Text   `field:"Ten"`
	Register fields.Text   `field:"So"`
	Replaces fields.Text   `field:"ThayCho"`
	Digest   fields.Text   `field:"Tep"`
	SavedBy  fields.Text   `field:"NguoiLuu"`
	SavedMS  fields.Number `field:"LuuLuc"`
	Removed  fields.Flag   `field:"DaXoa"`
}

// shelf is where one owner's templates are kept. An office and a province each write their own collections.
type shelf struct {
	records
	owner, collection string
	files             downlink.Files
}

func newShelf(owner, templates, files string) *shelf {
	return &shelf{fields.Declare[records](templates, keeper), owner, templates, downlink.DeclareFiles(files, keeper)}
}

var (
	officeShelf   = newShelf(ownerOffice, "word_templates", "word_template_files")
	provinceShelf = newShelf(ownerProvince, "province_templates", "province_template_files")
)

// WordTemplate is a template that a register's records can be written with.
type WordTemplate struct {
	ID       string    `json:"id"`
	Name     node.Text `json:"name"`
	Register string    `json:"register"`
	Owner    string    `json:"owner" enum:"office,province,stock"`
	Replaces string    `json:"replaces,omitempty" doc:"The stock template in whose place it is chosen."`
	SavedBy  string    `json:"saved_by,omitempty"`
	SavedMS  int64     `json:"saved_ms,omitempty"`

	shelf  *shelf
	scope  crdt.Scope
	digest string
}

// ownShelf returns the shelf that this node writes.
func (s *Service) ownShelf() *shelf {
	if s.Province != nil {
		return provinceShelf
	}
	return officeShelf
}

// uploaded returns the templates that this node can use, the office's own first.
func (s *Service) uploaded() (all []WordTemplate, err error) {
	for _, shelf := range []*shelf{officeShelf, provinceShelf} {
		standing, err := shelf.Where(s.Unfiltered, func(r engine.Placed) bool {
			return r.Scope == s.Scope && !shelf.Removed.Get(r.Values) && shelf.Digest.Has(r.Values)
		})
		if err != nil {
			return nil, err
		}
		for _, r := range standing {
			name := shelf.Name.Get(r.Values)
			all = append(all, WordTemplate{
				ID: shelf.ID.Get(r.Values), Name: node.Text{VI: name, EN: name}, Register: shelf.Register.Get(r.Values),
				Owner: shelf.owner, Replaces: shelf.Replaces.Get(r.Values),
				SavedBy: shelf.SavedBy.Get(r.Values), SavedMS: shelf.SavedMS.Get(r.Values),
				shelf: shelf, scope: r.Scope, digest: shelf.Digest.Get(r.Values),
			})
		}
	}
	slices.SortStableFunc(all, func(a, b WordTemplate) int {
		return cmp.Or(cmp.Compare(a.Owner, b.Owner), cmp.Compare(fold.Text(a.Name.VI), fold.Text(b.Name.VI)))
	})
	return all, nil
}

// own returns a template that this node may change.
func (s *Service) own(id string) (WordTemplate, error) {
	all, err := s.uploaded()
	if i := slices.IndexFunc(all, func(t WordTemplate) bool { return t.ID == id }); i >= 0 {
		if all[i].shelf != s.ownShelf() {
			return WordTemplate{}, node.Errorf(node.Forbidden,
				"Mẫu này của tỉnh. Muốn sửa, hãy tải về rồi thêm thành mẫu của xã.",
				"this template is the province's; to change it, download it and add it as the office's own")
		}
		return all[i], nil
	}
	return WordTemplate{}, cmp.Or[error](err, errNoTemplate)
}

// WordUpload is a new template, or a new file for an existing one.
type WordUpload struct {
	ID       string `json:"id,omitempty" maxLength:"64" doc:"Of the template to change. Its name and register stay."`
	Name     string `json:"name,omitempty" maxLength:"100"`
	Register string `json:"register,omitempty" maxLength:"48"`
	Replaces string `json:"replaces,omitempty" maxLength:"48" doc:"A stock template, in whose place it is chosen."`
	Content  []byte `json:"content" doc:"The .docx file, of at most 512 KB."`
}

// Save stores a template. The same upload again changes nothing but its time.
func (s *Service) Save(ctx context.Context, caller route.Caller, upload WordUpload) (WordTemplate, error) {
	t, err := s.admit(upload)
	if err != nil {
		return t, err
	}
	t.SavedBy, t.SavedMS = caller.Officer.Name, s.Now().UnixMilli()
	out := downlink.NewOutbox(t.shelf, t.SavedBy)
	for _, change := range append(t.shelf.files.Pieces(upload.Content), t.change()) {
		if s.Province != nil {
			out.Add(s.Scope, change)
		} else if err := t.shelf.Save(ctx, s.Unfiltered, t.SavedBy, change); err != nil {
			return t, err
		}
	}
	if s.Province != nil {
		err = out.Send(ctx, s.Province.SaveIn)
	}
	return t, err
}

// admit checks an upload, and returns the template that it makes.
func (s *Service) admit(upload WordUpload) (t WordTemplate, err error) {
	if _, err := open(upload.Content); err != nil {
		return t, err
	}
	digest := downlink.Digest(upload.Content)
	if upload.ID != "" {
		t, err = s.own(upload.ID)
	} else {
		t, err = s.newTemplate(upload, digest)
	}
	if err != nil {
		return t, err
	}
	register, err := s.register(t.Register)
	if err != nil {
		return t, err
	}
	if _, ok := stock.Find(upload.Replaces); upload.Replaces != "" && (!ok || !fits(upload.Replaces, register)) {
		return t, errNoTemplate
	}
	t.Replaces, t.digest = upload.Replaces, digest
	return t, nil
}

// open refuses a file without placeholders, which is probably a finished document with a citizen's data.
func open(content []byte) (*docx.Template, error) {
	file, err := docx.Open(content)
	if err == nil && len(file.Placeholders) == 0 {
		return nil, invalid("Tệp này không có chỗ điền nào, như {{CoQuan.Ten}}. Có lẽ đây là văn bản đã viết xong.",
			"this file has no placeholder, such as {{CoQuan.Ten}}; perhaps it is a finished document")
	}
	return file, err
}

// newTemplate derives the id from the name and the register, so that a repeated upload makes no second template.
func (s *Service) newTemplate(upload WordUpload, digest string) (WordTemplate, error) {
	shelf, name := s.ownShelf(), strings.Join(strings.Fields(upload.Name), " ")
	if key(name) == "" {
		return WordTemplate{}, invalid("Hãy đặt tên cho mẫu.", "give the template a name")
	}
	if _, err := shelf.Parse(s.Pack(), shelf.Name.Set(name)); err != nil {
		return WordTemplate{}, err
	}
	id := downlink.Digest([]byte(shelf.owner + " " + upload.Register + " " + key(name)))
	all, err := s.uploaded()
	all = slices.DeleteFunc(all, func(t WordTemplate) bool { return t.shelf != shelf })
	switch {
	case slices.ContainsFunc(all, func(t WordTemplate) bool { return t.ID == id && t.digest != digest }):
		err = invalid("Sổ này đã có mẫu tên như vậy. Hãy đặt tên khác, hoặc thay tệp của mẫu đó.",
			"this register has a template of that name; choose another name, or replace that template's file")
	case len(all) >= maxTemplates:
		err = invalid("Đã có %d mẫu. Hãy xóa bớt mẫu không dùng.", "there are %d templates; remove some", len(all))
	}
	return WordTemplate{
		ID: id, Name: node.Text{VI: name, EN: name}, Register: upload.Register,
		Owner: shelf.owner, shelf: shelf, scope: s.Scope,
	}, err
}

func (t WordTemplate) change() engine.Change {
	r := t.shelf
	return r.Put(t.ID, r.ID.Set(t.ID), r.Name.Set(t.Name.VI), r.Register.Set(t.Register), r.Replaces.Set(t.Replaces),
		r.Digest.Set(t.digest), r.SavedBy.Set(t.SavedBy), r.SavedMS.Set(t.SavedMS), r.Removed.Set(false))
}

// Remove takes a template away. A province's is withdrawn from all communes too.
func (s *Service) Remove(ctx context.Context, caller route.Caller, id string) (WordTemplate, error) {
	t, err := s.own(id)
	if err != nil {
		return t, err
	}
	removed, officer := t.shelf.Removed.Set(true), caller.Officer.Name
	if s.Province == nil {
		return t, t.shelf.Save(ctx, s.Unfiltered, officer, t.shelf.Put(id, removed))
	}
	copies, err := t.shelf.Where(s.Unfiltered, func(r engine.Placed) bool {
		return r.Scope != s.Scope && r.ID == t.shelf.IDOf(r.Scope, id)
	})
	if err == nil {
		err = downlink.Withdraw(ctx, t.shelf, s.Province.SaveIn, officer, copies, removed)
	}
	if err != nil {
		return t, err // The province's own record is still there, so the officer can try again.
	}
	out := downlink.NewOutbox(t.shelf, officer)
	out.Add(s.Scope, t.shelf.Put(id, removed))
	return t, out.Send(ctx, s.Province.SaveIn)
}
