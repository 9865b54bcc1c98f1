package packs

import (
	"embed"
	"io/fs"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
)

// front and party are the packs of the Fatherland Front and of the Party committee. documents has the registers of
// documents that both keep, and their figures. shared is what else they take over from the commune's pack, which leaves
// out whatever serves dossiers, households, citizens or the centre.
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
	//go:embed commune/76-law.yaml commune/89-backlogs.yaml
	//go:embed commune/44-directives.yaml commune/70-reports.yaml commune/73-province-templates.yaml
	//go:embed commune/74-dispatch.yaml commune/75-province-certificates.yaml commune/84-province-registers.yaml
	//go:embed commune/86-blocks.yaml commune/86-restricted.yaml commune/86-revocations.yaml commune/87-asks.yaml
	//go:embed commune/88-updates.yaml commune/89-addresses.yaml commune/89-protection.yaml commune/89-restores.yaml
	//go:embed commune/89-roadmap.yaml commune/89-successors.yaml commune/91-import-words.yaml
	shared embed.FS
)

// organisations has the files of each organisation's pack, beginning with its own.
var organisations = map[string][]fs.FS{"front": {front, documents, shared}, "party": {party, documents, shared}}

// Organisation returns the organisation in the code of an office or a server, such as "front" in "03646/front" and
// "04/front". It is empty for those of the State.
func Organisation(office string) string {
	_, organisation, _ := strings.Cut(office, "/")
	return organisation
}

// Of returns the pack of the office or server with that code, with the overlays added.
func Of(office string, overlays ...fs.FS) (*schema.Pack, error) {
	if Organisation(office) == "" {
		return Commune(overlays...)
	}
	if sources, known := organisations[Organisation(office)]; known {
		return schema.Load(sources[0], slices.Concat(sources[1:], overlays)...)
	}
	return nil, node.Errorf(node.Invalid,
		"Chương trình chưa có bộ sổ cho tổ chức %q; hãy chọn party (Đảng ủy) hoặc front (Mặt trận).",
		"there is no pack for the organisation %q; choose party or front", Organisation(office))
}
