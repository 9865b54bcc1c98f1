package demo

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	provincepart "github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// Passphrase unlocks the key of a demo's province. It is public, so anyone can issue certificates in a demo.
const Passphrase = "tỉnh dùng thử"

// foundServer founds the server of a province or of the country, and marks it as a demo's.
func foundServer(ctx context.Context, at string, n Node, of places.Province, opts daemon.Options) error {
	_, err := daemon.FoundProvince(ctx, at, founding.ProvinceRequest{
		Province: of.Code, Machine: n.Title, Officer: n.Officer.Name, Passphrase: Passphrase,
		HTTP: "127.0.0.1:0", Listen: "127.0.0.1:0", Practice: true,
	}, opts)
	if err != nil {
		return err
	}
	c, err := datadir.ReadConfig(at)
	if err != nil {
		return err
	}
	c.Demo, c.Officers = true, []datadir.Officer{n.Officer} // Founding derives another ID from the name.
	return c.Write(at)
}

// joinProvince founds the demo's province, and joins the office to it as an offline office would: with the code from a
// letter and a USB drive.
func joinProvince(ctx context.Context, dir string, home datadir.Commune, opts daemon.Options) (err error) {
	at, office := filepath.Join(dir, Nodes[0].Name), filepath.Join(dir, Nodes[founder].Name)
	in, _ := places.Find(home.Code)
	if err := foundServer(ctx, at, Nodes[0], in.Province, opts); err != nil {
		return err
	}
	stick, err := os.MkdirTemp("", "vungxa-demo-")
	if err != nil {
		return fmt.Errorf("make room for a USB drive: %w", err)
	}
	defer func() { err = errors.Join(err, os.RemoveAll(stick)) }()
	hub, err := daemon.OpenSticks(at, opts)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, hub.Close()) }()
	box, err := daemon.OpenSticks(office, opts)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, box.Close()) }()
	province, err := hub.Province()
	if err != nil {
		return err
	}
	if _, err := province.Invite(Nodes[0].Officer.Name, provincepart.InviteOrder{Communes: []string{home.Code}}); err != nil {
		return err
	}
	code, err := province.Code(home.Code)
	if err != nil {
		return err
	}
	if _, err := box.JoinBy(ctx, provincejoin.Request{Code: code, Stick: stick}); err != nil {
		return err
	}
	if _, err := province.Certify(provincepart.CertifyOrder{Passphrase: Passphrase, Stick: stick}); err != nil {
		return err
	}
	_, err = box.JoinBy(ctx, provincejoin.Request{Stick: stick, Yes: true})
	return err
}
