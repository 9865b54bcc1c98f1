//go:build linux && integration

package systemtest

import (
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/testkit"
)

// grownDossiers is how many dossiers importFinished imports. Their entries have several seals.
const grownDossiers = 1000

// succeeds runs a command of the program that is installed at a place, and returns what it has printed.
func (p *place) succeeds(t *testing.T, args ...string) string {
	t.Helper()
	path := p.program
	if path == "" {
		path = testkit.Must(program())
	}
	command := testkit.Must(start(exec.Command(path, append(args, "--dir", p.dir, "--lang", "en")...),
		hoasPassword+"\n"))
	t.Cleanup(command.kill)
	if code := command.code(t); code != 0 {
		t.Fatalf("%s at %s: exit code %d: %s%s", args[0], p.name, code, &command.out, &command.err)
	}
	return command.out.String()
}

// importFinished imports finished dossiers whose codes begin with a prefix. A node that is connected meanwhile seals
// each save, and so makes no long runs.
func (p *place) importFinished(t *testing.T, prefix string) {
	t.Helper()
	var list strings.Builder
	list.WriteString("MaHoSo,ChuHoSo,SoDienThoai,MaTTHC,TrangThaiHoSo,DiaChi,KenhThucHien,Phi,MaKetQua,NguoiNhan," +
		"NoiTiepNhan,NguoiTra,NgayNop,NgayTiepNhan,NgayHenTra,NgayKetThucXuLy,NgayTra\n")
	for i := range grownDossiers {
		fmt.Fprintf(&list, "%s-%04d,Mẫu %[2]d,090000%04[2]d,2.000815,10,Xóm 1,1,0,K,Lan,Q1,Lan,", prefix, i)
		list.WriteString("20/03/2025 08:00,20/03/2025 08:00,25/03/2025 08:00,24/03/2025 08:00,24/03/2025 09:00\n")
	}
	file := filepath.Join(t.TempDir(), "dossiers.csv")
	write(t, file, list.String())
	p.succeeds(t, "import", "--collection", "dossiers", file)
}

// eraseSpread erases one dossier in each of the import's entries, which makes all of them larger. The
// administrator must have hoasPassword.
func (p *place) eraseSpread(t *testing.T, prefix string) {
	t.Helper()
	args := []string{"erase"}
	for i := 0; i < grownDossiers; i += 32 {
		args = append(args, fmt.Sprintf("%s-%04d", prefix, i))
	}
	_, advice, _ := strings.Cut(p.succeeds(t, args...), "--confirm ")
	mark, _, _ := strings.Cut(advice, " ")
	p.succeeds(t, append(args, "--confirm", mark, "--reason", "theo đơn")...)
}

// hasDossiers waits until a node has a number of dossiers.
func (p *place) hasDossiers(t *testing.T, want int) {
	t.Helper()
	inTheEnd(t, "the dossiers at "+p.name, func() error {
		got, err := p.page.total("dossiers", values{})
		if err == nil && got != want {
			err = fmt.Errorf("it has %d; want %d", got, want)
		}
		return err
	})
}

// needsLongSegments fails unless a node at rest holds entries that only a long segment can carry.
func (p *place) needsLongSegments(t *testing.T) {
	t.Helper()
	node, long := testkit.Must(daemon.OpenOffice(p.dir, restOptions())), false
	err := node.Engine().Segments(func(s *wire.Segment) error {
		long = long || s.IsLong()
		return nil
	})
	if err = errors.Join(err, node.Close()); err != nil || !long {
		t.Fatalf("%s has no long segment: %v", p.name, err)
	}
}

// The box passes on an import that it didn't write, and that has grown since it arrived. The laptop is off by then.
func TestImportsThatGrewThroughErasuresReachTheProvince(t *testing.T) {
	t.Parallel()
	c := newCommune(t)
	c.laptop.importFinished(t, "HS")
	c.run(c.box, c.laptop)
	c.box.hasDossiers(t, grownDossiers)
	c.stop(c.laptop)
	c.must(c.box.page.ask("PUT", "session/password", values{"password": hoasPassword}, nil))
	c.box.eraseSpread(t, "HS")
	c.box.dossier(t, "Lý Văn Mẫu")
	c.stop(c.box)
	c.box.needsLongSegments(t)

	c.run(c.province, c.box)
	c.province.hasDossiers(t, grownDossiers+1)
	c.run(c.laptop)
	c.settled()
	c.stop()
	c.sameLogs()
	for _, p := range c.places() {
		p.succeeds(t, "verify")
	}
	c.province.succeeds(t, "repair")
	c.sameLogs()
}
