//go:build linux && integration

package systemtest

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/office/registers/definitions"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

const atRisk = "tinh_nha_sat_lo"

func housesAtRisk() definitions.Definition {
	return definitions.Definition{
		Label: "Nhà sạt lở",
		Fields: []definitions.Field{
			{ID: 1, Label: "Chủ hộ", Type: definitions.Name, Required: true},
			{ID: 2, Label: "Số người", Type: definitions.Integer},
		},
		Counts: []definitions.Count{{ID: 1, Label: "Số người", Kind: definitions.CountSum, Field: 2}},
	}
}

// define saves a draft and sends it, as the page does.
func (p *place) define(t *testing.T, d definitions.Definition, to definitions.Sending) {
	t.Helper()
	var detail definitions.Detail
	if d.ID != "" {
		testkit.Check(t, p.page.ask("GET", "definitions/"+d.ID, nil, &detail))
	}
	draft := definitions.Draft{Definition: d, Revision: detail.Revision}
	testkit.Check(t, p.page.ask("POST", "definitions/drafts", draft, &detail))
	to.Revision = detail.Revision
	testkit.Check(t, p.page.ask("POST", "definitions/"+detail.Draft.ID+"/send", to, nil))
}

// offers waits until the node's form has a field. It asks in the session from before the node has reopened.
func (p *place) offers(t *testing.T, field string) {
	t.Helper()
	eventually(t, field+" at "+p.name, func() error {
		var schema struct {
			Collections []struct{ Fields []struct{ Name string } }
		}
		testkit.Check(t, p.page.ask("GET", "schema", nil, &schema))
		for _, c := range schema.Collections {
			if slices.Contains(c.Fields, struct{ Name string }{field}) {
				return nil
			}
		}
		return fmt.Errorf("it has no field %s", field)
	})
}

func (p *place) house(t *testing.T, v values) {
	t.Helper()
	_, err := p.page.create(atRisk, v)
	testkit.Check(t, err)
}

// knows waits until the province lists its joined communes so: the code, the state and the version in use.
func (p *place) knows(t *testing.T, want ...string) {
	t.Helper()
	eventually(t, "who has which version", func() error {
		var detail definitions.Detail
		err := p.page.ask("GET", "definitions/"+atRisk, nil, &detail)
		var got []string
		for _, c := range detail.Communes {
			if c.Joined {
				got = append(got, fmt.Sprint(c.Code, " ", c.State, " ", c.Using))
			}
		}
		if slices.Sort(got); err == nil && !slices.Equal(got, want) {
			err = fmt.Errorf("it says %q", got)
		}
		return err
	})
}

func (p *place) addsUpTo(t *testing.T, want float64) {
	t.Helper()
	eventually(t, "the overview at "+p.name, func() error {
		var board overview.Board
		if err := p.page.ask("GET", "overview/sets/tinh_so_nha_sat_lo", nil, &board); err != nil {
			return err
		}
		if now := board.Cards[0].Now.Value; now == nil || *now != want {
			return fmt.Errorf("it shows %+v", board.Cards[0].Now)
		}
		return nil
	})
}

// offline takes an office's connection to its province away, so that only a USB drive reaches it.
func (p *place) offline(t *testing.T) {
	t.Helper()
	p.process.stop(t, syscall.SIGTERM)
	config, err := datadir.ReadConfig(p.dir)
	testkit.Check(t, err)
	config.Peers = nil
	testkit.Check(t, config.Write(p.dir))
	testkit.Check(t, p.run())
}

// carry takes a USB drive from one node to another.
func carry(t *testing.T, from, to *place) {
	t.Helper()
	drive := t.TempDir()
	device, err := datadir.ReadDevice(to.dir)
	testkit.Check(t, err)
	told(t, "", "bundle", "export", "--to", drive, "--for", device.String(), "--dir", from.dir)
	told(t, "", "bundle", "import", "--from", drive, "--dir", to.dir)
}

// TestARegisterReachesThreeCommunesAndIsAddedUp sends a register to three communes. One of them gets it by USB drive,
// and is still on the first version when the others have the second. Nobody restarts a node or signs in again.
func TestARegisterReachesThreeCommunesAndIsAddedUp(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	province := &place{name: "province", dir: filepath.Join(dir, "province")}
	foundUnprotectedProvince(t, province.dir, "04", ownAddress())
	province.begun(t)
	told(t, passphrase+"\n", "province", "certify", "--dir", province.dir, "--password-stdin")
	far, near := foundedUnprotected(t, dir, "far", "01273"), foundedUnprotected(t, dir, "near", "01294")
	protected := foundProtected(t)
	told(t, "", "join", province.invited(t, "01273"), "--yes", "--dir", far.dir)
	told(t, "", "join", province.invited(t, "01294"), "--yes", "--dir", near.dir)
	told(t, hoasPassword+"\n", "join", province.invited(t, "01290"), "--yes", "--dir", protected.dir, "--password-stdin")
	far.joined(t)
	far.offline(t)

	province.define(t, housesAtRisk(), definitions.Sending{})
	province.knows(t, "01273 waiting 0", "01290 using 1", "01294 using 1")
	carry(t, province, far)
	far.offers(t, "tinh_so_nguoi")
	far.house(t, values{"tinh_chu_ho": "Giàng A Mẫu", "tinh_so_nguoi": 5})

	second := housesAtRisk()
	second.ID, second.Fields[1].Label = atRisk, "Nhân khẩu"
	second.Fields = append(second.Fields, definitions.Field{ID: 3, Label: "Đã dời", Type: definitions.Bool, Required: true})
	province.define(t, second, definitions.Sending{})
	for _, office := range []*place{near, protected.place()} {
		office.offers(t, "tinh_da_doi")
		office.house(t, values{"tinh_chu_ho": "Lý A Mẫu", "tinh_so_nguoi": 3, "tinh_da_doi": true})
		office.addsUpTo(t, 3)
	}
	province.offers(t, "tinh_da_doi")
	carry(t, far, province)
	province.knows(t, "01273 waiting 1", "01290 using 2", "01294 using 2")
	province.addsUpTo(t, 11)

	commandsKnowTheRegister(t, far)
}

// commandsKnowTheRegister imports into a running node, and then uses the commands that open a store by themselves.
func commandsKnowTheRegister(t *testing.T, p *place) {
	dir := t.TempDir()
	list, exported := filepath.Join(dir, "list.csv"), filepath.Join(dir, "exported.csv")
	importRow := func(row string) {
		testkit.Check(t, os.WriteFile(list, []byte("Chủ hộ,Số người\n"+row+"\n"), 0o600))
		told(t, "", "import", list, "--collection", atRisk, "--dir", p.dir)
	}
	importRow("Sùng A Mẫu,2")
	p.process.stop(t, syscall.SIGTERM)
	importRow("Vàng A Mẫu,4")
	told(t, "", "verify", "--dir", p.dir)
	told(t, "", "export", "file", exported, "--collection", atRisk, "--dir", p.dir)
	content, err := os.ReadFile(exported)
	testkit.Check(t, err)
	dumped := command(t, "dump", "--collection", atRisk, "--dir", p.dir)
	dumped.says(t, 0, "")
	for what, text := range map[string]string{"export": string(content), "dump": dumped.out.String()} {
		if n := strings.Count(text, " A Mẫu"); n != 3 {
			t.Errorf("%s has %d of the three houses: %s", what, n, text)
		}
	}
}

// restoredFromBackup backs a node up, stops it, and starts it from the backup in another directory.
func (p *place) restoredFromBackup(t *testing.T) {
	t.Helper()
	key, backups := filepath.Join(t.TempDir(), "recovery.key"), t.TempDir()
	told(t, "", "backup", "--dir", p.dir, "--to", backups, "--new-recovery", key)
	p.process.stop(t, syscall.SIGTERM)
	p.dir = filepath.Join(t.TempDir(), "restored")
	told(t, "", "restore", "--dir", p.dir, "--from", backups, "--identity", key)
	told(t, "", "repair", "--dir", p.dir)
	told(t, "", "verify", "--dir", p.dir)
	p.begun(t)
}

// TestARegisterSurvivesARestore restores an office and its province, and then changes the register.
func TestARegisterSurvivesARestore(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, t.TempDir)
	province, office := c.members[0], c.offices[0]
	before, err := daemon.ReadControl(office.dir)
	testkit.Check(t, err)
	province.define(t, housesAtRisk(), definitions.Sending{})
	office.offers(t, "tinh_so_nguoi")
	if after, err := daemon.ReadControl(office.dir); err != nil || after == nil || *after != *before {
		t.Errorf("a command that began before the reopening is locked out: %v", err)
	}
	office.house(t, values{"tinh_chu_ho": "Giàng A Mẫu", "tinh_so_nguoi": 5})
	province.addsUpTo(t, 5)
	for _, p := range []*place{office, province} {
		p.restoredFromBackup(t)
		p.addsUpTo(t, 5)
	}

	second := housesAtRisk()
	second.ID, second.Fields = atRisk, append(second.Fields, definitions.Field{ID: 3, Label: "Đã dời", Type: "bool"})
	province.define(t, second, definitions.Sending{})
	office.offers(t, "tinh_da_doi")
	office.house(t, values{"tinh_chu_ho": "Lý A Mẫu", "tinh_so_nguoi": 3, "tinh_da_doi": true})
	province.addsUpTo(t, 8)
}

// TestACitizensPageOpensFromARegister uses a register without deadlines, unlike all built-in ones that name a person.
func TestACitizensPageOpensFromARegister(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, t.TempDir)
	d, office := housesAtRisk(), c.offices[0]
	d.Fields = append(d.Fields, definitions.Field{ID: 3, Label: "Tình hình", Type: definitions.Status,
		Choices: []definitions.Choice{{ID: 1, Label: "Mới"}, {ID: 2, Label: "Xong", Closes: true}}})
	c.members[0].define(t, d, definitions.Sending{})
	office.offers(t, "tinh_tinh_hinh")
	owner := values{"tinh_chu_ho": "Giàng A Mẫu"}
	house, err := office.page.create(atRisk, owner)
	testkit.Check(t, err)

	var person struct{ Tasks []struct{ ID string } }
	var similar struct{ Records []struct{ Values values } }
	testkit.Check(t, office.page.ask("GET", "collections/"+atRisk+"/records/"+house.ID+"/person", nil, &person))
	testkit.Check(t, office.page.ask("POST", "collections/"+atRisk+"/similar", values{"values": owner}, &similar))
	testkit.Check(t, office.page.ask("POST", "find", values{"q": "giang"}, nil))
	if len(person.Tasks) != 1 || len(similar.Records) != 1 || similar.Records[0].Values["tinh_tinh_hinh"] != "tinh_moi" {
		t.Errorf("his page has %+v, and a second entry is warned of %+v; want his house, as new", person, similar)
	}
}

// TestMembersTakeTurnsToReopenForARegister sends a register in waves from a province of three members.
func TestMembersTakeTurnsToReopenForARegister(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, t.TempDir)
	c.add(c.members[0])
	c.add(c.members[1])
	c.but(c.leader())[0].define(t, housesAtRisk(), definitions.Sending{Waves: true})
	c.offices[0].offers(t, "tinh_so_nguoi")
	c.offices[0].house(t, values{"tinh_chu_ho": "Giàng A Mẫu", "tinh_so_nguoi": 5})
	for _, member := range c.members {
		member.offers(t, "tinh_so_nguoi")
		member.addsUpTo(t, 5)
		member.knows(t, smallCommunes[0]+" using 1")
	}
	c.whole()
}
