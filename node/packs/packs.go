// Package packs embeds the built-in packs, which define an office's collections (such as dossiers, petitions and code
// list items) with their code lists, checks and KPI dates. The main pack is the folder commune. Package schema explains
// the format.
//
// No official data is made up. A code list for which no official text was available is open and cites no source, and
// its items, if any, are only suggestions. An office adds its own items as records of the collection code_items, by
// hand or by import, and [ListItem] converts them for schema.Pack.WithItems.
//
// Every change increases a pack's version, the numbers, names, types and merge kinds of its fields never change, and
// each free text is classified as personal data or not. Tests check all three.
package packs

import (
	"embed"
	"io/fs"
	"sync"

	"github.com/vungxa/vungxa/node/records/schema"
)

// files holds the YAML files of the commune's pack.
//
//go:embed commune/*.yaml
var files embed.FS

// CodeItems is the collection whose records extend open code lists.
const CodeItems = "code_items"

// Commune returns the pack of a commune office, with the overlays' collections and code lists added. Callers share the
// pack, and must not change it.
func Commune(overlays ...fs.FS) (*schema.Pack, error) {
	if len(overlays) == 0 {
		return shipped()
	}
	return load(overlays)
}

var shipped = sync.OnceValues(func() (*schema.Pack, error) { return load(nil) })

func load(overlays []fs.FS) (*schema.Pack, error) {
	base, err := fs.Sub(files, "commune")
	if err != nil {
		return nil, err
	}
	return schema.Load(base, overlays...)
}

// ListItem converts a record of the collection CodeItems to a code list item. It returns false if the record lacks its
// list, code or Vietnamese name, as can happen while two devices write it at once. A missing English name defaults to
// the Vietnamese one.
func ListItem(values map[string]any) (schema.ListItem, bool) {
	text := func(name string) string {
		s, _ := values[name].(string)
		return s
	}
	it := schema.ListItem{List: text("DanhSach"), Item: schema.Item{
		Code: text("Ma"), From: text("TuNgay"), To: text("DenNgay"), Source: text("CanCu"),
	}}
	it.Item.Label.VI, it.Item.Label.EN = text("TenVI"), text("TenEN")
	if it.Item.Label.EN == "" {
		it.Item.Label.EN = it.Item.Label.VI
	}
	return it, it.List != "" && it.Item.Code != "" && it.Item.Label.VI != ""
}
