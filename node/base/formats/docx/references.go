package docx

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// Bookmarks, shapes and sequences have names that hold for a whole file. Here each copy gets its own.

// bookmarkPrefix begins the names of new bookmarks. Word hides those that begin with an underscore.
const bookmarkPrefix = "_Copy"

// ids gives out numbers that nothing in the template has, since some of its parts are copied unchanged.
type ids struct {
	last   int
	taken  map[string]bool
	shapes map[string]bool // the ids of the VML shapes so far
}

func (x *ids) reserve(e *element) {
	switch e.name {
	case "wp:docPr":
		x.taken[e.get("id")] = true
	case "w:bookmarkStart", "w:permStart":
		x.taken[e.get("w:id")], x.taken[strings.TrimPrefix(e.get("w:name"), bookmarkPrefix)] = true, true
	}
}

func (x *ids) newID() string {
	for x.last++; x.taken[strconv.Itoa(x.last)]; {
		x.last++
	}
	return strconv.Itoa(x.last)
}

// renameShapes gives the VML shapes of a part ids of their own. types has the types of shape that it has defined.
func (x *ids) renameShapes(root *element, types map[string]bool) {
	root.eachOwn(func(e *element) {
		if !strings.HasPrefix(e.name, "v:") {
			return
		}
		switch id, internal := e.get("id"), e.get("o:spid"); {
		case e.name == "v:shapetype" && types[id]:
			e.erase()
		case e.name == "v:shapetype":
			types[id] = true
		case id != "" && x.shapes[id] || internal != "" && x.shapes[internal]:
			// Word knows a watermark by the beginning of its id.
			e.set("id", strings.ToValidUTF8(id[:min(len(id), 40)], "")+"_"+x.newID())
			e.unset("o:spid")
		default:
			x.shapes[id], x.shapes[internal] = true, true
		}
	})
}

// fieldsIn returns the fields of filled elements.
func (f *filler) fieldsIn(roots []*element) []wordField {
	var scanner fieldScanner
	for _, root := range roots {
		root.eachOwn(scanner.visit)
	}
	if scanner.deep { // A repeated paragraph begins a field that it doesn't end.
		f.failed = errFieldDepth
	}
	for _, field := range scanner.found {
		f.steps += lookupSteps + len(field.code)
		f.memory += 2*elementMemory + len(field.code)
	}
	if f.err() != nil {
		return nil
	}
	return scanner.found
}

// renameBookmarks gives the bookmarks in some elements new ids and names, and lets the references in them follow.
func (f *filler) renameBookmarks(roots []*element) {
	names := f.newBookmarkNames(roots)
	if len(names) == 0 {
		return
	}
	rename := func(name string) string { return cmp.Or(names[strings.ToLower(name)], name) }
	for _, root := range roots {
		root.eachOwn(func(e *element) {
			if e.name == "w:hyperlink" && e.get("w:anchor") != "" && e.get("r:id") == "" {
				e.set("w:anchor", rename(e.get("w:anchor")))
			}
		})
	}
	for _, field := range f.fieldsIn(roots) {
		switch keyword, rest := field.split(); {
		case keyword == "=", strings.HasSuffix(keyword, "REF") && keyword != "STYLEREF",
			keyword == "HYPERLINK" && strings.HasPrefix(rest, `\l`):
			field.setCode(strings.TrimSuffix(field.code, rest) + codeWord.ReplaceAllStringFunc(rest, rename))
		}
	}
}

// codeWord matches a name or a switch in a field's code.
var codeWord = lazyregexp.New(`\\?[\pL\pM\pN_]+`)

// newBookmarkNames renames bookmarks, and returns the new names by the old ones in small letters. It erases a
// beginning or an end whose other half isn't among the elements.
func (f *filler) newBookmarkNames(roots []*element) map[string]string {
	names, unended := map[string]string{}, map[string]*element{}
	visit := func(e *element) {
		switch e.name {
		case "w:bookmarkStart", "w:permStart":
			unended[strings.TrimSuffix(e.name, "Start")+e.get("w:id")] = e
		case "w:bookmarkEnd", "w:permEnd":
			key := strings.TrimSuffix(e.name, "End") + e.get("w:id")
			start := unended[key]
			if start == nil {
				e.erase()
				return
			}
			delete(unended, key)
			id := f.newID()
			start.set("w:id", id)
			e.set("w:id", id)
			if name := start.get("w:name"); name != "" {
				names[strings.ToLower(name)] = bookmarkPrefix + id
				start.set("w:name", bookmarkPrefix+id)
			}
		}
	}
	for _, root := range roots {
		root.eachOwn(visit)
	}
	for _, start := range unended {
		start.erase()
	}
	return names
}

// confineFields keeps the fields of one of several copies from counting or searching the others. roots are its body,
// and then its headers and footers.
func (f *filler) confineFields(roots []*element, index int) {
	lastPage := ""
	for _, field := range f.fieldsIn(roots) {
		switch keyword, rest := field.split(); keyword {
		case "NUMPAGES": // SECTIONPAGES would fail with several sections, and in LibreOffice.
			if lastPage == "" {
				lastPage = f.bookmarkEnd(roots[0])
			}
			field.setCode(" PAGEREF " + lastPage + " " + rest)
		case "SEQ":
			if name := codeWord.FindString(rest); index > 0 {
				field.setCode(" SEQ " + strings.Replace(rest, name, name+"_"+strconv.Itoa(index+1), 1))
			}
		case "STYLEREF", "TOC":
			field.unlink()
		}
	}
}

// bookmarkEnd adds a bookmark at the end of a body, and returns its name. It stands before the last paragraph's links
// and fields, because LibreOffice loses one that follows them at the end of a file.
func (f *filler) bookmarkEnd(body *element) string {
	id, last := f.newID(), lastParagraph(body)
	at := slices.IndexFunc(last.children, func(e *element) bool {
		return e.name == "w:hyperlink" || e.name == "w:fldSimple" || e.child("w:fldChar") != nil
	})
	if at < 0 {
		at = len(last.children)
	}
	last.children = slices.Insert(last.children, at,
		newElement("w:bookmarkStart", "w:id", id, "w:name", bookmarkPrefix+id), newElement("w:bookmarkEnd", "w:id", id))
	return bookmarkPrefix + id
}
