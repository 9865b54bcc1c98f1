//go:build integration

package daemon_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestWordFilesObeyRightsAndAreLoggedAsExports(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(provision(t), "box")
	switchProtection(t, dir, true)
	box := open(t, dir)
	serve(t, box)
	founder := signIn(t, box)
	founder.ask("PUT", "session/password", object{"password": adminPassword})
	chairman := founder.hires(object{"name": "Thắng", "roles": []string{"lanh-dao"}})
	clerk := founder.hires(object{"name": "Lan", "roles": []string{"mot-cua"}})
	withoutExport := founder.hires(object{"name": "Hùng", "roles": []string{"chuyen-mon"}})
	const petitions = "collections/petitions"
	create := func(values object) string {
		return petitions + "/records/" + chairman.ask("POST", petitions+"/records", object{"values": values})["id"].(string)
	}
	plain, restricted := create(object{"NoiDung": "a"}), create(object{"NoiDung": "b", "HanChe": true})
	none, all := object{}, object{"search": object{}}

	withoutExport.gets(403, "POST", plain+"/word", none)
	withoutExport.gets(403, "POST", petitions+"/word", all)
	withoutExport.gets(200, "POST", plain+"/word/preview", none)
	clerk.gets(404, "POST", restricted+"/word", none)
	clerk.gets(404, "POST", restricted+"/word/preview", none)
	clerk.gets(403, "POST", "word/templates", object{"content": ""})
	testkit.Equal(t, "the clerk's rows", pluck(clerk.ask("POST", petitions+"/word", all), "records"), "1")
	chairman.gets(200, "POST", restricted+"/word", none)
	const outgoing = "collections/outgoing/records"
	draft := withoutExport.ask("POST", outgoing, object{"values": object{"Loai": "TB", "TrichYeu": "a"}})
	withoutExport.gets(200, "POST", outgoing+"/"+draft["id"].(string)+"/word", none)
	// A file reaches the browser before its request has ended and is logged.
	eventually(t, "the exports", func() error {
		logged := slices.Sorted(slices.Values(chairman.readsLog("access?only=exports")))
		if !slices.Equal(logged, []string{"hung export", "lan export", "thang export"}) {
			return fmt.Errorf("the log has %q", logged)
		}
		return nil
	})
}
