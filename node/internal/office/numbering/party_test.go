package numbering

import (
	"testing"

	"github.com/vungxa/vungxa/node/internal/testkit"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/schema"
)

func TestPartyNumbersHaveADashAndAreClaimedLikeOthers(t *testing.T) {
	o, party := newOffice(t), testkit.Must(packs.Of("00001/party"))
	pc := o.add("PC")
	pc.cfg.Pack = func() *schema.Pack { return party }
	pc.confirm(outgoing, 46)
	pc.node.Create(outgoing, map[string]any{"Loai": "KH", "TrichYeu": "Thử", "SoDi": "47-KH/ĐU"})
	plan := pc.ask(outgoing, map[string]any{"Loai": "KH", "TrichYeu": "Thử", "KyHieu": "KH/ĐU", "TrangThai": "numbering"})
	equal(t, "the number after a typed one", pc.number(plan), "48-KH/ĐU")

	given := document{year: "2026", number: "48-KH/ĐU", run: "outgoing/2026"}
	equal(t, "claims", given.claims(), []claim{printedKey("2026", "48-kh/đu"), placeKey("outgoing/2026", 48)})
}
