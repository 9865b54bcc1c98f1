package law

import (
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/law/statute"
	"github.com/vungxa/vungxa/node/records/schema"
)

// A text's attachment is UTF-8 in gzip. Each part is its number, a tab, its heading, a line feed, its text and a form
// feed. The attachment's name says that it has this format.
const fileName = "articles-1.txt.gz"

var errFormat = node.Errorf(node.Conflict,
	"Máy này không đọc được nội dung của văn bản. Hãy cập nhật chương trình, hoặc thêm lại văn bản.",
	"this machine can't read the text; update the program, or add the text again")

// encode returns the parts as they are stored, before compression.
func encode(parts []statute.Article) ([]byte, error) {
	var plain bytes.Buffer
	for _, a := range parts {
		if strings.ContainsAny(a.Number, "\t\n\f") || strings.ContainsAny(a.Heading, "\n\f") ||
			strings.Contains(a.Text, "\f") {
			return nil, invalid("Nội dung có ký tự điều khiển.", "the text has a control character")
		}
		fmt.Fprintf(&plain, "%s\t%s\n%s\f", a.Number, a.Heading, a.Text)
	}
	if plain.Len() > maxTextBytes {
		return nil, invalid("Văn bản dài quá %d MB chữ. Hãy bỏ bớt phụ lục.",
			"the text has more than %d MB; leave out some annexes", statute.MaxTextBytes>>20)
	}
	return plain.Bytes(), nil
}

// maxParts is also the most that a request may have.
const maxParts = 20_000

// maxTextBytes leaves room for the separators.
const maxTextBytes = statute.MaxTextBytes + statute.MaxTextBytes/4

func (s *Service) store(ctx context.Context, plain []byte) (file schema.File, err error) {
	var packed bytes.Buffer
	w, _ := gzip.NewWriterLevel(&packed, gzip.BestCompression) // It fails only for an unknown level.
	_, err = w.Write(plain)
	if err = errors.Join(err, w.Close()); err != nil {
		return file, fmt.Errorf("compress a text of law: %w", err)
	}
	file = schema.File{Name: fileName, Type: "application/gzip"}
	file.Hash, file.Size, err = s.Files.Put(ctx, &packed)
	return file, err
}

func (s *Service) load(file schema.File) (parts []statute.Article, err error) {
	stored, err := s.Files.Open(file.Hash)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, stored.Close()) }()
	var plain strings.Builder
	unpacked, err := gzip.NewReader(stored)
	if err == nil {
		_, err = io.Copy(&plain, io.LimitReader(unpacked, maxTextBytes+1))
	}
	if err != nil || file.Name != fileName || plain.Len() > maxTextBytes ||
		strings.Count(plain.String(), "\f") > maxParts {
		return nil, errFormat
	}
	for part := range strings.SplitSeq(strings.TrimSuffix(plain.String(), "\f"), "\f") {
		var a statute.Article
		a.Heading, a.Text, _ = strings.Cut(part, "\n")
		a.Number, a.Heading, _ = strings.Cut(a.Heading, "\t")
		parts = append(parts, a)
	}
	return parts, nil
}

func invalid(vi, en string, args ...any) error { return node.Errorf(node.Invalid, vi, en, args...) }
