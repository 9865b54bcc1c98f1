package main

import (
	"runtime"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/system/firewall"
	"github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

type firewallCmd struct {
	Dir string `required:"" type:"path" placeholder:"DIRECTORY" help:"The node's directory." vi:"Thư mục của nút."`
}

// Run opens the node's ports in Windows Firewall. It only reads the directory, because it often runs
// under another account than the node's.
func (f firewallCmd) Run(c *console) error {
	config, err := datadir.ReadConfig(f.Dir)
	if err != nil {
		return err
	}
	if config.Commune == nil {
		return node.Errorf(node.Invalid,
			"Máy chủ được gọi từ ngoài mạng nội bộ. Hãy tự mở các cổng của nó trong tường lửa: %s.",
			"a server is called from beyond the local subnet; open its ports in the firewall yourself: %s",
			portsToOpen(c, config))
	}
	wall := firewall.New(f.Dir, config.Sync)
	ports := strings.Join(wall.Ports(), ", ")
	if ports == "" {
		c.say("Chưa có máy nào khác gọi vào máy này, nên không cần mở cổng.",
			"No other machine calls this one yet, so no port needs opening.")
		return nil
	}
	if runtime.GOOS != "windows" {
		return node.Errorf(node.Invalid, "Lệnh này chỉ dành cho Windows. Nếu máy có tường lửa, hãy tự mở: %s.",
			"this command is for Windows only; if the machine has a firewall, open these yourself: %s", ports)
	}
	if err := wall.Open(); err != nil {
		return node.Errorf(node.Forbidden, "Không đổi được tường lửa; hãy chạy lệnh với quyền quản trị: %w",
			"the firewall can't be changed; run the command as an administrator: %w", err)
	}
	c.say("Đã mở cho mạng nội bộ: %s", "Open to the local subnet: %s", ports)
	return nil
}

// portsToOpen lists a server's ports, and marks the thin link's as optional.
func portsToOpen(c *console, config *datadir.Config) string {
	ports := province.FirewallPorts(config)
	for i, port := range ports {
		if strings.HasPrefix(port, "udp/") {
			ports[i] += c.pick(" (không bắt buộc)", " (optional)")
		}
	}
	return strings.Join(ports, ", ")
}
