package books

import (
	"archive/zip"
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"time"
	"unicode/utf8"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/formats/upload"
	"github.com/vungxa/vungxa/node/base/text/fold"
)

// The files that every folder has.
const (
	paperFile     = "so.html"
	registerFile  = "so.xlsx"
	contentsFile  = "muc-luc.xlsx"
	checksumsFile = "SHA256SUMS"
)

// folder writes a book as one folder in a ZIP file.
type folder struct {
	*paper
	zip      *zip.Writer
	name     string
	contents [][]any
	sums     bytes.Buffer
}

var notInFolderName = lazyregexp.New(`[^a-z0-9]+`)

func plainName(text string) string { return notInFolderName.ReplaceAllString(fold.Text(text), "-") }

func (p *paper) folderName() string { return fmt.Sprintf("%s-%d", plainName(p.Title), p.Year) }

// lacking returns the indexes in p.files of those that this machine doesn't have, or has only damaged. It reads them
// all, since a file can't be taken out of a stream again.
func (p *paper) lacking(ctx context.Context) (map[int]bool, error) {
	lacked := map[int]bool{}
	for i, a := range p.files {
		if err := p.copyFile(ctx, io.Discard, a); isHidden(err) || node.CodeOf(err) == node.Damaged {
			lacked[i] = true
		} else if err != nil {
			return nil, err
		}
	}
	return lacked, nil
}

func (p *paper) copyFile(ctx context.Context, w io.Writer, a attachment) error {
	_, content, err := p.caller.OpenFile(ctx, p.form.Register.ID, a.record.String(), hex.EncodeToString(a.Hash[:]))
	if err != nil {
		return err
	}
	_, err = io.Copy(w, content)
	return errors.Join(err, content.Close(), ctx.Err())
}

// writeFolder writes the ZIP file. After an error, what was written is no valid ZIP file.
func (p *paper) writeFolder(ctx context.Context, w io.Writer, lacked map[int]bool) error {
	f := &folder{paper: p, zip: zip.NewWriter(w), name: p.folderName()}
	if err := f.add(paperFile, "", "Bìa, sổ và xác nhận khóa sổ, để in", p.writeHTML); err != nil {
		return err
	}
	if err := f.add(registerFile, "", p.Title, func(w io.Writer) error {
		return f.writeSheet(w, p.Title, p.Headings, p.Cells)
	}); err != nil {
		return err
	}
	for i, a := range p.files {
		name := upload.ArchiveName(a.Name)
		if extension := path.Ext(name); len(name) > 150 { // A disk's names have at most 255 bytes.
			name = fmt.Sprintf("%.40s%.10s", name, extension)
		}
		name = fmt.Sprintf("tep/%04d_%s/%d_%s", a.row, plainName(a.number), i+1, name)
		if lacked[i] {
			f.contents = append(f.contents, []any{
				"THIẾU: máy này chưa có tệp, hoặc tệp bị hỏng", a.number, a.Name, hex.EncodeToString(a.Hash[:]),
			})
		} else if err := f.add(name, a.number, a.Name, func(w io.Writer) error {
			return p.copyFile(ctx, w, a)
		}); err != nil {
			return err
		}
	}
	if omitted := p.Restricted + p.Withheld; omitted > 0 {
		note := fmt.Sprintf("%d mục hạn chế người xem hoặc người xuất không được xem, cùng các tệp kèm theo", omitted)
		f.contents = append(f.contents, []any{"KHÔNG XUẤT", "", note, ""})
	}
	if err := f.add(contentsFile, "", "", func(w io.Writer) error {
		return f.writeSheet(w, "Mục lục: "+p.Title, []string{"Tệp", "Số trong sổ", "Nội dung", "SHA-256"}, f.contents)
	}); err != nil {
		return err
	}
	if err := f.add(checksumsFile, "", "", func(w io.Writer) error {
		_, err := f.sums.WriteTo(w)
		return err
	}); err != nil {
		return err
	}
	return f.zip.Close()
}

// add writes a file, and notes it in the list of contents and among the checksums.
func (f *folder) add(name, number, about string, write func(io.Writer) error) error {
	w, err := f.zip.CreateHeader(&zip.FileHeader{
		Name: f.name + "/" + name, Method: zip.Deflate, Modified: time.UnixMilli(f.MadeMS).In(f.form.Pack.Zone()),
	})
	if err != nil {
		return err
	}
	hash := sha256.New()
	if err := write(io.MultiWriter(w, hash)); err != nil {
		return err
	}
	sum := hex.EncodeToString(hash.Sum(nil))
	f.contents = append(f.contents, []any{name, number, about, sum})
	f.sums.WriteString(sum + "  " + name + "\n")
	return nil
}

func (f *folder) writeSheet(w io.Writer, title string, headings []string, rows [][]any) error {
	columns := make([]sheet.Column, len(headings))
	for i, heading := range headings {
		columns[i] = sheet.Column{Heading: heading, Width: 13}
		for _, row := range rows {
			letters := utf8.RuneCountInString(f.form.Text(row[i]))
			columns[i].Width = max(columns[i].Width, min(36, float64(letters+2)))
			if _, isNumber := row[i].(int64); isNumber {
				columns[i].Look = sheet.AsNumber
			}
		}
	}
	head := sheet.Letterhead{Office: f.Office["name"], Title: fmt.Sprintf("%s năm %d", title, f.Year)}
	out, err := sheet.NewRegisterWriter(w, fmt.Sprint("Năm ", f.Year), head, columns)
	if err != nil {
		return err
	}
	for _, row := range rows {
		if err := out.Write(row...); err != nil {
			return err
		}
	}
	byWidth := func(a, b sheet.Column) int { return cmp.Compare(a.Width, b.Width) }
	for _, source := range f.ShortSources {
		note := make([]any, len(columns))
		note[slices.Index(columns, slices.MaxFunc(columns, byWidth))] = source.Says.VI
		if err := out.Write(note...); err != nil {
			return err
		}
	}
	return out.Close()
}
