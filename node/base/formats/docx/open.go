package docx

import (
	"bytes"
	"errors"
	"path"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/upload"
)

// The reasons why a file is no template.
var (
	ErrNotWord = invalid("Đây không phải tệp Word. Hãy chọn một tệp .docx.",
		"this is not a Word file; choose a .docx file")
	ErrOldFormat = invalid("Đây là tệp Office kiểu cũ (.doc, .rtf). Hãy mở bằng Word rồi lưu thành .docx.",
		"this is an old Office file (.doc, .rtf); open it in Word and save it as .docx")
	ErrOpenDocument = invalid("Đây là tệp OpenDocument (.odt). Hãy mở bằng LibreOffice rồi lưu thành .docx.",
		"this is an OpenDocument file (.odt); open it in LibreOffice and save it as .docx")
)

func invalid(vi, en string, args ...any) error { return node.Errorf(node.Invalid, vi, en, args...) }

const (
	contentTypes = "[Content_Types].xml"
	documentType = "application/vnd.openxmlformats-officedocument.wordprocessingml.document.main+xml"
	templateType = "application/vnd.openxmlformats-officedocument.wordprocessingml.template.main+xml"
)

// Template is a checked Word file. It never changes, so several goroutines may fill it at once.
type Template struct {
	// Placeholders has what stands between each pair of braces, once, in the order of the document.
	Placeholders []string
	// Broken has the text around braces that form no placeholder, such as "{{Name}".
	Broken []string
	// Notes name what the clerk should know about the file.
	Notes []node.Text

	parts     map[string][]byte
	trees     map[string]*element // the XML parts that were parsed; these replace those in parts
	main      string              // the name of the part with the body
	margins   map[string]string   // the names of the headers and footers, by the ids of their relationships
	varying   map[string]bool     // the parts with placeholders or fields, which may differ between copies
	numbering string              // the name of the part that defines numbered lists, if there is one
	styles    styles

	limits                                  limits
	nodes, tags, placeholders, brokenSought int // how many there have been
}

// Open reads a template. Its errors say in a sentence what is wrong with the file.
func Open(content []byte) (*Template, error) { return uploadLimits.open(content) }

// OpenStored is like [Open], but also reads a template whose length or parts' names only an earlier release allowed.
func OpenStored(content []byte) (*Template, error) {
	t, err := Open(content)
	if errors.Is(err, errNodes) || errors.Is(err, errPlaceholders) || errors.Is(err, upload.ErrDamaged) {
		return storedLimits.open(content)
	}
	return t, err
}

func (l limits) open(content []byte) (*Template, error) {
	parts, err := l.unpack(content)
	if err != nil {
		return nil, err
	}
	t := &Template{parts: parts, trees: map[string]*element{}, margins: map[string]string{}, varying: map[string]bool{}}
	t.limits = l
	for _, step := range []func() error{t.findBody, t.checkSafety, t.readStyles, t.prepareParts} {
		if err := step(); err != nil {
			return nil, err
		}
	}
	return t, nil
}

func (l limits) unpack(content []byte) (map[string][]byte, error) {
	if err := checkFormat(content); err != nil {
		return nil, err
	}
	archive, err := upload.OpenZip(bytes.NewReader(content), int64(len(content)), upload.ZipLimits{
		MaxUnpacked: maxUnpacked, TooLarge: ErrTooLarge, MaxParts: maxParts, TooManyParts: errParts, Stored: l.stored,
	})
	if err != nil {
		return nil, err
	}
	parts := map[string][]byte{}
	for _, file := range archive.Parts {
		name := strings.ReplaceAll(file.Name, `\`, "/") // as some archivers on Windows write it
		if path.Clean("/"+name) != "/"+name {
			return nil, upload.ErrDamaged
		}
		if parts[name], err = upload.ReadPart(file); err != nil {
			return nil, err
		}
	}
	return parts, nil
}

// checkFormat recognises other formats by their first bytes.
func checkFormat(content []byte) error {
	compound := bytes.HasPrefix(content, []byte("\xd0\xcf\x11\xe0"))
	switch {
	case compound && bytes.Contains(content, []byte("E\x00n\x00c\x00r\x00y\x00p\x00t\x00e\x00d\x00P\x00")):
		return upload.ErrPassword // Word wraps an encrypted file in a stream that is called EncryptedPackage.
	case compound || bytes.HasPrefix(content, []byte(`{\rtf`)):
		return ErrOldFormat
	case !bytes.HasPrefix(content, []byte("PK")):
		return ErrNotWord
	case len(content) > MaxBytes:
		return ErrTooLarge
	}
	return nil
}

// findBody parses the main part, and makes a document of a Word template (.dotx).
func (t *Template) findBody() error {
	if bytes.Contains(t.parts["mimetype"], []byte("opendocument")) {
		return ErrOpenDocument
	}
	if t.parts[contentTypes] == nil {
		return ErrNotWord
	}
	types, err := t.tree(contentTypes)
	if err != nil {
		return err
	}
	bodies := 0
	for _, entry := range types.children {
		switch kind := entry.get("ContentType"); {
		case strings.Contains(kind, "macroEnabled") || strings.Contains(kind, "vbaProject"):
			return ErrMacros
		case kind == documentType || kind == templateType:
			bodies++
			entry.set("ContentType", documentType)
			t.main = strings.TrimPrefix(entry.get("PartName"), "/")
		}
	}
	if t.main == "" {
		return ErrNotWord
	}
	if bodies > 1 {
		return upload.ErrDamaged // Word might open another one than the one that is checked.
	}
	root, err := t.tree(t.main)
	if err == nil && root.child("w:body") == nil {
		return upload.ErrDamaged
	}
	return err
}

func (t *Template) tree(name string) (root *element, err error) {
	if t.trees[name] == nil {
		if t.tags += bytes.Count(t.parts[name], []byte("<")); t.tags > t.limits.tags {
			return nil, errNodes
		}
		t.trees[name], err = t.limits.parse(t.parts[name], &t.nodes)
	}
	return t.trees[name], err
}

// relationshipsOf returns the name of the part that lists what another part refers to.
func relationshipsOf(name string) string {
	return path.Join(path.Dir(name), "_rels", path.Base(name)+".rels")
}

func (t *Template) relationships(name string) []*element {
	if list := t.trees[relationshipsOf(name)]; list != nil {
		return list.children
	}
	return nil
}

// resolve returns the name of the part that a relationship of another part points to.
func resolve(from, target string) string {
	if name, absolute := strings.CutPrefix(target, "/"); absolute {
		return name
	}
	return path.Join(path.Dir(from), target)
}

func (t *Template) note(text node.Text) {
	if !slices.Contains(t.Notes, text) {
		t.Notes = append(t.Notes, text)
	}
}
