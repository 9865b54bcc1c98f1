// Package updates distributes releases (package firmware/update) from a province to its offices' machines.
//
// A [Province] offers a version to some communes, and each [Machine] reports the outcome. Offers and reports are
// records in the commune's scope, so they travel directly, through another machine of the office, or by USB drive. The
// parts of a release are transferred like attachments ([Carrier]), but no record refers to them. A machine fetches only
// the part that it needs, and a box also fetches those that its laptops report needing.
package updates

import (
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
)

// Dir is the subdirectory of the data directory that holds the shelf of releases.
const Dir = "programs"

// State is the progress of an update to one version.
type State string

// The states. The first two apply to an office from which no machine has reported yet.
const (
	Queued   State = "queued"
	Arrived  State = "arrived"
	Fetching State = "fetching"
	Waiting  State = "waiting"
	Running  State = "running" // it has passed its trial
	Failed   State = "failed"  // the old program goes on
	Back     State = "back"    // it was withdrawn, and the machine doesn't run it
)

// Reason is why a machine waits or has failed.
type Reason = update.Reason

// Report is a machine's status report about its update to one version.
type Report struct {
	Device    string `json:"device"`
	Name      string `json:"name"`
	System    string `json:"system"`
	MemoryMiB int64  `json:"memory_mib" doc:"0: unknown."`
	State     State  `json:"state"`
	Reason    Reason `json:"reason"`
	Detail    string `json:"detail"`
	AtMS      int64  `json:"at_ms" doc:"By the machine's clock."`
	Bytes     int64  `json:"bytes" doc:"Of what it has to fetch."`

	version, part string
	round         int64
	scope         crdt.Scope
}

// Records is the access to a province's or an office's records that this package needs.
type Records interface {
	EachPlaced(collection string, f func(engine.Placed) error) error
	Revision(collection string) uint64
}

// offer is a version for one commune. Each time that it is offered is a round, named by its time.
type offer struct {
	version           string
	signed, grant     []byte // the signed manifest, and the grant that names its key
	round             int64
	atOnce, withdrawn bool // atOnce: don't wait for the end of office hours
	record            engine.Placed
}

func (o offer) commune() string { return downlink.CommuneOf(o.record.Scope) }

// readOffers returns all offers, the highest version first.
func readOffers(r Records) (all []offer, err error) {
	records, err := offerRecords.List(r)
	for _, p := range records {
		f, v := offerRecords, p.Values
		all = append(all, offer{
			version: f.Version.Get(v), signed: []byte(f.Manifest.Get(v)), grant: []byte(f.Grant.Get(v)),
			round: f.Round.Get(v), atOnce: f.AtOnce.Get(v), withdrawn: f.Withdrawn.Get(v), record: p,
		})
	}
	slices.SortFunc(all, func(a, b offer) int {
		return cmp.Or(update.Compare(b.version, a.version), cmp.Compare(a.record.Scope, b.record.Scope))
	})
	return all, err
}

// readReports returns all reports, sorted by machine name.
func readReports(r Records) (all []Report, err error) {
	records, err := reportRecords.List(r)
	for _, p := range records {
		f, v := reportRecords, p.Values
		all = append(all, Report{
			Device: f.Device.Get(v), Name: f.Name.Get(v), System: f.System.Get(v), MemoryMiB: f.MemoryMiB.Get(v),
			State: State(f.State.Get(v)), Reason: Reason(f.Reason.Get(v)), Detail: f.Detail.Get(v),
			AtMS: f.AtMS.Get(v), Bytes: f.Bytes.Get(v),
			version: f.Version.Get(v), part: f.Part.Get(v), round: f.Round.Get(v), scope: p.Scope,
		})
	}
	slices.SortFunc(all, func(a, b Report) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Device, b.Device)) })
	return all, err
}

var reasons = map[Reason]node.Text{
	update.Hours:       {VI: "chờ hết giờ làm việc", EN: "it waits for the office to close"},
	update.Metered:     {VI: "phải tải cả chương trình qua đường truyền tính theo dung lượng", EN: "the whole program would have to come over a metered connection"},
	update.Locked:      {VI: "khóa của kho đã đổi từ khi chương trình chạy; hãy khởi động lại chương trình", EN: "the store's keys have changed since the program was started; start it again"},
	update.Trying:      {VI: "đang thử chương trình mới", EN: "the new program is being tried"},
	update.Packaged:    {VI: "bản này do bộ cài đặt, nên không có bản trước để quay về", EN: "a package has installed it, so there is no former program"},
	update.Signature:   {VI: "chữ ký không phải của khóa mà tỉnh tin", EN: "it isn't signed by a key that the province trusts"},
	update.System:      {VI: "bản này không có chương trình cho loại máy này", EN: "the release has no program for this kind of machine"},
	update.Minimum:     {VI: "cần cài một bản cũ hơn trước", EN: "an earlier release has to be installed first"},
	update.Format:      {VI: "chương trình kia không đọc được định dạng của kho này", EN: "the other program doesn't read this store's format"},
	update.Damaged:     {VI: "tệp chương trình bị hỏng", EN: "the program's file is damaged"},
	update.Disk:        {VI: "không ghi được lên đĩa", EN: "it can't be written to the disk"},
	update.Start:       {VI: "chương trình mới không khởi động được", EN: "the new program doesn't start"},
	update.Store:       {VI: "chương trình mới không mở được dữ liệu", EN: "the new program doesn't open the data"},
	update.Page:        {VI: "chương trình mới không hiện được trang", EN: "the new program doesn't show its page"},
	update.Peer:        {VI: "chương trình mới không liên lạc được với máy nào", EN: "the new program meets no other machine"},
	update.Silent:      {VI: "chương trình mới bị treo", EN: "the new program hangs"},
	update.Interrupted: {VI: "máy bị tắt khi đang thử chương trình mới", EN: "the machine was stopped while it tried the new program"},
	update.Crashes:     {VI: "chương trình mới bị sập ba lần trong một ngày", EN: "the new program crashed three times in a day"},

	update.Allowance: {
		VI: "tạm dừng vì gần hết hạn mức dữ liệu, chờ tháng sau hoặc USB",
		EN: "paused until the next month or a USB drive, because the data allowance is low",
	},
}

// Says returns the readable text of a reason. A reason from a later program is returned as it is.
func Says(r Reason) node.Text {
	return cmp.Or(reasons[r], node.Text{VI: string(r), EN: string(r)})
}

// Save returns the save that stores the report for a version. round is the time of the offer (Outcome.OfferedMS).
func (r Report) Save(version string, round int64) engine.Save {
	f := reportRecords
	return f.NewSave(keeper, f.Put(r.Device+" "+version,
		f.Version.Set(version), f.Device.Set(r.Device), f.Name.Set(r.Name), f.System.Set(r.System),
		f.MemoryMiB.Set(r.MemoryMiB), f.Round.Set(round), f.State.Set(string(r.State)), f.Reason.Set(string(r.Reason)),
		f.Detail.Set(r.Detail), f.AtMS.Set(r.AtMS), f.Part.Set(r.part), f.Bytes.Set(r.Bytes)))
}

var states = map[State]node.Text{
	Queued:   {VI: "chờ kết nối", EN: "waits for the next sync"},
	Arrived:  {VI: "đã tới xã, chưa có trả lời", EN: "has arrived, without an answer yet"},
	Fetching: {VI: "đang tải", EN: "is fetching it"},
	Waiting:  {VI: "chưa cài", EN: "not installed yet"},
	Running:  {VI: "đang chạy bản này", EN: "runs it"},
	Failed:   {VI: "không cài được, vẫn chạy bản cũ", EN: "failed, and goes on with the old program"},
	Back:     {VI: "đã về bản trước", EN: "is back on the former program"},
}

// Text returns the readable name of a state.
func (s State) Text() node.Text { return cmp.Or(states[s], node.Text{VI: string(s), EN: string(s)}) }

// Text returns a report's state and reason as readable text.
func (r Report) Text() node.Text {
	state, why := r.State.Text(), Says(r.Reason)
	if r.Reason == "" {
		return state
	}
	return node.Text{VI: state.VI + ": " + why.VI, EN: state.EN + ": " + why.EN}
}
