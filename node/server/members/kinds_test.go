package members

import (
	"testing"

	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestNewKindWaitsUntilEveryMemberKnowsIt(t *testing.T) {
	p := newProvince(t)
	other := deviceID(p.two)
	c := p.openClustered(datadir.Peer{Device: other, Address: "127.0.0.1:2"})
	for name, report := range map[string]*Report{"silent": nil, "older": {Serves: true}} {
		if c.reports = (map[string]*Report{other: report}); c.CheckKnown(kindAccount) == nil {
			t.Errorf("a new kind may be written beside a member that is %s", name)
		}
	}
	c.reports[other] = &Report{Kinds: []string{kindAccount}}
	testkit.Check(t, c.CheckKnown(kindAccount))

	c.reports = nil // Once it has been written, a member may be away.
	testkit.Check(t, c.cfg.Unfiltered.StoreLocal(kindAccount, "lan", []byte("{}")))
	testkit.Check(t, c.CheckKnown(kindAccount))
}
