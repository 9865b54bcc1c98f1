package questions

import (
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/ml"
	"github.com/vungxa/vungxa/node/records/schema"
)

// A question for the poor households is read as the list of Households, with codes joined by commas in PovertyField.
const (
	Households   = "households"
	PovertyField = "RaSoat"
)

const besidePoverty = `(?:(?:xa|toan|ca|minh|ta|nay|hien|tai|dang|con|co|tat ca|tong cong|o|cua|trong|tren dia ban|` +
	`thon|la|bao nhieu|cho|toi|hoi|xem|biet|em oi|a|vay) )*`

// howManyPoor matches a whole question without accents, so that any word which would narrow it prevents an answer.
var howManyPoor = lazyregexp.New(`^ ` + besidePoverty +
	`(?:bao nhieu|may|(?:tong )?so(?: luong)?|danh sach(?: cac)?) ho ` +
	`(ngheo|can ngheo|ngheo (?:va )?(?:ho )?can ngheo) ` + besidePoverty + `$`)

// readPoverty understands how many poor or near-poor households the commune has, or one of its hamlets.
func (o Office) readPoverty(question string) (all []ml.Suggestion[Reading]) {
	_, kept := o.Pack.Collection(Households)
	words := " " + plain(question) + " "
	if l := o.Leader; !kept || !strings.Contains(words, " ngheo ") ||
		l != nil && (l.Level != Commune || !l.may(schema.SeeResidents)) {
		return nil
	}
	for _, hamlet := range append([]schema.Item{{}}, o.Pack.CodeLists[schema.HamletList].Items...) {
		name := strings.TrimPrefix(plain(hamlet.Label.VI), "thon ")
		found := howManyPoor.FindStringSubmatch(strings.Replace(words, " "+name+" ", " ", 1))
		isNamed := strings.Contains(words, " "+name+" ") && !o.Pack.Successors.Hamlets.IsMerged(hamlet.Code)
		if found == nil || hamlet.Code != "" && !isNamed {
			continue
		}
		classes, said := "poor,near_poor", text("Hộ nghèo, cận nghèo", "Poor and near-poor households")
		switch found[1] {
		case "ngheo":
			classes, said = "poor", text("Hộ nghèo", "Poor households")
		case "can ngheo":
			classes, said = "near_poor", text("Hộ cận nghèo", "Near-poor households")
		}
		d := draft{Reading: Reading{Collection: Households, Equal: map[string]any{PovertyField: classes}}}
		d = d.saying(said.VI, said.EN)
		if hamlet.Code != "" {
			d.Equal[schema.HamletList] = hamlet.Code
			all = append(all, d.saying(hamlet.Label.VI, hamlet.Label.VI).finished(nil))
		} else if !strings.Contains(words, " thon ") { // "Thôn tôi" isn't the commune.
			return append(all, d.finished(nil))
		}
	}
	return best(all)
}
