package submit_test

import (
	"context"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/dossiers/submit"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestInterruptedSettingsReachEveryCommuneWhenSavedAgainAfterARestart(t *testing.T) {
	w := testkit.NewWorld(t)
	hub := w.Province("00001", "00002")
	configure := func() error {
		return submit.NewSender(submit.Config{
			Engine: hub, SaveIn: hub.SaveIn, Scopes: []crdt.Scope{"c/00001", "c/00002"}, Adapters: adapters, Now: w.Now,
			Share: func(_ context.Context, kind, name string, b []byte) error { return hub.StoreLocal(kind, name, b) },
		}).Configure(t.Context(), "Lan", submit.Settings{ // Saving them contacts nobody.
			Adapter: adapters[0].ID, SignIn: "http://127.0.0.1/in", Address: "http://127.0.0.1/", User: "u",
			Password: "p", Unit: "1", WaitS: 120,
		})
	}
	hub.FailAfter(1)
	testkit.Equal(t, "the first attempt", configure(), testkit.ErrInterrupted)
	hub.Restart()
	testkit.Check(t, configure())
	testkit.Equal(t, "communes told", len(hub.All(submit.Offers)), 2)
	testkit.Equal(t, "commits", testkit.Must(hub.Applied()), 2)
}
