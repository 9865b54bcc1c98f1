package places

import "strings"

// organisation is a body that has offices and servers beside the State's.
type organisation struct {
	suffix  string            // follows the code of a place
	commune string            // precedes the name of a commune
	kinds   *strings.Replacer // turns the name of a province into that of its committee
}

// The names are in certificates, and an office checks its server's name when it joins. So they must never change.
var organisations = map[string]organisation{
	"party": {"/party", "Đảng ủy", strings.NewReplacer("Tỉnh ", "Tỉnh ủy ", "Thành phố ", "Thành ủy ")},
	"front": {"/front", "MTTQ", strings.NewReplacer("Tỉnh ", "Ủy ban MTTQ tỉnh ", "Thành phố ", "Ủy ban MTTQ thành phố ")},
}

// office returns the organisation's office in a commune, with its committee in the province.
func (o organisation) office(c Commune) Commune {
	kind, name, _ := strings.Cut(c.Name, " ")
	return Commune{
		Code: c.Code + o.suffix, Name: o.commune + " " + strings.ToLower(kind) + " " + name,
		Province: Province{c.Province.Code + o.suffix, o.kinds.Replace(c.Province.Name)},
	}
}

// placeOf returns a code without its organisation.
func placeOf(code string) string {
	place, _, _ := strings.Cut(code, "/")
	return place
}
