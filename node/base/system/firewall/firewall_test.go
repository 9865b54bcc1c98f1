package firewall

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
)

const (
	dataDir   = `C:\Users\Nguyễn Thị Thử\AppData\Local\VungXa\office`
	installed = `C:\Users\Nguyễn Thị Thử\AppData\Local\Programs\VungXa\vungxa-node.exe`
	allow     = "v2.30|Action=Allow|Active=TRUE|Dir=In|"
	block     = "v2.10|Action=Block|Active=TRUE|Dir=In|Protocol=6|Profile=Public|App="
)

var opened = []string{
	allow + "Protocol=6|LPort=8790|RA4=LocalSubnet|RA6=LocalSubnet|Name=VungXa|",
	allow + "Protocol=6|LPort=8791|RA4=LocalSubnet|RA6=LocalSubnet|Name=VungXa|",
	allow + "Protocol=17|LPort=5353|RA4=LocalSubnet|RA6=LocalSubnet|Name=VungXa|",
}

// fakeWindows holds rules, and runs the function that a test sends as the elevated step.
type fakeWindows struct {
	texts []string
	off   bool
	ran   []string
	step  chan func() error
}

func (w *fakeWindows) rules() (all []rule, on bool) {
	for _, text := range w.texts {
		all = append(all, parseRule(text))
	}
	return all, !w.off
}

func (w *fakeWindows) netsh(args []string) error {
	w.ran = append(w.ran, strings.Join(args, " "))
	return nil
}

func (w *fakeWindows) elevate(string, ...string) error { return (<-w.step)() }

func firewallOn(w *fakeWindows, address string) *Firewall {
	return &Firewall{needs: needs{portsFor(address), installed, dataDir}, system: w}
}

func TestStatusFollowsTheRules(t *testing.T) {
	with := func(text string) []string { return append(slices.Clone(opened), text) }
	instead := func(text string) []string { return append(slices.Clone(opened[1:]), text) }
	for _, c := range []struct {
		name, want string
		rules      []string
	}{
		{"no rule", Closed, nil},
		{"our rules", Clear, opened},
		{"a range of ports", Clear, instead(allow + "Protocol=6|LPort2_10=8700-8799|")},
		{"another port", Closed, instead(allow + "Protocol=6|LPort=879|LPort=RPC|")},
		{"another protocol", Closed, instead(allow + "Protocol=17|LPort=8790|")},
		{"one kind of network", Closed, instead(allow + "Protocol=6|LPort=8790|Profile=Private|")},
		{"allowed until the next update", Closed, instead(allow + "Protocol=6|LPort=8790|App=" + installed + "|")},
		{"switched off", Closed, instead(strings.Replace(opened[0], "TRUE", "FALSE", 1))},
		{"outgoing", Closed, instead(strings.Replace(opened[0], "Dir=In", "Dir=Out", 1))},
		{"the program is blocked", Blocked, with(block + strings.ToLower(installed) + "|")},
		{"an update is blocked", Blocked, with(block + dataDir + `\programs\b.exe|`)},
		{"another program is blocked", Clear, with(block + dataDir + `2\programs\b.exe|`)},
		{"nonsense", Clear, with("|=|App|")},
	} {
		if got := firewallOn(&fakeWindows{texts: c.rules}, "0.0.0.0:8790").Status(); got != c.want {
			t.Errorf("%s: %s, want %s", c.name, got, c.want)
		}
	}
}

func TestNothingIsNeededWithoutAFirewallOrANetwork(t *testing.T) {
	for address, off := range map[string]bool{"127.0.0.1:0": false, "[::1]:8790": false, "": false, ":8790": true} {
		if got := firewallOn(&fakeWindows{off: off}, address).Status(); got != Clear {
			t.Errorf("at %q: %s", address, got)
		}
	}
}

func TestOpenAddsMissingPortsAndDeletesBlocks(t *testing.T) {
	w := &fakeWindows{texts: []string{opened[0], opened[2], block + installed + "|", block + installed + "|"}}
	if err := firewallOn(w, "192.168.1.5:8790").Open(); err != nil {
		t.Fatal(err)
	}
	want := []string{
		"advfirewall firewall add rule name=VungXa dir=in action=allow protocol=tcp localport=8791 " +
			"remoteip=localsubnet profile=any",
		"advfirewall firewall delete rule name=all dir=in program=" + installed,
	}
	if !slices.Equal(w.ran, want) {
		t.Errorf("netsh ran with %q, want %q", w.ran, want)
	}
}

func TestAskReportsEachOutcome(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := &fakeWindows{step: make(chan func() error)}
		f := firewallOn(w, "0.0.0.0:8790")
		for _, c := range []struct {
			step func() error
			want string
		}{
			{func() error { return errDeclined }, Declined},
			{func() error { return nil }, Failed},
			{func() error { w.texts = opened; return nil }, Clear},
		} {
			f.Ask()
			f.Ask() // a second question would be left waiting, which fails the test
			if got := f.Status(); got != Asking {
				t.Fatalf("before an answer: %s", got)
			}
			w.step <- c.step
			synctest.Wait()
			if got := f.Status(); got != c.want {
				t.Errorf("%s, want %s", got, c.want)
			}
		}
		f.Ask() // nothing is needed, so nobody is asked
	})
}
