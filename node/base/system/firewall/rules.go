package firewall

import (
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"strings"
)

// port is a port that the office's other machines call.
type port struct {
	protocol string // "tcp" or "udp"
	number   int
}

func (p port) String() string { return fmt.Sprintf("%s/%d", p.protocol, p.number) }

// portsFor returns the ports of a node that syncs at an address: that one, the next for invitations,
// and that of mDNS, by which machines find each other. A node on loopback has none.
func portsFor(address string) []port {
	host, service, _ := net.SplitHostPort(address)
	number, err := strconv.ParseUint(service, 10, 16)
	if ip, _ := netip.ParseAddr(host); err != nil || number == 0 || ip.IsLoopback() || host == "localhost" {
		return nil
	}
	return []port{{"tcp", int(number)}, {"tcp", int(number) + 1}, {"udp", 5353}}
}

// rule is a rule of Windows Firewall. A key may have several values.
type rule map[string][]string

// parseRule reads a rule as the registry holds it: "v2.30|Action=Allow|Dir=In|LPort=80|".
func parseRule(text string) rule {
	r := rule{}
	for field := range strings.SplitSeq(text, "|") {
		if key, value, ok := strings.Cut(field, "="); ok {
			r[key] = append(r[key], value)
		}
	}
	return r
}

func (r rule) has(key, value string) bool {
	return slices.ContainsFunc(r[key], func(v string) bool { return strings.EqualFold(v, value) })
}

// inbound reports whether the rule is in force and does this to incoming calls.
func (r rule) inbound(action string) bool {
	return r.has("Active", "TRUE") && r.has("Dir", "In") && r.has("Action", action)
}

// opens reports whether the rule opens a port for good. One that names a program ends with the next
// update, and one for some kinds of network when Windows takes the office's for another kind.
func (r rule) opens(p port) bool {
	const profiles = 3 // domain, private and public
	anyProgram := r["App"] == nil && r["Svc"] == nil && r["AppPkgId"] == nil
	anyNetwork := len(r["Profile"]) == 0 || len(r["Profile"]) == profiles
	protocol := map[string]string{"tcp": "6", "udp": "17"}[p.protocol]
	return r.inbound("Allow") && anyProgram && anyNetwork && r.has("Protocol", protocol) &&
		slices.ContainsFunc(slices.Concat(r["LPort"], r["LPort2_10"]), p.within)
}

// within reports whether the port is among ports, such as "8790" or "8790-8799".
func (p port) within(ports string) bool {
	first, last, isRange := strings.Cut(ports, "-")
	if !isRange {
		last = first
	}
	low, _ := strconv.Atoi(first) // a word such as "RPC" gives 0, which is no port
	high, _ := strconv.Atoi(last)
	return low <= p.number && p.number <= high
}

// needs is what a node asks of the firewall.
type needs struct {
	ports   []port
	program string // the one that runs
	dir     string // the data directory, below which updates put their programs
}

// blockedPrograms returns the node's programs that a rule blocks. Windows makes such a rule when a
// user who is no administrator answers its question, and it outranks every rule that allows.
func (n needs) blockedPrograms(rules []rule) (programs []string) {
	below := strings.ToLower(strings.TrimSuffix(n.dir, `\`) + `\`)
	for _, r := range rules {
		for _, app := range r["App"] {
			ours := strings.EqualFold(app, n.program) || strings.HasPrefix(strings.ToLower(app), below)
			if ours && r.inbound("Block") && !slices.Contains(programs, app) {
				programs = append(programs, app)
			}
		}
	}
	return programs
}

// commands returns the arguments of each call of netsh that is still needed, given the rules.
func (n needs) commands(rules []rule) (all [][]string) {
	netsh := func(args ...string) { all = append(all, append([]string{"advfirewall", "firewall"}, args...)) }
	for _, p := range n.ports {
		if !slices.ContainsFunc(rules, func(r rule) bool { return r.opens(p) }) {
			netsh("add", "rule", "name=VungXa", "dir=in", "action=allow", "protocol="+p.protocol,
				"localport="+strconv.Itoa(p.number), "remoteip=localsubnet", "profile=any")
		}
	}
	for _, program := range n.blockedPrograms(rules) {
		netsh("delete", "rule", "name=all", "dir=in", "program="+program)
	}
	return all
}
