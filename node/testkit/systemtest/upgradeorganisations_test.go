//go:build linux && integration && ondemand

package systemtest

import (
	"syscall"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

// upgradeOrganisations has a Front's office that the last release has founded join a server, with what it had saved.
// That release's other nodes stay apart from the Party's.
func upgradeOrganisations(t *testing.T) {
	t.Parallel()
	server, office := serverOf(t, "front", ""), officeOf(t, "front", "01290", *upgradeFrom)
	first := opinion(t, office, "Sửa cầu")
	testkit.Must(office.page.change("opinions", first, values{"NoiDung": "Sửa cầu treo"}))
	install := func(program string) {
		office.process.stop(t, syscall.SIGTERM)
		office.program = program
		office.begun(t)
	}
	letter := server.invited(t, "01290")

	install("")
	office.runs(t, "", "join", letter, "--yes").says(t, 0, "has joined")
	history := "collections/opinions/records/" + first.ID + "/history"
	server.lists(t, history, "Sửa cầu treo")
	testkit.Check(t, server.page.ask("POST", "province/documents", provinceDecision("Ngày hội đoàn kết"), nil))
	office.arrived(t, "Ngày hội đoàn kết")

	// After a rollback the office holds collections that its program doesn't know, and still sends its work.
	install(*upgradeFrom)
	server.receives(t, "opinions", opinion(t, office, "Thiếu nước"))
	install("")
	office.arrived(t, "Ngày hội đoàn kết")

	checkBodiesApart(t, *upgradeFrom)
}
