//go:build integration

package daemon_test

import (
	"path"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/privacy/rescue"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestOnlyANamedReaderSeesDenunciationsAtANewProvince(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "office")
	testkit.Must(daemon.Found(t.Context(), dir, officeRequest(), foundingOptions()))
	office, province := switchOn(t, dir), foundedProvince(t)
	office.ask("PUT", "restricted/machines/"+office.ClaimsOf().Device.String(),
		object{"marked": true, "password": officeRequest().Password})
	overdue := signInAs(t, office.Daemon, "").create("letters", object{
		"Loai": "denunciation", "NoiDung": markerAfter,
		"NgayNhan": time.Now().Add(-time.Hour), "Han": time.Now().Add(-time.Minute),
	})
	letter := office.complain(markerAfter)
	joinProvince(t, province, office.Daemon)
	patiently(t, "the province's key", func() error { return readsLetter(t, province, letter, markerAfter) })

	founder, supervisor := newTab(t, province.URL()), newTab(t, province.URL())
	founder.signIn(object{"code": consoleCode(t, province)})
	supervisor.signIn(object{"code": founder.addOfficer("Mai", "tinh-giam-sat")})
	founder.wantText("protection/checklist", `"id":"readers","done":false`)
	supervisor.want(404, "GET", letter, nil)
	supervisor.want(403, "PUT", "province/readers", object{"officers": []string{"mai"}})

	for _, request := range everyRequest(t, province.Pack(), map[string]string{"letters": path.Base(letter)}) {
		if request[0] != "GET" && !strings.HasPrefix(request[1], "collections/letters/") {
			continue // An administrator's other requests would change the server.
		}
		if _, text := founder.send(request[0], request[1], object{}); strings.Contains(text, markerAfter) {
			t.Errorf("%s gives the founder the denunciation: %.300s", request, text)
		}
	}

	founder.want(200, "PUT", "province/readers", object{"officers": []string{"mai"}})
	supervisor.wantText(letter, markerAfter)
	supervisor.wantText("overview/overdue", overdue)
	supervisor.wantText("notices", "has let Mai (mai) read restricted records")
	founder.want(404, "GET", letter, nil)
	founder.wantText("protection/checklist", `"id":"readers","done":true`)
	founder.wantText("office/acts", "let Mai (mai) read restricted records")
	founder.want(200, "PUT", "province/readers", object{"officers": []string{}})
	supervisor.want(404, "GET", letter, nil)

	// The manual warns that the server's own commands decrypt it all the same.
	discard := func(any) error { return nil }
	archive, err := province.Rescue(t.Context(), rescue.Request{All: true, Restricted: true}, discard)
	if err != nil || archive.Records == 0 || archive.Locked > 0 {
		t.Errorf("the server's archive: %+v, %v", archive, err)
	}
}
