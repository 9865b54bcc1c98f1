package conflicts_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestClearingAFieldBeatsAValueThatWasTypedEarlier(t *testing.T) {
	world := testkit.NewWorld(t)
	main, pc := world.Box("00001"), world.Laptop("00001")
	id := main.Create("hamlets", map[string]any{"Ten": "Đoài", "TruongThon": "Lò Văn Mẫu"})
	world.Push(main, pc)
	main.Edit("hamlets", id, map[string]any{"TruongThon": "Lò Văn Thử"})
	pc.Clock.Shift(time.Minute)
	pc.Edit("hamlets", id, map[string]any{"TruongThon": nil})
	world.Push(pc, main)
	if head := testkit.Must(main.Get(t.Context(), "hamlets", id)).Values["TruongThon"]; head != nil {
		t.Errorf("the head is %v, want none, as the later save says", head)
	}
}
