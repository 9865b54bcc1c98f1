package ranking

import (
	"slices"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/node/office/law/statute"
)

// districtNames are the district level's units, and its offices whose names no commune's office has.
var districtNames = sync.OnceValue(func() (all [][]string) {
	for name := range strings.SplitSeq(`huyện, quận, thị xã, thành phố thuộc tỉnh, Phòng Tư pháp, Phòng Nội vụ,
		Phòng Lao động - Thương binh, Phòng Tài nguyên và Môi trường, Phòng Giáo dục và Đào tạo`, ",") {
		all = append(all, spellings(name))
	}
	return all
})

// NamesDistrict reports whether an article names the district level, which ended in July 2025.
func NamesDistrict(a statute.Article) bool {
	written := spellings(a.Heading + "\n" + a.Text)
	for i := range written {
		for _, name := range districtNames() {
			if written[i] == name[0] && slices.Equal(written[i:min(len(written), i+len(name))], name) {
				return true
			}
		}
	}
	return false
}
