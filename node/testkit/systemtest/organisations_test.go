//go:build linux && integration

package systemtest

import (
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/registers/definitions"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

// runs runs a command in English on a node's directory, with the program that is installed there.
func (p *place) runs(t *testing.T, input string, args ...string) *process {
	t.Helper()
	path := p.program
	if path == "" {
		path = testkit.Must(program())
	}
	started := testkit.Must(start(exec.Command(path, append(args, "--dir", p.dir, "--lang", "en")...), input))
	t.Cleanup(started.kill)
	return started
}

// foundUnprotected founds a real node as the releases before 1.4.0 do, so that it can meet the nodes of those.
func (p *place) foundUnprotected(t *testing.T, input string, args ...string) {
	t.Helper()
	if p.program != "" {
		p.runs(t, input, args...).says(t, 0, "")
		return
	}
	p.runs(t, input, append(args, "--practice")...).says(t, 0, "")
	testkit.MakeUnprotected(t, p.dir)
}

// serverOf founds and runs the server of an organisation in Cao Bằng, which admits invited offices by itself.
func serverOf(t *testing.T, organisation, program string) *place {
	t.Helper()
	p := &place{name: "the server", dir: filepath.Join(t.TempDir(), "server"), program: program}
	args := []string{"province", "new", "--province", "cao bang", "--admin", "Lò Thị Mẫu", "--password-stdin"}
	if organisation != "" {
		args = append(args, "--organisation", organisation)
	}
	p.foundUnprotected(t, "mật khẩu quản trị\n"+passphrase+"\n", append(args, "--listen", ownAddress())...)
	p.runs(t, passphrase+"\n", "province", "admission", "on").says(t, 0, "")
	p.begun(t)
	return p
}

// officeOf founds and runs an organisation's office in a commune.
func officeOf(t *testing.T, organisation, commune, program string) *place {
	t.Helper()
	p := &place{name: commune, dir: filepath.Join(t.TempDir(), "office"), program: program}
	p.foundUnprotected(t, "một mật khẩu\n", "new", "--commune", commune, "--organisation", organisation,
		"--officer", "Nông Thị Hoa", "--password-stdin")
	p.begun(t)
	return p
}

func (p *place) receives(t *testing.T, collection string, r record) {
	t.Helper()
	eventually(t, "a record of "+collection+" at "+p.name, func() error {
		_, err := p.page.get(collection, r.ID)
		return err
	})
}

// lists waits until a node's answer contains a text.
func (p *place) lists(t *testing.T, path, text string) {
	t.Helper()
	eventually(t, text+" in "+path+" at "+p.name, func() error {
		var answer any
		err := p.page.ask("GET", path, nil, &answer)
		if err == nil && !strings.Contains(fmt.Sprint(answer), text) {
			err = fmt.Errorf("it has %v", answer)
		}
		return err
	})
}

func opinion(t *testing.T, at *place, text string) record {
	t.Helper()
	return testkit.Must(at.page.create("opinions", values{"NoiDung": text, "Ngay": "2026-12-01"}))
}

// TestTheFrontRunsAServerOfItsOwn has one office join over the network, and one that has no connection by USB drive.
// Both get a directive, a document and a report. Then the first gets a register, and loses its disk.
func TestTheFrontRunsAServerOfItsOwn(t *testing.T) {
	t.Parallel()
	server, drive := serverOf(t, "front", ""), t.TempDir()
	near, far := officeOf(t, "front", "01290", ""), officeOf(t, "front", "01273", "")
	first, second := opinion(t, near, "Sửa cầu"), opinion(t, far, "Thiếu nước")

	near.runs(t, "", "join", server.invited(t, "Bảo Lâm")).says(t, 0, "Join Ủy ban MTTQ tỉnh Cao Bằng? That server's "+
		"administrator can read all of this office's records, including citizens' opinions. Enter no state secrets.")
	near.runs(t, "", "join", "--yes").says(t, 0, "has joined")
	server.receives(t, "opinions", first)
	near.lists(t, "collections/opinions/records/"+first.ID, "tick:province")

	far.kill() // While it doesn't run, only the drive connects it.
	far.runs(t, "", "join", server.invited(t, "01273"), "--stick", drive).says(t, 0, "on the USB drive")
	server.runs(t, passphrase+"\n", "province", "certify", "--stick", drive, "--password-stdin").says(t, 0, "")
	far.runs(t, "", "join", "--stick", drive, "--yes").says(t, 0, "has joined")
	carryDrive(t, far, server)
	server.receives(t, "opinions", second)
	server.lists(t, "province/offices/"+url.PathEscape("01273/front"), "MTTQ phường Thục Phán")
	server.lists(t, "overview/tiles", "01273/front")

	testkit.Check(t, server.page.ask("POST", "directives", values{
		"text": "Làm đúng hạn", "owner": "Ban Thường trực", "units": []string{},
		"aims":     []values{{"figure": "tasks.punctual", "target": 95}},
		"deadline": time.Now().AddDate(0, 1, 0).Format(time.DateOnly),
	}, nil))
	testkit.Check(t, server.page.ask("POST", "province/documents", provinceDecision("Ngày hội đoàn kết"), nil))
	var report struct{ ID string }
	testkit.Check(t, server.page.ask("POST", "reports", values{
		"workbook": testkit.Must(stock.Bytes("QUỸ VÌ NGƯỜI NGHÈO\n!TT|Nội dung|Số hộ\n|1|Đã hỗ trợ|{0}")),
		"title":    "Quỹ", "from": "2026-01-01", "to": "2026-06-30", "due": time.Now().AddDate(0, 0, 10),
	}, &report))
	for _, office := range []*place{near, far} {
		if office == far {
			carryDrive(t, server, far, "--for", testkit.Must(datadir.ReadDevice(far.dir)).String())
			server.kill()
			far.begun(t)
		}
		office.lists(t, "directives?limit=5", "Làm đúng hạn")
		office.arrived(t, "Ngày hội đoàn kết")
		var draft reports.ReportPage
		eventually(t, "the report at "+office.name, func() error {
			return office.page.ask("PATCH", "reports/"+report.ID, values{"cells": values{"C3": "617"}}, &draft)
		})
		testkit.Check(t, office.page.ask("POST", "reports/"+report.ID+"/send", values{"version": draft.Version}, nil))
	}
	far.kill()
	server.begun(t)
	carryDrive(t, far, server)
	server.lists(t, "reports/"+report.ID, "1234")

	restricted := housesAtRisk()
	restricted.Restricted = true
	var checked any
	testkit.Check(t, server.page.ask("POST", "definitions/check", restricted, &checked))
	if !strings.Contains(fmt.Sprint(checked), "has no restricted registers") {
		t.Errorf("the check of a restricted register says %v", checked)
	}
	server.define(t, housesAtRisk(), definitions.Sending{})
	near.lists(t, "schema", atRisk)
	server.lists(t, "schema", atRisk) // It reopens for the register, and nobody can join meanwhile.

	near.kill()
	testkit.Check(t, os.RemoveAll(near.dir))
	again := officeOf(t, "front", "01290", "")
	again.runs(t, "", "join", server.invited(t, "01290"), "--yes").says(t, 0, "")
	server.runs(t, passphrase+"\n", "province", "certify", "--password-stdin").says(t, 0, "")
	again.runs(t, "", "join").says(t, 0, "has joined")
	again.receives(t, "opinions", first)
	again.lists(t, "directives?limit=5", "Làm đúng hạn")
	server.receives(t, "opinions", opinion(t, again, "Mở đường"))
}

func TestTheThreeBodiesStayApart(t *testing.T) {
	t.Parallel()
	checkBodiesApart(t, "")
}

// checkBodiesApart has a commune and a province, which run a given program, meet the Party's office and server.
func checkBodiesApart(t *testing.T, statesProgram string) {
	state, party := serverOf(t, "", statesProgram), serverOf(t, "party", "")
	commune, committee := officeOf(t, "", "01290", statesProgram), officeOf(t, "party", "01290", "")
	front := officeOf(t, "front", "01290", "")
	statesLetter, partysLetter := state.invited(t, "01290"), party.invited(t, "01290")

	commune.runs(t, "", "join", partysLetter, "--yes").says(t, 1,
		"This invitation is for Đảng ủy xã Bảo Lâm, and this office is that of Xã Bảo Lâm")
	front.runs(t, "", "join", partysLetter, "--yes").says(t, 1, "and this office is that of MTTQ xã Bảo Lâm")
	committee.runs(t, "", "join", statesLetter, "--yes").says(t, 1,
		"This invitation is for Xã Bảo Lâm, and this office is that of Đảng ủy xã Bảo Lâm")
	party.runs(t, "", "join", statesLetter).says(t, 1, "joins neither the centre nor any other server")
	party.runs(t, "", "province", "web", "--public", "127.0.0.1:8742").says(t, 1, "has no public side")
	party.runs(t, "", "province", "invite", "01290/front", "--to", filepath.Join(t.TempDir(), "letter.html")).
		says(t, 1, "isn't a commune of Tỉnh ủy Cao Bằng")

	commune.runs(t, "", "join", statesLetter, "--yes").says(t, 0, "has joined Tỉnh Cao Bằng")
	committee.runs(t, "", "join", partysLetter, "--yes").says(t, 0, "has joined Tỉnh ủy Cao Bằng")
	for from, others := range map[*place][]*place{commune: {party, committee}, committee: {state, commune, front}} {
		testkit.Must(from.page.create("tasks", values{"NoiDung": "Việc riêng"}))
		drive := t.TempDir()
		from.runs(t, "", "bundle", "export", "--to", drive).says(t, 0, "")
		for _, other := range others {
			other.runs(t, "", "bundle", "import", "--from", drive).says(t, 1, "has nothing for this device")
		}
	}

	folder, key := filepath.Join(t.TempDir(), "backups"), filepath.Join(t.TempDir(), "key")
	party.runs(t, "", "backup", "--to", folder, "--new-recovery", key).says(t, 0, "")
	state.runs(t, "", "backup", "--to", folder, "--new-recovery", key+"2").says(t, 1, "belong to another node")
	restored := &place{dir: filepath.Join(t.TempDir(), "restored"), program: statesProgram}
	authority := testkit.Must(datadir.ReadConfig(state.dir)).Authority
	restored.runs(t, "", "restore", "--from", folder, "--identity", key, "--authority", authority).
		says(t, 1, "belongs to another system")
}
