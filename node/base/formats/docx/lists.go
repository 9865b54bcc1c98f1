package docx

import (
	"cmp"
	"strconv"
)

// Numbered lists count through a whole file, so each copy but the first gets new ones.

// lists has the definitions of a template's numbered lists.
type lists struct {
	byID    map[string]*element // w:num
	looks   map[string]*element // w:abstractNum, by its id
	byStyle map[string]*element // the looks that define a style of list, by the style's id
	last    int                 // the highest id of a list
	added   []*element
}

func listsOf(root *element) (all lists) {
	all.byID, all.looks, all.byStyle = map[string]*element{}, map[string]*element{}, map[string]*element{}
	if root == nil {
		return all
	}
	for _, e := range root.children {
		switch e.name {
		case "w:num":
			id, _ := strconv.Atoi(e.get("w:numId")) // One that isn't a number is in the way of none.
			all.byID[e.get("w:numId")], all.last = e, max(all.last, id)
		case "w:abstractNum":
			all.looks[e.get("w:abstractNumId")] = e
			if link := e.child("w:styleLink"); link != nil {
				all.byStyle[link.get("w:val")] = e
			}
		}
	}
	return all
}

// linkedBy returns the look of the style that a look refers to, or else that look itself, which may be nil.
func (l lists) linkedBy(look *element) *element {
	return cmp.Or(l.byStyle[look.child("w:numStyleLink").get("w:val")], look)
}

// restartLists moves the numbered paragraphs of a copy to lists that look the same, and count from the beginning.
func (w *writer) restartLists(body *element) {
	renewed, begun := map[string]string{}, map[*element]bool{}
	body.eachOwn(func(e *element) {
		switch {
		case w.err() != nil:
		case e.name == "w:p":
			w.spellOutList(e)
		case e.name == "w:numId":
			old := e.get("w:val")
			if list := w.lists.byID[old]; list != nil && renewed[old] == "" {
				renewed[old] = w.restartList(list, begun)
			}
			e.set("w:val", cmp.Or(renewed[old], old))
		}
	})
}

// spellOutList writes into a paragraph the list that it has from its style, so that another can replace it.
func (w *writer) spellOutList(paragraph *element) {
	style := w.styles.ofParagraph(paragraph)
	if style.list == "" || style.list == "0" || paragraph.child("w:pPr").child("w:numPr").child("w:numId") != nil {
		return
	}
	format := paragraph.ensure("w:pPr")
	numbering := format.ensure("w:numPr",
		"w:pStyle", "w:keepNext", "w:keepLines", "w:pageBreakBefore", "w:framePr", "w:widowControl")
	if numbering.child("w:ilvl") == nil {
		insertAfter(numbering, w.clone(newElement("w:ilvl", "w:val", cmp.Or(style.level, "0"))))
	}
	insertAfter(numbering, w.clone(newElement("w:numId", "w:val", style.list)), "w:ilvl")
	// A paragraph's own list overrides its style's indent, which the style's list doesn't.
	if style.indent != nil && format.child("w:ind") == nil {
		insertBefore(format, w.clone(style.indent), "w:contextualSpacing", "w:mirrorIndents", "w:suppressOverlap",
			"w:jc", "w:textDirection", "w:textAlignment", "w:textboxTightWrap", "w:outlineLvl", "w:divId",
			"w:cnfStyle", "w:rPr", "w:sectPr")
	}
}

// restartList adds a list like an existing one, and returns its id. Lists with one look count on from each other, so
// only the first of them in a copy is set back. begun has their looks.
func (w *writer) restartList(old *element, begun map[*element]bool) string {
	list := w.clone(old)
	list.unset("w16cid:durableId")
	w.lists.last++
	list.set("w:numId", strconv.Itoa(w.lists.last))
	look := w.lists.looks[old.child("w:abstractNumId").get("w:val")]
	if look != nil {
		look = w.lists.linkedBy(w.share(look))
	}
	if look != nil && !begun[look] {
		begun[look] = true
		setBack(list, w.share(look))
	}
	list.each(func(e *element) { w.kept += e.memory() })
	w.lists.added = append(w.lists.added, list)
	return list.get("w:numId")
}

// setBack makes each of a list's nine levels begin again.
func setBack(list, look *element) {
	for depth := range 9 {
		level, override := find(look, "w:ilvl", strconv.Itoa(depth)), find(list, "w:ilvl", strconv.Itoa(depth))
		if level == nil || override.child("w:startOverride") != nil {
			continue
		}
		if override == nil {
			override = newElement("w:lvlOverride", "w:ilvl", strconv.Itoa(depth))
			list.add(override)
		}
		start := cmp.Or(override.child("w:lvl"), level).child("w:start").get("w:val")
		insertAfter(override, newElement("w:startOverride", "w:val", cmp.Or(start, "0")))
	}
}
