//go:build integration

package daemon_test

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"errors"
	"io"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/app/demo"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// named are the officers whom a node's records name, by handle, with how many roles.
func named(t *testing.T, d *daemon.Daemon) map[string]int {
	t.Helper()
	all := map[string]int{}
	err := d.Engine().Each("officers", func(values map[string]any) error {
		roles, _ := values["VaiTro"].([]string)
		all[values["TenDangNhap"].(string)] += len(roles)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// Officers of node.json become records of the commune, once: two machines that name one
// make one record, and who is on the records signs in everywhere. A province's stay where
// they are.
func TestOfficersAreTakenOver(t *testing.T) {
	t.Parallel()
	dir := provision(t)
	for name, officers := range map[string][]datadir.Officer{"box": {{ID: "lan", Name: "Lan"}, {ID: "hoa", Name: "Hoa"}}, "laptop": {{ID: "lan", Name: "Lan"}}} {
		c, err := datadir.ReadConfig(filepath.Join(dir, name))
		if err == nil {
			c.Officers = officers
			err = c.Write(filepath.Join(dir, name))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	box, laptop := open(t, filepath.Join(dir, "box")), open(t, filepath.Join(dir, "laptop"))
	defer closed(t, laptop)
	if err := send(t, box, laptop); err != nil {
		t.Fatal(err)
	}
	if got := named(t, laptop); len(got) != 2 || got["lan"] != 4 || got["hoa"] != 4 {
		t.Errorf("officers %v; want each once, with the four roles of a commune", got)
	}
	closed(t, box)
	box = open(t, filepath.Join(dir, "box"))
	defer closed(t, box)
	if got := named(t, box); len(got) != 2 {
		t.Errorf("officers after another start: %v", got)
	}

	province := open(t, filepath.Join(dir, "province"))
	defer closed(t, province)
	if link, err := province.SignIn(""); err != nil || link.Officer != "Đàm Thị Liên" || len(named(t, province)) != 0 {
		t.Errorf("the province's officer is %s, %v", link.Officer, err)
	}
}

// An officer who forgot the password at the laptop gets a code at the box, with no line
// between the two.
func TestACodeForAMachineWithoutALine(t *testing.T) {
	t.Parallel()
	dir := provision(t)
	box, laptop := open(t, filepath.Join(dir, "box")), open(t, filepath.Join(dir, "laptop"))
	defer closed(t, laptop)
	defer closed(t, box)
	ctx, stop := context.WithTimeout(t.Context(), time.Minute)
	done := make(chan error, 2)
	for _, d := range []*daemon.Daemon{box, laptop} {
		go func() { done <- d.Run(ctx) }()
	}
	defer func() {
		stop()
		if err := errors.Join(<-done, <-done); err != nil {
			t.Error(err)
		}
	}()
	if err := send(t, laptop, box); err != nil {
		t.Fatal(err)
	}
	for { // until the box lets sign in whom the records name now
		if _, err := box.SignIn("ho-tich"); err == nil {
			break
		}
		if err := ctx.Err(); err != nil {
			t.Fatal(err)
		}
		runtime.Gosched()
	}
	code := signIn(t, box).ask("POST", "office/officers/ho-tich/code", map[string]any{"device": laptop.Info().Device})
	if code["device_name"] != "Máy tính xách tay" {
		t.Errorf("the code is %v", code)
	}
	b := &browser{t: t, url: laptop.URL() + "api/v0/"}
	in := b.ask("POST", "session", map[string]any{"code": strings.ToLower(code["code"].(string))})
	if in["officer"].(map[string]any)["id"] != "ho-tich" || in["by_code"] != true {
		t.Errorf("signed in: %v", in)
	}
}

// Who has found a lost laptop makes no codes for the office's other machines by its keys.
func TestALostMachineGivesNoCodes(t *testing.T) {
	t.Parallel()
	root := t.TempDir()
	authority := ed25519.NewKeyFromSeed(bytes.Repeat([]byte{7}, ed25519.SeedSize))
	if err := demo.Provision(root, io.MultiReader(bytes.NewReader(authority.Seed()), rand.Reader)); err != nil {
		t.Fatal(err)
	}
	box := office(t, filepath.Join(root, "box"))
	if n := box.Neighbours(); n != 1 {
		t.Errorf("codes of %d machines are taken; want the laptop's", n)
	}
	laptop, err := datadir.ReadDevice(filepath.Join(root, "laptop"))
	if err != nil {
		t.Fatal(err)
	}
	decides(t, box.ReplicaConfig(nil, nil), authority, []crdt.Cut{{Subject: crdt.Subject{Device: laptop}, Epoch: 1}})
	if n := box.Neighbours(); n != 0 {
		t.Error("codes of a machine that was cut off are taken")
	}
}
