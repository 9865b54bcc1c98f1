package packs

import (
	"embed"
	"io/fs"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/schema"
)

// front and party are the packs of a commune's Fatherland Front and of its Party committee. shared is what both take
// over from the commune's pack, and documents has the register of outgoing documents that both keep.
var (
	//go:embed front/*.yaml commune/37-kinds.yaml
	front embed.FS
	//go:embed party/*.yaml
	party embed.FS
	//go:embed commune/36-documents.yaml commune/37-series.yaml organisation/*.yaml
	documents embed.FS
	//go:embed commune/32-meetings.yaml commune/38-units.yaml commune/80-office.yaml commune/81-terms.yaml commune/83-suggestions.yaml
	//go:embed commune/84-province-rules.yaml commune/85-days.yaml commune/86-acts.yaml commune/90-code-items.yaml
	//go:embed commune/72-templates.yaml commune/86-erasures.yaml commune/86-passwords.yaml commune/86-office-sheet.yaml
	//go:embed commune/74-certificates.yaml commune/86-clock.yaml commune/89-twins.yaml commune/89-books.yaml
	//go:embed commune/76-law.yaml
	shared embed.FS
)

// Organisation returns the organisation in an office's code, such as "front" in "03646/front".
// It is empty for the commune's own office.
func Organisation(office string) string {
	_, organisation, _ := strings.Cut(office, "/")
	return organisation
}

// Of returns the pack of the office with that code, with the overlays added.
func Of(office string, overlays ...fs.FS) (*schema.Pack, error) {
	switch Organisation(office) {
	case "":
		return Commune(overlays...)
	case "front":
		return schema.Load(front, append([]fs.FS{documents, shared}, overlays...)...)
	case "party":
		return schema.Load(party, append([]fs.FS{documents, shared}, overlays...)...)
	}
	return nil, node.Errorf(node.Invalid,
		"Chương trình chưa có bộ sổ cho tổ chức %q; hãy chọn party (Đảng ủy) hoặc front (Mặt trận).",
		"there is no pack for the organisation %q; choose party or front", Organisation(office))
}
