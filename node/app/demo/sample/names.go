package sample

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/base/text/fold"
)

// namePool has the parts of one people's names. Middle and given names are those of men, then those of women.
type namePool struct {
	families        []string
	middles, givens [2][]string
}

func newNamePool(families, menMiddles, men, womenMiddles, women string) *namePool {
	return &namePool{
		families: strings.Fields(families),
		middles:  [2][]string{strings.Fields(menMiddles), strings.Fields(womenMiddles)},
		givens:   [2][]string{strings.Fields(men), strings.Fields(women)},
	}
}

// namePools are those of the Tày and Nùng, the Mông, the Dao, the Thái and the Kinh. Most of a hamlet draws from one.
var namePools = []*namePool{
	newNamePool("Nông Nông Nông Hoàng Hoàng Lý Ma Lục", "Văn",
		"Pảo Khìn Sáng Đại Thàng Lợi Quyết Bằng Tuyên Hiếu Dùng Cắm",
		"Thị", "Nhì Slao Đẹp Biên Nụ Mến Xuyến Liễu Ngần Thơm Piao Duyên"),
	newNamePool("Giàng Giàng Vàng Vàng Sùng Sùng Thào Mùa", "A A A Seo",
		"Sử Páo Chứ Dế Lềnh Tủa Sình Vừ Dơ Chá Lử Súa",
		"Thị", "Mỷ Chở Dợ Sua Máy Pà Dính Sú Mai Chi Xua Dua"),
	newNamePool("Triệu Triệu Triệu Bàn Đặng Phùng", "Tòn Chòi Văn",
		"Phin Sinh Kiêm Lụa Quẩy Nhàn Vảng Phú Sếnh Pu",
		"Mùi Mùi Thị", "Khé Pham Nảy Pết Coi Liều Phấy Chản Sao Diết"),
	newNamePool("Lò Lò Lò Lường Quàng Tòng Cà", "Văn", "Inh Pánh Muôn Ón Sươi Hặc Xôm Piêng Thanh Chựa Phớ",
		"Thị", "Ón Pỏm Xuân Hặc Ương Muôn Phái Sinh Inh Lả Đôi"),
	kinhNames(),
}

func kinhNames() *namePool {
	pool := &namePool{}
	pool.families, pool.middles, pool.givens = NameParts()
	return pool
}

// name draws a name that nobody in the household has, even without accents. Wives and mothers keep their own family
// name, and the others have the head's.
func (g *generator) name(h *Household, p *Person) string {
	family, sex := g.among(h.names.families), 0
	if p.Relation != head && p.Relation != wife && p.Relation != mother {
		family, _, _ = strings.Cut(h.Members[0].Name, " ")
	}
	if p.Female {
		sex = 1
	}
	for pool := h.names; ; pool = namePools[g.IntN(len(namePools))] {
		name := family + " " + g.among(pool.middles[sex]) + " " + g.among(pool.givens[sex])
		if !h.hasName(name) {
			return name
		}
	}
}

func (h *Household) hasName(name string) bool {
	folded := fold.Text(name)
	return slices.ContainsFunc(h.Members, func(p *Person) bool { return fold.Text(p.Name) == folded })
}
