package templates

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestOtherOrganisationsWriteUnderTheirOwnLetterhead(t *testing.T) {
	for organisation, want := range map[string][]string{
		"party": {"ĐẢNG ỦY", "ĐẢNG CỘNG SẢN VIỆT NAM", "Số " + shortGap + "-KH/ĐU"},
		"front": {"MTTQ", "CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM", "Số: " + shortGap + "/KH-MTTQ"},
	} {
		o, pack := newOffice(t), testkit.Must(packs.Of("01279/"+organisation))
		o.Service.Pack = func() *schema.Pack { return pack }
		desk := reception.Desk{Engine: o.Node.Engine, Pack: o.Service.Pack, Commune: pack.Label.VI + " Xã Bảo Lâm"}
		o.Office = desk.Office
		text := o.text(ofValues(outgoingRegister, draft("KH", "Kiểm tra năm 2027", nil)))
		contains(t, text, append(want, "\nBảo Lâm, ngày", "KẾ HOẠCH")...)
		if !strings.HasPrefix(text, want[0]+"\nXÃ BẢO LÂM") {
			t.Errorf("the %s's document reads:\n%s", organisation, text)
		}
	}
}
