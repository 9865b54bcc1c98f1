package api

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"mime"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/upload"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/documents/pdftext"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
)

// A record's attachments may contain anything, including malicious content. So browsers are told to display only
// pictures, and never to treat one as a page.

// Files stores the contents of attachments by their hash. *attach.Store implements it.
type Files interface {
	Put(context.Context, io.Reader) (attach.Hash, int64, error)
	Open(attach.Hash) (*attach.File, error)
	Has(attach.Hash) (bool, error)
}

// uploadTimeout limits the time for an upload. It allows 50 MB over a poor wireless network.
const uploadTimeout = 15 * time.Minute

func (s *server) registerFiles() {
	add := s.group(route.TagRecords, route.Everywhere)
	op := route.Post("/collections/{c}/records/{id}/files", schema.Write, "attach",
		"Add a file to a record. It goes to the province after all waiting records.").
		With(route.Policy{Tokens: true}).
		WithExample("/collections/petitions/records/$ID/files?name=don.pdf", "@don.pdf")
	op.Slow = true
	op.Status = http.StatusCreated
	op.Upload, op.MaxFileBytes = true, attach.MaxBytes
	add(route.New(op, s.attach))
	op = route.Get("/collections/{c}/records/{id}/files/{hash}", schema.Read, "file",
		"The content of a record's file. Only a picture has its own media type; anything else is a download.").
		With(route.Policy{Tokens: true, Access: access.Download}).
		WithExample("/collections/petitions/records/$ID/files/$HASH", "")
	op.Slow = true
	add(route.Raw(op, s.content))
	s.describeContent(op, anyBytes())
	add(route.New(route.Delete("/collections/{c}/records/{id}/files/{hash}", schema.Write, "detach",
		"Remove a file from a record. Its history still names it.").
		With(route.Policy{Tokens: true}).
		WithExample("/collections/petitions/records/$ID/files/$HASH", ""), s.detach))
}

// RecordFile describes a file that is attached to a record.
type RecordFile struct {
	Hash    string `json:"hash" doc:"SHA-256 of its content."`
	Name    string `json:"name" doc:"The file's name."`
	Size    int64  `json:"size" doc:"In bytes."`
	Picture bool   `json:"picture" doc:"It can be shown."`
	Here    bool   `json:"here" doc:"Its content is on this machine. Else it comes behind the records."`
	There   bool   `json:"at_province" doc:"The province is known to have its content."`
	Locked  bool   `json:"locked,omitempty" doc:"It is encrypted, and this machine can't read it or its name."`
	Loss    string `json:"loss,omitempty" enum:"lost,accepted" doc:"It has vanished from this machine."`
	Main    bool   `json:"main,omitempty" doc:"An incoming document was read from it first."`
	Waits   bool   `json:"waits,omitempty" doc:"It doesn't travel, because the commune's data allowance is low."`
}

// kept returns a record's attachments and their field, or nil if its collection has no such field.
func kept(c *schema.Collection, values map[string]any) (f *schema.Field, files []schema.File) {
	f, ok := c.Kept(schema.KeeperFiles)
	if !ok {
		return nil, nil
	}
	for _, item := range fields.List(f.Name).Get(values) {
		if file, err := schema.ParseFile(item); err == nil { // else a later program wrote it
			files = append(files, file)
		}
	}
	slices.SortStableFunc(files, func(a, b schema.File) int { return strings.Compare(a.Name, b.Name) })
	return f, files
}

func (s *server) filesOf(c *schema.Collection, v *engine.View) (*list[RecordFile], error) {
	f, files := kept(c, v.Values)
	if f == nil {
		return nil, nil
	}
	out := &list[RecordFile]{}
	type location struct{ here, there bool }
	waits := map[location]bool{} // Waits may read the whole fleet, so it isn't asked for each file.
	for i, file := range files {
		here, err := s.Files.Store.Has(file.Hash)
		if err != nil {
			return nil, err
		}
		there, err := s.Node.AtProvince(file.Hash)
		if err != nil {
			return nil, err
		}
		if i > 0 && sameOriginal(files[i-1], file) {
			if (*out)[len(*out)-1].Here {
				continue
			}
			*out = (*out)[:len(*out)-1]
		}
		file, locked, err := s.describe(v, file)
		if err != nil {
			return nil, err
		}
		loss := ""
		if !here && s.Files.Loss != nil {
			if loss, err = s.Files.Loss(v.Scope, file.Hash); err != nil {
				return nil, err
			}
		}
		at := location{here, there}
		if _, asked := waits[at]; !asked && s.Files.Waits != nil {
			waits[at] = s.Files.Waits(v.Scope, here, there)
		}
		*out = append(*out, RecordFile{
			Hash: attach.Hash(file.Hash).String(), Name: upload.SafeName(file.Name), Size: file.Size,
			Picture: upload.IsPicture(file.Type), Here: here, There: there, Locked: locked, Loss: loss,
			Main:  attach.Hash(file.Hash).String() == pdftext.MainFile(c.ID, v.Values),
			Waits: waits[at],
		})
	}
	return out, nil
}

type attachInput struct {
	C           string `path:"c" maxLength:"48" doc:"The register's id."`
	ID          string `path:"id" maxLength:"64" doc:"The record's id."`
	Name        string `query:"name" maxLength:"1000" doc:"The file's name."`
	EncodedName string `header:"X-File-Name" maxLength:"4000" doc:"The name, percent-encoded, outside the address."`
	Version     string `query:"version" doc:"The version of the record that you read, so that no other record with its id gets the file."`
	content     io.Reader
	length      int64
}

// Resolve keeps the raw request, so that the attachment can be streamed and is never held whole in memory.
func (in *attachInput) Resolve(ctx huma.Context) []error {
	r, _ := humago.Unwrap(ctx)
	in.content, in.length = r.Body, r.ContentLength
	return nil
}

var errUploadToOtherRecord = node.Errorf(node.Conflict,
	"Chưa đính kèm: có máy đã bị đưa về trạng thái cũ, nên trang này nay trỏ tới một hồ sơ khác. "+
		"Hãy tìm lại hồ sơ trong danh sách rồi đính kèm ở đó.",
	"the file wasn't attached: a machine was put back to an earlier state, so this page now leads to a different "+
		"record; find the record in its list again, and attach the file there")

func (s *server) attach(ctx context.Context, _ route.Caller, in *attachInput) (recordAnswer, error) {
	c, id, v, err := s.found(ctx, in.C, in.ID)
	if err != nil {
		return recordAnswer{}, err
	}
	if err := engine.CheckVersion(v, in.Version); node.CodeOf(err) == node.Conflict {
		return recordAnswer{}, errUploadToOtherRecord
	} else if err != nil {
		return recordAnswer{}, err
	}
	f, files := kept(c, v.Values)
	switch {
	case f == nil:
		return recordAnswer{}, node.Errorf(node.NotFound, "Sổ này không giữ tệp.",
			"these records keep no files")
	case in.length > attach.MaxBytes:
		return recordAnswer{}, node.Errorf(node.TooLarge, "Tệp quá lớn (tối đa %d MB).",
			"the file is too large (at most %d MB)", attach.MaxBytes>>20)
	case len(files) >= schema.MaxItems:
		return recordAnswer{}, node.Errorf(node.TooLarge, "Hồ sơ này đã có %d tệp, không thêm được nữa.",
			"this record has %d files, and room for no more", len(files))
	}
	if control, ok := ctx.Value(unhurriedKey{}).(*http.ResponseController); ok {
		if err := control.SetReadDeadline(time.Now().Add(uploadTimeout)); err != nil {
			return recordAnswer{}, err
		}
	}
	file, err := s.take(ctx, in, c.IsSecret(v.Values))
	if err != nil {
		return recordAnswer{}, err
	}
	if !slices.ContainsFunc(files, func(other schema.File) bool { return other.Hash == file.Hash }) {
		err = s.keep(ctx, c, id, v, f, append(files, file))
	}
	if err != nil {
		return recordAnswer{}, err
	}
	return s.read(ctx, c, id)
}

// take checks an uploaded attachment's name and content, and stores it. restricted says that its record is restricted.
func (s *server) take(ctx context.Context, in *attachInput, restricted bool) (file schema.File, err error) {
	encoded, err := url.PathUnescape(in.EncodedName)
	if err != nil {
		return file, node.Errorf(node.Invalid, "X-File-Name phải được mã hóa như trong địa chỉ web.",
			"X-File-Name must be percent-encoded")
	}
	parsed, fault := (&schema.Field{Name: "name", Type: schema.Text}).Parse(cmp.Or(encoded, in.Name))
	if fault != nil {
		return file, route.Invalid(*fault)
	}
	name, _ := parsed.(string)
	if file.Name, err = upload.CheckName(name); err != nil {
		return file, err
	}
	content, err := upload.Inspect(in.content)
	if err != nil {
		return file, err
	}
	if content.TooManyPixels {
		return file, upload.ErrTooManyPixels
	}
	file.Type = content.Type
	return s.putFile(ctx, file, content, restricted)
}

func (s *server) keep(ctx context.Context, c *schema.Collection, id crdt.RecordID, seen *engine.View, f *schema.Field, files []schema.File) error {
	items := []string{}
	for _, file := range files {
		items = append(items, file.Item())
	}
	save := engine.Save{Officer: sessionOf(ctx).Officer.Name, Class: crdt.ClassRecords, Changes: []engine.Change{
		{Collection: c.ID, Record: &id, Seen: seen.Version, Values: map[string]any{f.Name: items}},
	}}
	if c.Erasable() { // Its files are the officers', even if the program keeps its other fields.
		save.Keeper = c.KeptBy
	}
	_, err := s.Records.Save(ctx, save)
	return err
}

// found loads an existing record and its collection.
func (s *server) found(ctx context.Context, collection, record string) (*schema.Collection, crdt.RecordID, *engine.View, error) {
	c, err := route.Collection(s.Pack(), collection)
	if err != nil {
		return nil, crdt.RecordID{}, nil, err
	}
	id, err := route.RecordID(record)
	if err != nil {
		return nil, id, nil, err
	}
	v, err := s.Records.Get(ctx, c.ID, id)
	return c, id, v, err
}

type fileInput struct {
	C    string `path:"c" maxLength:"48" doc:"The register's id."`
	ID   string `path:"id" maxLength:"64" doc:"The record's id."`
	Hash string `path:"hash" maxLength:"64" doc:"The file's hash, as the record lists it."`
}

// which returns the index of a file among a record's attachments. A hash alone never gives access to a file.
func which(files []schema.File, hash string) (int, error) {
	i := slices.IndexFunc(files, func(f schema.File) bool { return attach.Hash(f.Hash).String() == hash })
	if i < 0 {
		return i, node.Errorf(node.NotFound, "Hồ sơ này không có tệp đó.", "the record has no such file")
	}
	return i, nil
}

// openAttachment opens a file of a record that the request's officer may see.
func (s *server) openAttachment(
	ctx context.Context, collection, record, hash string,
) (schema.File, io.ReadCloser, error) {
	c, _, v, err := s.found(ctx, collection, record)
	if err != nil {
		return schema.File{}, nil, err
	}
	_, files := kept(c, v.Values)
	i, err := which(files, hash)
	if err != nil {
		return schema.File{}, nil, err
	}
	return s.openFile(v, files[i])
}

func (s *server) content(ctx context.Context, _ route.Caller, in *fileInput) (*huma.StreamResponse, error) {
	file, content, err := s.openAttachment(ctx, in.C, in.ID, in.Hash)
	if err != nil {
		return nil, err
	}
	inspected, err := upload.Inspect(content)
	if err != nil {
		return nil, errors.Join(err, content.Close())
	}
	return &huma.StreamResponse{Body: func(ctx huma.Context) {
		defer func() { _ = content.Close() }() // it was read
		_, w := humago.Unwrap(ctx)
		alone(w.Header(), upload.SafeName(file.Name), inspected.Type)
		w.Header().Set("Content-Length", fmt.Sprint(file.Size))
		if _, err := io.Copy(w, inspected); err != nil {
			panic(http.ErrAbortHandler) // half a file must not look like a whole one
		}
	}}, nil
}

// alone sets the headers that make a browser either show a file as a picture or download it. In both cases the file
// runs no scripts and belongs to no origin.
func alone(h http.Header, name, kind string) {
	how := "inline"
	if !upload.IsPicture(kind) {
		how, kind = "attachment", upload.Binary
	}
	h.Set("Content-Type", kind)
	h.Set("Content-Disposition", mime.FormatMediaType(how, map[string]string{"filename": name}))
	h.Set("Content-Security-Policy", "default-src 'none'; sandbox")
}

func (s *server) detach(ctx context.Context, _ route.Caller, in *fileInput) (recordAnswer, error) {
	c, id, v, err := s.found(ctx, in.C, in.ID)
	if err != nil {
		return recordAnswer{}, err
	}
	f, files := kept(c, v.Values)
	i, err := which(files, in.Hash)
	if err != nil {
		return recordAnswer{}, err
	}
	gone := files[i]
	files = slices.DeleteFunc(files, func(other schema.File) bool { return other == gone || sameOriginal(other, gone) })
	if err := s.keep(ctx, c, id, v, f, files); err != nil {
		return recordAnswer{}, err
	}
	return s.read(ctx, c, id)
}
