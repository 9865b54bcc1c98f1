package members

import "github.com/vungxa/vungxa/node/base/jsontype"

// ProvinceMembers is the state of a province's servers, as the answering one sees it now.
type ProvinceMembers struct {
	State   string                            `json:"state" enum:"alone,whole,changing,short,full,lost,removed" doc:"short: a member doesn't serve, the others do. full: nothing is taken, because disks are full. lost: no majority is reached from here. removed: this machine is no member any more."`
	Spare   int                               `json:"spare" doc:"How many more may fail before offices aren't served."`
	Dir     string                            `json:"dir" doc:"This machine's directory, for commands."`
	Members jsontype.List[ProvinceMember]     `json:"members" doc:"This one first."`
	Centre  jsontype.Optional[jsontype.Label] `json:"centre" doc:"That nothing goes to the centre, since the member that has sent is away or gone."`
}

// ProvinceMember is one of a province's servers. For an unreachable one, only the first four fields are known.
type ProvinceMember struct {
	Device  string `json:"device"`
	Name    string `json:"name"`
	Address string `json:"address"`
	State   string `json:"state" enum:"leads,serves,waits,filling,full,away,joins,leaves"`
	Here    bool   `json:"here"`
	Program string `json:"program"`
	Index   uint64 `json:"index" doc:"Of the last command that it has applied."`
	Lines   int    `json:"lines" doc:"Offices' machines that it serves just now."`
}
