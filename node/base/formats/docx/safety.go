package docx

import (
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/upload"
)

// The reasons why a Word file isn't safe to pass on.
var (
	ErrMacros = invalid("Tệp này có macro. Hãy lưu lại thành .docx (Word Document) để bỏ macro.",
		"this file has macros; save it as .docx (Word Document) to remove them")
	ErrEmbedded = invalid("Tệp này có nhúng một tệp hoặc đối tượng khác. Hãy xóa đối tượng đó, hoặc thay bằng ảnh.",
		"this file has another file or object embedded; delete it, or replace it with a picture")
	ErrExternal = invalid(
		"Tệp này lấy ảnh hoặc dữ liệu từ tệp khác hay từ mạng. Hãy ngắt các liên kết đó trong Word rồi lưu lại.",
		"this file takes pictures or data from another file or the network; break those links in Word and save it")
)

var noteLinks = node.Text{
	VI: "Mẫu có liên kết tới trang web hoặc thư điện tử. Các liên kết đó được giữ nguyên.",
	EN: "The template has links to web pages or e-mail addresses. They are kept.",
}

// embeddedKinds are the relationships by which a document holds something that another program opens.
var embeddedKinds = []string{"oleobject", "package", "control", "afchunk", "subdocument", "frame", "webextension"}

// textKinds are the relationships to the other parts that are checked and may be changed.
var textKinds = []string{"header", "footer", "footnotes", "endnotes", "settings", "numbering"}

// commentKinds are the relationships to the comments, and to the parts that refer to them or name their authors.
var commentKinds = []string{"comments", "commentsExtended", "commentsIds", "commentsExtensible", "people"}

var (
	clickable     = lazyregexp.New(`(?i)^(https?://|mailto:)`)
	wordNamespace = lazyregexp.New(`/wordprocessingml/(2006/)?main$`)
)

// checkSafety parses the parts that may hold text or references, and checks them.
func (t *Template) checkSafety() error {
	var unwanted []string
	present := map[string]bool{}
	for name := range t.parts {
		present[upload.PartKey(name)] = true
	}
	for _, name := range slices.Sorted(maps.Keys(t.parts)) {
		if own := relationshipsOf(t.main); name != own && strings.EqualFold(name, own) {
			return upload.ErrDamaged // Word would read it, and with it headers that aren't checked below.
		}
		if strings.EqualFold(path.Ext(name), ".rels") {
			parts, err := t.removeLeftovers(name, present)
			if err != nil {
				return err
			}
			if err := t.checkRelationships(t.trees[name]); err != nil {
				return err
			}
			unwanted = append(unwanted, parts...)
		}
	}
	if err := t.removeParts(unwanted); err != nil {
		return err
	}
	names := []string{t.main}
	for _, rel := range t.relationships(t.main) {
		kind := path.Base(rel.get("Type"))
		if slices.Contains(textKinds, strings.ToLower(kind)) || slices.Contains(commentKinds, kind) {
			names = append(names, resolve(t.main, rel.get("Target")))
		}
	}
	for _, name := range slices.Compact(slices.Sorted(slices.Values(names))) {
		root, err := t.tree(name)
		if err != nil {
			return err
		}
		if !usesUsualPrefix(root) {
			return upload.ErrDamaged
		}
		t.acceptChanges(root)
		if err := t.checkFields(name); err != nil {
			return err
		}
	}
	return nil
}

// usesUsualPrefix reports whether Word's elements all have the prefix "w", by which this package finds them.
func usesUsualPrefix(root *element) bool {
	usual := true
	root.each(func(e *element) {
		for _, attr := range e.attrs {
			if strings.HasPrefix(attr.name, "xmlns") && wordNamespace.MatchString(attr.value) {
				usual = usual && attr.name == "xmlns:w"
			}
		}
	})
	return usual
}

func (t *Template) checkRelationships(list *element) error {
	for _, rel := range list.children {
		switch kind, target := strings.ToLower(path.Base(rel.get("Type"))), rel.get("Target"); {
		case kind == "vbaproject":
			return ErrMacros
		case kind == "hyperlink" && clickable.MatchString(target):
			t.note(noteLinks)
		case isExternal(rel):
			return ErrExternal
		case slices.Contains(embeddedKinds, kind):
			return ErrEmbedded
		}
	}
	return nil
}

func isExternal(rel *element) bool {
	return strings.EqualFold(rel.get("TargetMode"), "External") && !strings.HasPrefix(rel.get("Target"), "#")
}
