package staff

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/imports/communes"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

const allCommunes = `STT,Đơn vị,Họ và tên,Chức vụ
1,UBND xã Bảo Lâm,Hoàng Văn Mẫu,Chủ tịch UBND
2,bao lam,Ma Thị Hoa,Văn thư
3,Xã Lý Bôn,Ma Thị Hoa,Văn thư
4,Xã Mông Ân,Lý Văn Mẫu,Kế toán
`

type province struct {
	*Province
	t     *testing.T
	world *testkit.World
	node  *testkit.Node
}

func newProvince(t *testing.T) *province {
	world := testkit.NewWorld(t)
	n := world.Province(baoLam, lyBon)
	return &province{t: t, world: world, node: n, Province: &Province{
		Env: part.Env{
			Unfiltered: n.Engine,
			Pack:       func() *schema.Pack { return testkit.Pack(t) },
			Audit:      (&audit.Log{Engine: n.Engine}).Note,
		},
		SaveIn:   n.SaveIn,
		Communes: func() *communes.Index { return communes.AtProvince(testkit.ProvinceCode, nil) },
	}}
}

func (p *province) try(file string, send bool) (communes.Distribution, error) {
	return p.Distribute(p.t.Context(), "Long", communes.CommuneList{Content: []byte(file), Send: send})
}

// proposalsAt syncs an office, and returns the proposals that it then has.
func (p *province) proposalsAt(o *office) []StaffRow {
	p.world.Sync(p.node, o.node)
	return testkit.Must(o.Proposals()).Rows
}

func TestProposalsAgreeWithThePack(t *testing.T) { testkit.Check(t, proposals.Check(testkit.Pack(t))) }

func TestEachOfficeGetsOnlyItsOwnProposalsAndNoAccount(t *testing.T) {
	p := newProvince(t)
	preview := testkit.Must(p.try(allCommunes, false))
	testkit.Equal(t, "shares", preview.Communes, "[{01290 Xã Bảo Lâm 2 0 0} {01294 Xã Lý Bôn 1 0 0}]")
	testkit.Equal(t, "held back", []any{preview.Omitted[0].Value, preview.Omitted[0].Rows}, "[Xã Mông Ân [5]]")
	testkit.Equal(t, "proposals after a preview", len(p.node.All(proposals.Name())), 0)

	testkit.Must(p.try(allCommunes, true))
	o := newOffice(t, p.world, lyBon)
	testkit.Equal(t, "proposals", describe(p.proposalsAt(o)), "Ma Thị Hoa|Văn thư|new [mot-cua]")
	testkit.Equal(t, "officers", len(testkit.Must(o.Officers().List())), 1)
}

func TestACorrectedFileReplacesProposalsAndKeepsDismissals(t *testing.T) {
	p := newProvince(t)
	o := newOffice(t, p.world, baoLam)
	testkit.Must(p.try(allCommunes, true))
	rows := p.proposalsAt(o)
	rows[0].Add, rows[1].Add = false, false
	testkit.Equal(t, "added", o.accept(rows), "[]")

	again := testkit.Must(p.try(strings.Replace(allCommunes, "Văn Mẫu,Chủ", "Văn Mão,Chủ", 1), true))
	testkit.Equal(t, "shares", again.Communes, "[{01290 Xã Bảo Lâm 1 1 1} {01294 Xã Lý Bôn 0 1 0}]")
	rows = p.proposalsAt(o)
	testkit.Equal(t, "proposals", describe(rows), "Hoàng Văn Mão|Chủ tịch UBND|new [lanh-dao]\nMa Thị Hoa|Văn thư|new")
	testkit.Equal(t, "added", o.accept(rows), "[hoang-van-mao]")
}

func TestTheProvincesFileNeedsAColumnOfCommunes(t *testing.T) {
	_, err := newProvince(t).try(staff, true)
	testkit.Refused(t, "the file", err, node.Invalid)
}
