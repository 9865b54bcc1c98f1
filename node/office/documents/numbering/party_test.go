package numbering

import (
	"testing"

	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/constraints/claims"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestPartyNumbersHaveADashAndAreClaimedLikeOthers(t *testing.T) {
	o, party := newOffice(t), testkit.Must(packs.Of("00001/party"))
	pc := o.add("PC")
	pc.cfg.Pack = func() *schema.Pack { return party }
	pc.confirm(outgoing, 46)
	pc.node.Create(outgoing, map[string]any{"Loai": "KH", "TrichYeu": "Thử", "SoDi": "47-KH/ĐU"})
	plan := pc.ask(outgoing, map[string]any{"Loai": "KH", "TrichYeu": "Thử", "KyHieu": "KH/ĐU", "TrangThai": "numbering"})
	equal(t, "the number after a typed one", pc.number(plan), "48-KH/ĐU")

	c, _ := party.Collection(outgoing)
	equal(t, "claims", claims.Of(c, 0, pc.view(outgoing, plan).Values),
		[]claims.Claim{claims.Printed("2026", "48-kh/đu"), claims.Place("outgoing/2026", 48)})
}
