package main

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"text/tabwriter"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/app/doctor"
	"github.com/vungxa/vungxa/node/machine/accounts/signin"
)

type machinesCmd struct{ inspectFlags }

// Run prints a row for each machine.
func (m machinesCmd) Run(ctx context.Context, c *console) error {
	at := atNode{ctx: ctx, console: c, dir: m.Dir, unlock: m.unlock, open: daemon.OpenToDiagnose}
	all, err := ask(at, doctor.MachinesJob, struct{}{}, func(d *daemon.Daemon) ([]doctor.Machine, error) {
		return d.Diagnostics().Machines(ctx, struct{}{})
	}, nil)
	if err != nil || m.JSON {
		return firstOf(err, func() error { return json.NewEncoder(c.out).Encode(all) })
	}
	table := tabwriter.NewWriter(c.out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, c.pick("NƠI\tMÁY\tLOẠI\tTRẠNG THÁI\tLIÊN LẠC CUỐI\tBẢN\tMÃ MÁY",
		"OFFICE\tMACHINE\tKIND\tSTATE\tLAST CONTACT\tVERSION\tDEVICE"))
	for _, one := range all {
		state := strings.TrimSpace(c.text(machineWords[one.State]) + " " + c.whenOr(one.RevokedMS, ""))
		fmt.Fprintln(table, strings.Join([]string{
			one.Office, one.Name, c.text(machineWords[one.Kind]), state, c.whenOr(one.LastContactMS, "-"),
			cmp.Or(one.Version, "-"), one.Device,
		}, "\t"))
	}
	return table.Flush()
}

type officersCmd struct{ inspectFlags }

// Run prints a row for each officer.
func (o officersCmd) Run(ctx context.Context, c *console) error {
	at := atNode{ctx: ctx, console: c, dir: o.Dir, unlock: o.unlock, open: daemon.OpenStored}
	all, err := ask(at, signin.ListJob, struct{}{}, func(d *daemon.Daemon) ([]signin.ListedOfficer, error) {
		return d.ListOfficers(ctx)
	}, nil)
	if err != nil || o.JSON {
		return firstOf(err, func() error { return json.NewEncoder(c.out).Encode(all) })
	}
	table := tabwriter.NewWriter(c.out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, c.pick("TÊN ĐĂNG NHẬP\tHỌ TÊN\tVAI TRÒ\tNGHỈ TỪ", "ID\tNAME\tROLES\tLEFT"))
	for _, one := range all {
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\n", one.ID, one.Name, strings.Join(one.Roles, ","), cmp.Or(one.Left, "-"))
	}
	return table.Flush()
}
