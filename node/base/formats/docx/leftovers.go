package docx

import (
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/upload"
)

// Word leaves things in a file that its author never sees. They are removed, because she couldn't do that herself.

var noteLeftovers = node.Text{
	VI: "Máy đã gỡ các liên kết hỏng, liên kết tới tệp khác và phần do tiện ích của Word để lại. Chữ được giữ nguyên.",
	EN: "Dead links, links to other files and what Word's add-ins left behind were removed. The text is kept.",
}

// leftoverKinds are the relationships to the panes of add-ins, to the author's own template, and to the addresses of a
// mail merge.
var leftoverKinds = []string{
	"webextensiontaskpanes", "attachedtemplate", "mailmergesource", "mailmergeheadersource", "recipientdata",
}

// removeLeftovers removes them from a list of relationships, and returns the parts that only they needed.
func (t *Template) removeLeftovers(name string, present map[string]bool) (unwanted []string, err error) {
	list, err := t.tree(name)
	if err != nil {
		return nil, err
	}
	owner := path.Join(path.Dir(path.Dir(name)), strings.TrimSuffix(path.Base(name), path.Ext(name)))
	removed := map[string]*element{}
	list.children = slices.DeleteFunc(list.children, func(rel *element) bool {
		kind, target := strings.ToLower(path.Base(rel.get("Type"))), rel.get("Target")
		part := resolve(owner, strings.ReplaceAll(target, `\`, "/"))
		switch {
		case slices.Contains(leftoverKinds, kind), kind == "webextension" && path.Base(owner) == "taskpanes.xml":
			if t.parts[part] != nil && !isExternal(rel) {
				unwanted = append(unwanted, part)
			}
		case isDeadLink(rel, kind, present[upload.PartKey(part)]):
			t.note(noteLeftovers)
		default:
			return false
		}
		removed[rel.get("Id")] = rel
		return true
	})
	if len(removed) == 0 || t.parts[owner] == nil {
		return unwanted, nil
	}
	return unwanted, t.removeReferences(owner, removed)
}

// isDeadLink reports whether a link or a picture leads to nothing that a reader of the file has.
func isDeadLink(rel *element, kind string, targetIsPart bool) bool {
	switch target := rel.get("Target"); kind {
	case "hyperlink":
		return !clickable.MatchString(target) && !strings.HasPrefix(target, "#")
	case "image":
		return isExternal(rel) || !targetIsPart
	}
	return false
}

// removeReferences keeps the text of a dead link. It refuses a picture of which the file has no copy.
func (t *Template) removeReferences(name string, removed map[string]*element) error {
	root, err := t.tree(name)
	if err != nil {
		return err
	}
	root.each(func(e *element) {
		for _, attribute := range []string{"r:id", "r:embed", "r:link", "r:href"} {
			rel := removed[e.get(attribute)]
			if rel == nil || e.get(attribute) == "" {
				continue
			}
			switch e.unset(attribute); {
			case e.name == "w:hyperlink":
				e.unwrap()
			case e.name != "a:blip" && e.name != "v:imagedata" && attribute == "r:id":
				e.erase()
			case isExternal(rel) && rel.get("Target") != "NULL" && e.get("r:embed")+e.get("r:id") == "":
				err = ErrExternal
			}
		}
	})
	return err
}

// removeParts removes parts, with their relationships and their content types.
func (t *Template) removeParts(names []string) error {
	gone := map[string]bool{}
	for _, name := range names {
		gone[name], gone[relationshipsOf(name)] = true, true
	}
	if gone[t.main] || gone[contentTypes] {
		return upload.ErrDamaged
	}
	maps.DeleteFunc(t.parts, func(name string, _ []byte) bool { return gone[name] })
	maps.DeleteFunc(t.trees, func(name string, _ *element) bool { return gone[name] })
	types := t.trees[contentTypes]
	types.children = slices.DeleteFunc(types.children, func(entry *element) bool {
		return gone[strings.TrimPrefix(entry.get("PartName"), "/")]
	})
	return nil
}
